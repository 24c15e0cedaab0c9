/** The checkout page's style and script. They are inline, and its content security policy allows nothing else. */

export const STYLE = `
:root { color-scheme: light dark; --ground: #fbfaf8; --ink: #16181d; --second: #5b606b; --line: #e4e2dd; --green: #0b6b57; --amber: #8a5200; }
@media (prefers-color-scheme: dark) {
  :root { --ground: #101214; --ink: #ecebe7; --second: #a3a7b0; --line: #2a2e34; --green: #5cc7ac; --amber: #e2a54a; }
}
* { box-sizing: border-box; margin: 0; }
body { background: var(--ground); color: var(--ink); font: 450 15px/1.5 Inter, system-ui, sans-serif; font-variant-numeric: tabular-nums; }
main { max-width: 400px; margin: 0 auto; padding: 24px 16px 48px; overflow-wrap: anywhere; }
main, #details, .request { display: grid; gap: 16px; grid-template-columns: minmax(0, 1fr); }
h1 { display: flex; flex-wrap: wrap; align-items: baseline; gap: 4px 8px; font-size: 40px; font-weight: 600; line-height: 1.15; margin: 4px 0; }
h1.long { font-size: min(24px, 5.5vw); }
h1 small { font-size: 18px; font-weight: 450; }
header p, dt, summary, .note, #status p { color: var(--second); }
header .network, #offline, .warning { color: var(--amber); }
#status { border-top: 1px solid var(--line); padding-top: 16px; }
h2 { font-size: 18px; font-weight: 600; }
.stale #status, .stale .request { display: none; }
.success { color: var(--green); }
.qr { background: #fff; border: 1px solid var(--line); border-radius: 10px; overflow: hidden; }
.qr svg { display: block; width: 100%; shape-rendering: crispEdges; }
.open { background: var(--green); color: var(--ground); border-radius: 10px; padding: 13px 16px; font-weight: 600; text-align: center; text-decoration: none; }
:focus-visible { outline: 2px solid var(--green); outline-offset: 2px; }
summary { cursor: pointer; padding: 11px 0; }
code { display: block; font-size: 13px; user-select: all; }
dl { display: grid; gap: 4px 16px; grid-template-columns: auto 1fr; }
dd { text-align: right; }
@media (min-width: 840px) {
  main { padding-top: 48px; }
  main:has(.request) { max-width: 800px; padding-right: 424px; position: relative; }
  .request { position: absolute; top: 48px; right: 16px; width: 360px; padding-bottom: 48px; }
}
`;

/** Polls the invoice's revision, and replaces the page's content if it has changed. */
export const SCRIPT = `
const find = (id) => document.getElementById(id);
function localize() {
  for (const time of document.querySelectorAll("time"))
    time.textContent = new Date(time.dateTime).toLocaleString([], { dateStyle: "medium", timeStyle: "short" });
}
async function load(path) {
  const response = await fetch(location.pathname + path, { signal: AbortSignal.timeout(5000) });
  if (!response.ok) throw new Error(response.statusText);
  return response.text();
}
function setStale(isStale) {
  document.body.classList.toggle("stale", isStale);
  if (find("offline")) find("offline").hidden = !isStale;
}
async function refresh() {
  try {
    const revision = await load("/revision");
    if (revision !== document.body.dataset.revision) {
      // A notice has a revision of one word, and a different layout.
      if (!find("status") || !revision.includes(" ")) return location.reload();
      const page = new DOMParser().parseFromString(await load(""), "text/html");
      for (const id of ["status", "details"]) find(id).replaceChildren(...page.getElementById(id).childNodes);
      document.body.dataset.revision = page.body.dataset.revision;
      localize();
    }
    setStale(false);
  } catch {
    setStale(true);
  }
}
localize();
// A payer who returns from the wallet app must not see the code that they have just paid.
document.addEventListener("visibilitychange", () => document.hidden || refresh());
(async () => {
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, 2000));
    await refresh();
  }
})();
`;
