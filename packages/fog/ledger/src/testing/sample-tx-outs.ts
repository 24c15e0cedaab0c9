import { ENCRYPTED_FOG_HINT_LENGTH, ENCRYPTED_MEMO_LENGTH, type TxOut } from "@mobilecoin-ts/transaction";

/** Returns an output that is derived from its index. Consecutive ones have the layouts of block versions 0 to 3. */
export function sampleTxOut(index: number): TxOut {
  const era = index % 4;
  const fill = (length: number, salt: number) =>
    Uint8Array.from({ length }, (_, i) => (index >> (8 * (i % 3))) + salt * i);
  return {
    maskedAmount: {
      version: era === 3 ? 2 : 1,
      commitment: fill(32, 1),
      maskedValue: BigInt.asUintN(64, BigInt(index) * 0x9e3779b97f4a7c15n),
      maskedTokenId: fill(era >= 2 ? 8 : 0, 2),
    },
    targetKey: fill(32, 3),
    publicKey: fill(32, 4),
    eFogHint: fill(ENCRYPTED_FOG_HINT_LENGTH, 5),
    eMemo: era === 0 ? undefined : fill(ENCRYPTED_MEMO_LENGTH, 6),
  };
}
