/** The checkout page's fonts, style and script. Its content security policy allows nothing else. */

/** The files of the web wallet's font. Browsers fetch the extended subset only for text that needs it. */
export const FONTS = {
  latin: "inter-latin-wght-normal.woff2",
  extended: "inter-latin-ext-wght-normal.woff2",
};

export const STYLE = `
@font-face { font-family: Inter; font-weight: 100 900; font-display: swap; src: url(${FONTS.latin}); }
@font-face { font-family: Inter; font-weight: 100 900; font-display: swap; src: url(${FONTS.extended}); unicode-range: U+100-130, U+132-151, U+154-2BA, U+1E00-1E9F; }
:root { color-scheme: light dark; --ground: #fbfaf8; --ink: #16181d; --second: #5b606b; --line: #e4e2dd; --green: #0b6b57; --amber: #8a5200; }
@media (prefers-color-scheme: dark) {
  :root { --ground: #101214; --ink: #ecebe7; --second: #a3a7b0; --line: #2a2e34; --green: #5cc7ac; --amber: #e2a54a; }
}
* { box-sizing: border-box; margin: 0; }
body { background: var(--ground); color: var(--ink); font: 450 0.9375rem/1.5 Inter, system-ui, sans-serif; font-variant-numeric: tabular-nums; }
main { max-width: 25rem; margin: 0 auto; padding: 24px 16px 48px; overflow-wrap: anywhere; }
main, #details, .request { display: grid; gap: 16px; grid-template-columns: minmax(0, 1fr); }
h1 { display: flex; flex-wrap: wrap; align-items: baseline; gap: 4px 8px; font-size: min(2.5rem, 12.5vw); font-weight: 600; line-height: 1.15; margin: 4px 0; }
h1.long { font-size: min(1.5rem, 5.5vw); }
h1 small { font-size: 1.125rem; font-weight: 450; }
.shop { font-size: 1.125rem; font-weight: 600; }
nav a, dt, summary, .note, #status p { color: var(--second); }
header .network, #offline, .warning { color: var(--amber); }
#status, nav { border-top: 1px solid var(--line); padding-top: 16px; }
h2 { font-size: 1.125rem; font-weight: 600; }
.stale #status, .stale .request { display: none; }
dl:not(:has(dt)) { display: none; }
.success { color: var(--green); }
.check { width: 64px; height: 64px; border-radius: 50%; background: var(--green); fill: none; stroke: var(--ground); stroke-width: 4; stroke-linecap: round; stroke-linejoin: round; }
/* A paid invoice leads with its result, and the amount becomes a receipt below it. */
main:has(.check) { text-align: center; }
#status:has(.check) { display: block; order: -1; border: 0; padding: 24px 0 8px; }
.check + h2 { font-size: min(2.5rem, 12.5vw); line-height: 1.15; margin: 8px 0; }
main:has(.check) header { border-top: 1px solid var(--line); padding: 24px 0 8px; }
main:has(.check) h1 { font-size: min(1.5rem, 5.5vw); justify-content: center; }
main:has(.check) #offline { display: none; }
@media (forced-colors: active) { .check { border: 2px solid; stroke: CanvasText; } }
.qr { background: #fff; forced-color-adjust: none; border: 1px solid var(--line); border-radius: 10px; overflow: hidden; }
.qr svg { display: block; width: 100%; shape-rendering: crispEdges; }
.request { gap: 8px; }
/* A camera must see only one code. */
.request:has(#by-address[open]) > .qr { display: none; }
#by-address summary { color: var(--ink); font-weight: 600; }
#by-address dl { align-items: baseline; }
#by-address dd { font-size: 1.125rem; font-weight: 600; }
#by-address .qr { margin: 8px 0; }
details + details { margin-top: -8px; }
main:has(.reference) header > bdi { display: none; }
button { background: none; border: 0; color: var(--green); cursor: pointer; font: inherit; min-height: 44px; padding: 0; }
.button { border: 1px solid var(--line); border-radius: 10px; color: var(--ink); padding: 12px 16px; font-weight: 600; text-align: center; text-decoration: none; }
.main { background: var(--green); border-color: var(--green); color: var(--ground); }
.back { color: var(--green); display: inline-block; justify-self: start; padding: 11px 0; }
.field { display: grid; grid-template-columns: minmax(0, 1fr) auto; align-items: center; padding-bottom: 8px; }
nav { display: flex; flex-wrap: wrap; justify-content: space-between; gap: 0 4px; font-size: 0.8125rem; padding-top: 4px; }
nav a { padding: 12px 0; text-decoration: none; }
nav [aria-current=true] { color: var(--ink); font-weight: 600; }
body:not(.live) .scripted, .desktop { display: none; }
/* Few desktops have an app for mob: links, so that link moves into the details. */
@media (hover: hover) and (pointer: fine) { .app { display: none; } .desktop { display: inline-block; } }
:focus-visible { outline: 2px solid var(--green); outline-offset: 2px; }
summary { cursor: pointer; padding: 11px 0; }
code { grid-column: 1 / -1; font-size: 0.8125rem; user-select: all; }
dl { display: grid; gap: 4px 16px; grid-template-columns: auto 1fr; text-align: left; }
dt { overflow-wrap: normal; }
dd { text-align: right; }
/* A phone cannot scan its own screen, so the wallet links come before the code. */
@media (max-width: 52.49em) { .request > a { order: -1; } }
@media (min-width: 52.5em) {
  main { padding-top: 48px; }
  main:has(.request) { max-width: 50rem; padding-right: 26.5rem; position: relative; }
  .request { position: absolute; top: 48px; right: 16px; width: 22.5rem; padding-bottom: 48px; }
}
`;

