import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runInNewContext } from "node:vm";
import { expect, onTestFinished, test } from "vitest";
import { bundleScript } from "./browser.ts";

test("a bundle drops unused constants, and keeps the side effects of statements and functions", async () => {
  const directory = mkdtempSync(join(tmpdir(), "unused-constants-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  mkdirSync(join(directory, "packages"));
  const entry = join(directory, "packages/main.ts");
  writeFileSync(
    entry,
    `const used = record("€ used"), unused = record(record("unused"));
    const arrow = () => { record("arrow"); };
    const object = { method() { record("method"); } };
    arrow();
    object.method();
    record(used);`,
  );
  const calls: unknown[] = [];
  runInNewContext(await bundleScript(entry, "es2022"), { record: (value: unknown) => calls.push(value) });
  expect(calls).toEqual(["€ used", "arrow", "method", 1]);
});
