import type { TxOut } from "@mobilecoin-ts/transaction";

/**
 * Returns a copy of an output whose byte fields share one buffer. The buffer holds only public ledger data.
 *
 * A wallet retains all its outputs, and a separate buffer has more overhead than any one field's size. Sharing a buffer
 * therefore saves memory.
 */
export function compactTxOut({ maskedAmount, targetKey, publicKey, eFogHint, eMemo }: TxOut): TxOut {
  const fields = [
    maskedAmount?.commitment,
    maskedAmount?.maskedTokenId,
    targetKey,
    publicKey,
    eFogHint,
    eMemo,
  ];
  const buffer = new ArrayBuffer(fields.reduce((length, field) => length + (field?.length ?? 0), 0));
  let offset = 0;
  const copy = (field: Uint8Array): Uint8Array => {
    const view = new Uint8Array(buffer, offset, field.length);
    view.set(field);
    offset += field.length;
    return view;
  };
  return {
    maskedAmount: maskedAmount && {
      version: maskedAmount.version,
      commitment: copy(maskedAmount.commitment),
      maskedValue: maskedAmount.maskedValue,
      maskedTokenId: copy(maskedAmount.maskedTokenId),
    },
    targetKey: copy(targetKey),
    publicKey: copy(publicKey),
    eFogHint: copy(eFogHint),
    eMemo: eMemo && copy(eMemo),
  };
}
