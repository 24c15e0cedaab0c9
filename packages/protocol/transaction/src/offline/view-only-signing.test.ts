import { Scalar } from "@mobilecoin-ts/curve";
import { describe, expect, test } from "vitest";
import { rejections } from "../builder/testing-rejection.ts";
import { seededRandom } from "../builder/testing-world.ts";
import { signTransaction } from "./offline-signer.ts";
import { code, ID, payment } from "./testing/offline-payment.ts";
import { acceptSignedTx, txSignRequest } from "./view-only-signing.ts";

describe("response checks in the view-only wallet", () => {
  const { account, unsigned } = payment();
  const request = txSignRequest(unsigned, ID);
  const response = signTransaction(account, request, seededRandom("sign"));
  const acceptErrors = (change: Partial<typeof response>) =>
    rejections(() => acceptSignedTx(request, { ...response, ...change }));

  test("AccountMismatch", () => {
    expect(acceptErrors({ accountId: new Uint8Array(32) })).toEqual(code("AccountMismatch"));
  });

  test("throws PrefixMismatch for a different transaction", () => {
    const prefix = { ...response.tx.prefix, tombstoneBlock: 151n };
    expect(acceptErrors({ tx: { ...response.tx, prefix } })).toEqual(code("PrefixMismatch"));
  });

  test("throws TxosMismatch and KeyImageMismatch", () => {
    const [first, second] = response.txos;
    expect(acceptErrors({ txos: [first!] })).toEqual(code("TxosMismatch"));
    expect(acceptErrors({ txos: [second!, first!] })).toEqual(code("TxosMismatch"));
    expect(acceptErrors({ txos: [{ ...first!, keyImage: second!.keyImage }, second!] })).toEqual(
      code("KeyImageMismatch"),
    );
  });

  test("InvalidSignature", () => {
    const [first, ...others] = response.tx.signature.ringSignatures;
    const ringSignatures = [{ ...first!, cZero: Scalar.ONE.toBytes() }, ...others];
    expect(
      acceptErrors({ tx: { ...response.tx, signature: { ...response.tx.signature, ringSignatures } } }),
    ).toEqual([
      "offlineSigner: InvalidSignature",
      "ringCt: RingSignature",
      "ring-signature: InvalidSignature",
    ]);
  });
});
