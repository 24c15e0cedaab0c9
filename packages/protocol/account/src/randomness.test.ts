import { RandomnessAudit } from "@mobilecoin-ts/curve/internal";
import { test } from "vitest";
import { AccountKey } from "./account-key.ts";
import { generateMnemonic, mnemonicFromEntropy } from "./mnemonic.ts";

test("every recovery phrase encodes 32 fresh bytes", () => {
  using audit = new RandomnessAudit();
  for (const phrase of [generateMnemonic(), generateMnemonic()])
    audit.claimMatching("the phrase", 32, (entropy) => mnemonicFromEntropy(entropy) === phrase);
});

test("the view key and the spend key of a random account are fresh and independent", () => {
  using audit = new RandomnessAudit();
  for (const account of [AccountKey.random(), AccountKey.random()]) {
    audit.claimScalar("the view key", account.viewPrivateKey);
    audit.claimScalar("the spend key", account.spendPrivateKey);
  }
});
