import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { checkDiskSpace, checkExpiry } from "./check-files.ts";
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

test("warns early about low disk space and expiring certificates", () => {
  const findings = new Findings();
  const now = Date.parse("2030-01-01");
  for (const free of [20e9, 5e9, 5e8]) checkDiskSpace(findings, "ledger", "/srv", free);
  for (const validTo of ["2030-06-01", "2030-01-11", "2029-12-01"]) {
    checkExpiry(findings, "tls", { subject: "CN=node", validTo }, "renew it", now);
  }
  expect(findings.all.map(({ kind, what }) => `${kind}: ${what}`)).toEqual([
    "warning: the disk that holds /srv has 5000 MB free",
    "problem: the disk that holds /srv has 500 MB free",
    "warning: the certificate of CN=node expires in 10 days",
    "problem: the certificate of CN=node expired on 2029-12-01",
  ]);
});
