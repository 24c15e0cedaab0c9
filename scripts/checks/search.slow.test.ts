/** Searches the site's index with the module that browsers load. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { isGuide, PAGES, root, sitePath } from "../../.vitepress/pages.ts";
import { writeSearchIndex } from "../../.vitepress/search.ts";
import { type Pagefind, SEARCH_DIRECTORY, search } from "../../.vitepress/theme/search-results.ts";

const site = mkdtempSync(join(tmpdir(), "search-"));
let pagefind: Pagefind;

const read = (page: string) => readFileSync(join(root, page), "utf8");
const findUrls = async (text: string) => (await search(pagefind, text)).map(({ url }) => url);

beforeAll(async () => {
  await writeSearchIndex(site);
  writeFileSync(join(site, "package.json"), '{ "type": "module" }');
  vi.stubGlobal(
    "fetch",
    async (url: string) => new Response(readFileSync(join(site, url.replace(/\?.*/, "")))),
  );
  const library: { createInstance(options: { basePath: string }): Pagefind } = await import(
    pathToFileURL(join(site, SEARCH_DIRECTORY, "pagefind.js")).href
  );
  pagefind = library.createInstance({ basePath: `/${SEARCH_DIRECTORY}` });
}, 120_000);

afterAll(() => {
  vi.unstubAllGlobals();
  rmSync(site, { recursive: true, force: true });
});

test.each([
  ["backup fog", "operators/fog-backup"],
  ["back up fog", "operators/fog-backup"],
  ["restoring wallets", "sdk/wallets"],
  ["renew certificate", "operators/fog-maintenance"],
  ["refund an order", "wallet-service/shop"],
  ["idempotency key", "sdk/send"],
  ["send payment", "sdk/send"],
  ["balance", "sdk/receive"],
  ["fee", "sdk/send"],
  ["react", "sdk/react"],
  ["lost votes", "operators/restarts"],
])("%j lists the guide %s among its first three results", async (text, guide) => {
  expect((await findUrls(text)).slice(0, 3)).toContain(`/docs/${guide}.html`);
});

test("every guide's title lists it among the first three results", async () => {
  const missed: string[] = [];
  for (const page of PAGES.filter((name) => isGuide(name) && name.startsWith("docs/"))) {
    const urls = await findUrls(/^# (.+)$/m.exec(read(page))?.[1] ?? "");
    if (
      !urls.slice(0, 3).includes(
        `/${sitePath(page)
          .replace(/index\.md$/, "")
          .replace(/\.md$/, ".html")}`,
      )
    )
      missed.push(page);
  }
  expect(missed).toEqual([]);
}, 120_000);

test("a guide that lacks one word is still found, but not if it lacks two", async () => {
  const guide = "/docs/operators/containers.html";
  expect(await findUrls("containers useBalance")).toContain(guide);
  expect(await findUrls("containers useBalance maxSpendable")).not.toContain(guide);
});

test.each([
  ["openWallet", "sdk/tasks/open-wallet.html#openwallet"],
  ["maxSpendable", "sdk/tasks/send.html#walletmaxspendable"],
  ["MaxSpendable", "sdk/tasks/send.html#maxspendable"],
  ["generatemnemonic", "sdk/tasks/keys.html#generatemnemonic"],
  [" wallet.pay ", "sdk/tasks/send.html#walletpay"],
  ["history()", "sdk/tasks/history.html#wallethistory"],
  ["InsufficientFunds", "sdk/errors.html#sdkerror"],
  ["maxFee", "sdk/tasks/send.html#"],
  ["build_and_submit_transaction", "json-rpc.html#build_and_submit_transaction"],
  ["FogBackupFailed", "fog-alerts.html#fogbackupfailed"],
  ["--idempotency-key", "cli/"],
])("the name %j finds its entry first", async (name, entry) => {
  expect((await findUrls(name))[0]).toContain(`/docs/reference/${entry}`);
});

test("the compound names in the reference's headings find an entry with that name first", async () => {
  const names = new Set(
    PAGES.filter((page) => page.startsWith("docs/reference/")).flatMap(
      (page) => read(page).match(/(?<=^###? `?)\w+[A-Z._][\w.]+(?=(\(\))?`?$)/gm) ?? [],
    ),
  );
  expect(names.size).toBeGreaterThan(300);
  const missed: string[] = [];
  // Searching for all of them takes half a minute.
  for (const name of [...names].filter((_, position) => position % 8 === 0)) {
    const [first] = await search(pagefind, name);
    if (!first?.url.startsWith("/docs/reference/") || !first.meta.title.includes(name))
      missed.push(`${name}: ${first?.url}`);
  }
  expect(missed).toEqual([]);
}, 120_000);
