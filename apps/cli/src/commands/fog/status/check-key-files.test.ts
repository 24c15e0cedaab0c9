import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { Findings } from "../../doctor/findings.ts";
import { checkRootKey, checkSealingKey } from "./check-key-files.ts";

const EXISTING = import.meta.filename;

function check(rootKey: string, isPractice: boolean) {
  const findings = new Findings();
  const notes = checkRootKey(findings, rootKey, isPractice);
  return { notes, kinds: findings.all.map(({ kind }) => kind) };
}

test("a root key on the host is a warning, or a note for a practice Fog", () => {
  expect(check(EXISTING, false)).toEqual({ notes: [], kinds: ["warning"] });
  expect(check(EXISTING, true)).toEqual({ notes: [expect.stringContaining(EXISTING)], kinds: [] });
  expect(check(`${EXISTING}.missing`, false)).toEqual({ notes: [], kinds: [] });
});

test("a missing sealing key is a problem once the host has a sealed key", () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "fog-keys-"));
  const sealRoot = join(directory.path, "seal-root");
  const listKinds = (keys = directory.path) => {
    const findings = new Findings();
    checkSealingKey(findings, { keys, sealRoot });
    return findings.all.map(({ kind }) => kind);
  };

  expect(listKinds(join(directory.path, "missing"))).toEqual([]);
  writeFileSync(join(directory.path, "first-start"), "");
  expect(listKinds()).toEqual([]);
  writeFileSync(join(directory.path, "server-0"), "sealed");
  expect(listKinds()).toEqual(["problem"]);
  writeFileSync(sealRoot, "key");
  expect(listKinds()).toEqual([]);
});
