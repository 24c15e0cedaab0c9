import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { compileFunction, runInNewContext } from "node:vm";
import { transform } from "esbuild";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Bundler } from "../apps/bundler.ts";
import { bundleForPages, bundleScript, WORKER_STARTER, withWorkerInside } from "./browser.ts";
import { oldestBrowsers, readManifest } from "./workspace.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const target = oldestBrowsers(readManifest(root));

const USES_RESOURCES = `
const log = [];
class Resource {
  [Symbol.dispose]() { log.push("disposed"); }
  async [Symbol.asyncDispose]() { log.push("disposed asynchronously"); }
}
finish(async () => {
  using first = new Resource();
  await using second = new Resource();
  return log;
});
`;

const sdk = (path: string) => JSON.stringify(join(root, "packages/wallet/sdk/src", path));

const READS_AN_EVENT = `
import { MemoryLedger } from ${sdk("testing/memory-ledger.ts")};
import { openWallet } from ${sdk("wallet/open-wallet.ts")};
finish(async () => {
  const account = "abandon ".repeat(23) + "art";
  const network = new MemoryLedger();
  await using wallet = await openWallet({ network, account });
  network.fund(wallet.address, [1n]);
  await wallet.sync();
  for await (const { type } of wallet.events()) return type;
});
`;

/** Runs a script with a `Symbol` that lacks the dispose symbols, as in WebKit. Returns the result of the callback it passes to `finish`. */
function runAsInWebKit(script: string): Promise<unknown> {
  // The symbols cannot be deleted from the real constructor.
  const { for: register, iterator, asyncIterator, hasInstance, toStringTag } = Symbol;
  const symbol = Object.assign((name?: string) => Symbol(name), {
    for: register,
    iterator,
    asyncIterator,
    hasInstance,
    toStringTag,
  });
  return new Promise((resolve) => {
    compileFunction(script, ["Symbol", "finish"])(symbol, (work: () => Promise<unknown>) => resolve(work()));
  });
}

let directory: string;

beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "dispose-symbols-"));
  writeFileSync(
    join(directory, "package.json"),
    JSON.stringify({ browserslist: readManifest(root).browserslist }),
  );
  writeFileSync(join(directory, "main.ts"), USES_RESOURCES);
  writeFileSync(join(directory, "events.ts"), READS_AN_EVENT);
});

afterAll(() => rmSync(directory, { recursive: true, force: true }));

const textOf = (content: Uint8Array | string = "") => Buffer.from(content).toString();

test.each([
  ["a page bundle", async () => textOf(await bundleForPages(join(directory, "main.ts"), target))],
  [
    "a web app bundle",
    async () => {
      const bundler = new Bundler(directory);
      return textOf(bundler.files.get(await bundler.bundleWorker("main.ts")));
    },
  ],
])("%s disposes of resources in an engine without the dispose symbols", async (_, bundle) => {
  expect(await runAsInWebKit(await bundle())).toEqual(["disposed asynchronously", "disposed"]);
});

test("a bundled wallet yields events in an engine without the dispose symbols", async () => {
  const script = textOf(await bundleForPages(join(directory, "events.ts"), target));
  expect(await runAsInWebKit(script)).toBe("snapshot");
});

test("the SDK's worker defines the symbols first, and needs no other disposal built-ins", async () => {
  const starter = await withWorkerInside(join(root, WORKER_STARTER), target);
  const { code } = await transform(starter, { loader: "ts", format: "iife", globalName: "starter" });
  const program = await new Promise<string>((resolve) => {
    function Worker(url: string) {
      resolve(fetch(url).then((response) => response.text()));
    }
    runInNewContext(`${code}; starter.startWorker()`, { Blob, URL, Worker, setTimeout });
  });
  expect(program).toBe(await bundleScript(join(root, WORKER_STARTER, "../main.ts"), target));
  expect(program).toMatch(/^Symbol\.dispose\?\?=/);
  // Rolldown compiles `using` only because of the Chrome and Firefox targets; it does not know that Safari lacks it.
  expect(program).not.toMatch(/\busing [\w$]+=/);
  expect(program).not.toMatch(/new (?:Async)?DisposableStack\b/);
});
