import { expect, test, vi } from "vitest";
import type { ConsensusEnclave } from "../consensus-enclave.ts";
import { CurrentEvidence } from "./current-evidence.ts";

test("fetches evidence once, and again after a renewal or a failure", async () => {
  const answers = ["first", "second"].map((name) => ({ name }));
  const ask = vi.fn();
  ask.mockRejectedValueOnce(new Error("not yet"));
  for (const answer of answers) ask.mockResolvedValueOnce(answer);
  const evidence = new CurrentEvidence({ evidence: ask as ConsensusEnclave["evidence"] });
  await expect(evidence.get()).rejects.toThrow("not yet");
  expect([await evidence.get(), await evidence.get()]).toEqual([answers[0], answers[0]]);
  evidence.renewed();
  expect(await evidence.get()).toBe(answers[1]);
  expect(ask).toHaveBeenCalledTimes(3);
});
