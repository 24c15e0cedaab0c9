import { ENCRYPTED_FOG_HINT_LENGTH, ENCRYPTED_MEMO_LENGTH, type TxOut } from "@mobilecoin-ts/transaction";
import * as fc from "fast-check";

const bytes = (length: number) =>
  fc.oneof(
    { weight: 9, arbitrary: fc.uint8Array({ minLength: length, maxLength: length }) },
    { weight: 1, arbitrary: fc.constant(new Uint8Array(length)) },
  );

/** Outputs of all eight layouts. A field that is present may be all zeros. */
export const randomTxOuts: fc.Arbitrary<TxOut> = fc.record(
  {
    maskedAmount: fc.record(
      {
        version: fc.constantFrom(1, 2),
        commitment: bytes(32),
        maskedValue: fc.bigInt(0n, 2n ** 64n - 1n),
        maskedTokenId: fc.oneof(bytes(0), bytes(8)),
      },
      { noNullPrototype: true },
    ),
    targetKey: bytes(32),
    publicKey: bytes(32),
    eFogHint: bytes(ENCRYPTED_FOG_HINT_LENGTH),
    eMemo: fc.oneof(fc.constant(undefined), bytes(ENCRYPTED_MEMO_LENGTH)),
  },
  { noNullPrototype: true },
);