/** Runs the countdown and the copy buttons, and replaces the page's content whenever the invoice's revision changes. */
export const SCRIPT = `
const find = (id) => document.getElementById(id);
const { lang } = document.documentElement;
let deadline;
function localize() {
  for (const time of document.querySelectorAll("time"))
    time.textContent = new Date(time.dateTime).toLocaleString(lang, { dateStyle: "medium", timeStyle: "short" });
  deadline = Date.now() + 1000 * find("countdown")?.dataset.seconds;
  countDown();
}
function countDown() {
  if (!find("countdown")) return;
  const left = Math.max(0, Math.round((deadline - Date.now()) / 1000));
  const parts = [...(left >= 3600 ? [left / 3600] : []), (left / 60) % 60, left % 60];
  find("countdown").textContent = left >= 2 * 86400
    ? Math.floor(left / 86400).toLocaleString(lang, { style: "unit", unit: "day", unitDisplay: "long" })
    : parts.map((part) => String(Math.floor(part)).padStart(2, "0")).join(":");
}
async function copy(button) {
  const source = find(button.dataset.copy);
  try {
    await navigator.clipboard.writeText(source.textContent);
  } catch {
    // Without HTTPS there is no clipboard API. If this fails too, the text stays selected.
    source.closest("details").open = true;
    getSelection().selectAllChildren(source);
    if (!document.execCommand("copy")) return;
  }
  button.dataset.label ??= button.textContent;
  button.textContent = button.dataset.done;
  setTimeout(() => (button.textContent = button.dataset.label), 2000);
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
      const page = new DOMParser().parseFromString(await load("?lang=" + lang), "text/html");
      page.getElementById("by-address")?.toggleAttribute("open", find("by-address")?.open === true);
      for (const id of ["status", "details"]) find(id).replaceChildren(...page.getElementById(id).childNodes);
      document.body.dataset.revision = page.body.dataset.revision;
      localize();
    }
    setStale(false);
  } catch {
    setStale(true);
  }
}
document.body.classList.add("live");
localize();
setInterval(countDown, 500);
document.addEventListener("click", ({ target }) => {
  // A browser's translator wraps the button's text in other elements.
  const button = target.closest?.("[data-copy]");
  if (button) copy(button);
});
// A payer who returns from the wallet app must not see the code that they have just paid.
document.addEventListener("visibilitychange", () => document.hidden || refresh());
(async () => {
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, 2000));
    await refresh();
  }
})();
`;
