import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { bundlePrograms } from "../../../scripts/package/programs.ts";
import { BundledSources } from "./bundled-sources.ts";
import { ROOT } from "./node-programs.ts";

test("maps the functions of a packaged program to their modules, and keeps the URL of other code", async () => {
  const modules = new Map([
    ["cli/main.js", 'import { vote } from "../scp/slot.js"; function run() { vote(); } setTimeout(run);'],
    ["scp/slot.js", "export function vote() { console.log(1); }"],
  ]);
  const code = (await bundlePrograms(ROOT, modules, ["cli/main.js"])).get("programs/main.js") ?? "";
  using directory = mkdtempDisposableSync(join(tmpdir(), "bundled-sources-"));
  const file = pathToFileURL(join(directory.path, "main.js"));
  writeFileSync(file, code);

  const sources = new BundledSources();
  const lines = readFileSync(file, "utf8").split("\n");
  const findModule = (name: string) =>
    sources.findModule({
      url: file.href,
      lineNumber: lines.findIndex((line) => line.startsWith(`function ${name}(`)),
    });
  expect(findModule("vote")).toBe("mobilecoin-ts/lib/scp/slot.js");
  expect(findModule("run")).toBe("mobilecoin-ts/lib/cli/main.js");
  expect(sources.findModule({ url: "node:net", lineNumber: 2 })).toBe("node:net");
});
