import { aesGcm, ed25519PublicKey, x25519PublicKey } from "@mobilecoin-ts/crypto";
import { RandomnessAudit } from "@mobilecoin-ts/curve/internal";
import { DEFAULT_MINIMUM_FEE } from "@mobilecoin-ts/transaction";
import { assert, test } from "vitest";
import { mintConfigTxPrefix, mintTxPrefix } from "../mint/mint-prefix.ts";
import { TestLedger } from "../testing/test-ledger.ts";
import { TestProgram } from "../testing/test-program.ts";

test("the identity key, the block-signing key and both transaction cache keys are fresh and independent", async () => {
  const ledger = new TestLedger(1);
  const { tx, rootProofs } = ledger.payment(0, DEFAULT_MINIMUM_FEE);
  using audit = new RandomnessAudit();
  const node = await TestProgram.start();
  const { key, customIdentity } = node.program.sessions.newReport().contents;
  audit.claim("the identity key", 32, key, x25519PublicKey);
  audit.claim("the block-signing key", 32, customIdentity!, ed25519PublicKey);
  const { locallyEncryptedTx } = await node.program.clientTxPropose(node.client().encrypt(tx));
  const txs = [{ locallyEncryptedTx, proofs: rootProofs }];
  const [outcome] = await node.program.txsAreWellFormed({ blockIndex: 0n, txs });
  assert(outcome?.kind === "wellFormed");
  for (const blob of [locallyEncryptedTx, outcome.wellFormedEncryptedTx]) {
    audit.claimCipherKey("the cache key", (candidate) =>
      aesGcm.decrypt(candidate, blob.slice(-12), new Uint8Array(0), blob.slice(0, -20)),
    );
  }
});

test("every mint and mint configuration has a fresh nonce", () => {
  const [request, key] = [{ tokenId: 1n, tombstoneBlock: 9n, nonce: undefined }, new Uint8Array(32)];
  using audit = new RandomnessAudit();
  for (let i = 0; i < 2; i++) {
    const mint = mintTxPrefix({ ...request, amount: 1n, viewPublicKey: key, spendPublicKey: key });
    const config = mintConfigTxPrefix({ ...request, configs: [], totalMintLimit: 1n });
    for (const { nonce } of [mint, config]) audit.claim("the nonce", 64, nonce);
  }
});
