import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { BundledSources } from "./bundled-sources.ts";

test("maps a bundle's lines to their modules, and keeps the URL of other code", () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "bundled-sources-"));
  const file = pathToFileURL(join(directory.path, "chunk.js"));
  const region = (path: string) => [`//#region ${path}`, "function run() {}", "//#endregion"];
  writeFileSync(file, ["let a;", ...region("scp/slot.js"), ...region("zod/core.js"), "let b;"].join("\n"));

  const sources = new BundledSources();
  const url = file.href;
  const modules = [0, 2, 5, 7].map((lineNumber) => sources.findModule({ url, lineNumber }));
  expect(modules).toEqual([url, "scp/slot.js", "zod/core.js", url]);
  expect(sources.findModule({ url: "node:net", lineNumber: 2 })).toBe("node:net");
});
