import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { checkOptions } from "./check-options.ts";
import { Findings } from "./findings.ts";

test.for([
  ["--sealed-block-signing-key", "node/key", "node/key", 1],
  ["--sealed-block-signing-key", "node/key", "node/key.votes", 1],
  ["--sealed-block-signing-key", "volume/key", "volume", 1],
  ["--seal-directory", "node", "node/seal-root", 1],
  ["--sealed-block-signing-key", "node/key", "node/unrelated", 0],
] as const)("%s %s with a broken link at %s has %i problems", async ([flag, path, link, count]) => {
  const directory = mkdtempSync(join(tmpdir(), "doctor-links-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  mkdirSync(join(directory, "node"));
  symlinkSync(join(directory, "missing"), join(directory, link));
  const flags = `${flag} <${flag.endsWith("key") ? "file" : "folder"}>`;
  const findings = new Findings();
  await checkOptions(findings, "server", [{ name: flag, flags, value: join(directory, path) }]);
  expect(findings.all.filter(({ what }) => what.includes("link to a missing file"))).toHaveLength(count);
});
