import type { Step } from "../payment/progress.ts";

interface StepText {
  readonly name: string;
  readonly role: string;
  /** Explains a term that first appears in this step: the text before the term, the term, and the text after it. */
  readonly definition?: readonly [string, string, string];
  /** What the party learns on SGX hardware, then the emphasized part. Both must agree with docs/fog-privacy.md. */
  readonly privacy: readonly [string, string];
  /** The service that the step waits for, if that is not its name. */
  readonly service?: string;
}

export const STEP_TEXTS: Readonly<Record<Step, StepText>> = {
  report: {
    name: "Fog report",
    role: "publishes a key for a hint about Bob",
    privacy: ["The operator sees Alice’s IP address, but", "not which user she pays."],
  },
  ledger: {
    name: "Fog ledger",
    role: "supplies decoys for her coin",
    definition: ["Her coin and ten decoys form a", "ring", "that hides which of them she spends."],
    privacy: ["The operator later learns her payment’s block, but", "not which coin she spends."],
  },
  validators: {
    name: "Validators",
    role: "check her signed transaction",
    definition: ["The coin’s unique", "key image", "stops a second spend without revealing the coin."],
    privacy: ["Operators see her IP address, but", "not the ring, amount or recipient."],
    service: "a validator",
  },
  block: {
    name: "Block",
    role: "is public and final",
    privacy: ["Anyone can read the block, but", "not who paid whom or how much."],
    service: "the validators to agree",
  },
  ingest: {
    name: "Fog ingest",
    role: "stores a record that only Bob can find",
    privacy: ["Only the enclave learns the recipient, and it", "never learns the amount."],
  },
  view: {
    name: "Fog",
    role: "sends Bob the block, or later his record",
    privacy: ["The operator sees Bob’s IP address, but", "not which payments are his."],
    service: "Fog view and Fog ledger",
  },
};
