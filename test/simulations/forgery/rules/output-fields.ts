import type { MaskedAmount, TxOut } from "@mobilecoin-ts/transaction";
import { createUnrelatedPoint, flipBit } from "../openings.ts";

type FieldEdits = Readonly<Record<string, (txOut: TxOut) => TxOut>>;

/** Functions that each change one field of an output, apart from its amount. */
export const OUTPUT_FIELDS: FieldEdits = {
  "target key": (txOut) => ({ ...txOut, targetKey: createUnrelatedPoint() }),
  "public key": (txOut) => ({ ...txOut, publicKey: flipBit(txOut.publicKey) }),
  "Fog hint": (txOut) => ({ ...txOut, eFogHint: flipBit(txOut.eFogHint) }),
  memo: (txOut) => ({ ...txOut, eMemo: flipBit(txOut.eMemo ?? new Uint8Array(66)) }),
};

function editAmount(changes: (amount: MaskedAmount) => Partial<MaskedAmount>) {
  return (txOut: TxOut): TxOut => ({
    ...txOut,
    maskedAmount: { ...txOut.maskedAmount!, ...changes(txOut.maskedAmount!) },
  });
}

/** Functions that each change one field of an output's amount. */
export const AMOUNT_FIELDS: FieldEdits = {
  commitment: editAmount(() => ({ commitment: createUnrelatedPoint() })),
  "masked value": editAmount(({ maskedValue }) => ({ maskedValue: maskedValue ^ 1n })),
  "masked token id": editAmount(() => ({ maskedTokenId: new Uint8Array(8) })),
  "amount version": editAmount(({ version }) => ({ version: version === 1 ? 2 : 1 })),
};
