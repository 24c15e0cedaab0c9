import { expect, test } from "vitest";
import { Findings } from "../../doctor/findings.ts";
import { checkRootKey } from "./check-root-key.ts";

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
