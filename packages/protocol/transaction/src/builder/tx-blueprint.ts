import type { PublicAddress } from "@mobilecoin-ts/account";
import { compareBytes } from "@mobilecoin-ts/crypto";
import { type Scalar, systemRandom } from "@mobilecoin-ts/curve";
import type { MemoBuilder, MemoContext, ReservedSubaddresses } from "../memos/memo-builders/memo-builder.ts";
import { rejectedAs } from "../rejection.ts";
import type { InputRing } from "../tx/input-ring.ts";
import type { TxIn } from "../tx/tx.ts";
import type { Amount, UnmaskedAmount } from "../tx-out/amount.ts";
import type { BlockVersion } from "../tx-out/block-version.ts";
import type { TxOut } from "../tx-out/tx-out.ts";
import { makeOutput, type OutputWithSecrets, requireFeeToken } from "./built-output.ts";
import { knownBlockVersion, type UnsignedTx } from "./unsigned-tx.ts";

/** The values that determine an output, apart from its recipient and memo. */
export interface PlannedOutput {
  readonly amount: Amount;
  /** The 84-byte encrypted Fog hint. */
  readonly eFogHint: Uint8Array;
  readonly txPrivateKey: Scalar;
}

/** An output of a blueprint. An `sci` output is already complete, because a signed contingent input requires it. */
export type TxBlueprintOutput =
  | { readonly case: "recipient"; readonly value: PlannedOutput & { readonly recipient: PublicAddress } }
  | {
      readonly case: "change";
      readonly value: PlannedOutput & { readonly changeDestination: ReservedSubaddresses };
    }
  | {
      readonly case: "sci";
      readonly value: { readonly output: TxOut; readonly unmaskedAmount: UnmaskedAmount };
    };

/**
 * A transaction whose memos have not been written yet (02 section 2.20). Sender memos require a spend key, so a
 * view-only wallet passes a blueprint to its signer, which writes the memos and then signs.
 */
export interface TxBlueprint {
  /** The inputs, in prefix order. */
  readonly inputs: readonly TxIn[];
  /** One ring per input. */
  readonly rings: readonly InputRing[];
  readonly outputs: readonly TxBlueprintOutput[];
  readonly fee: Amount;
  readonly tombstoneBlock: bigint;
  readonly blockVersion: number;
}

/**
 * Builds a blueprint's outputs with memos from `memoBuilder`, and returns the unsigned transaction. Change outputs are
 * built last, because their memos record the total of the other outputs.
 *
 * @throws TransactionError `BlockVersion` (area `unsignedTx`), or `Memo`, `NewTx`, `KeyError` or
 * `MixedTransactionsNotAllowed` (area `builder`).
 */
export function unsignedTxFromBlueprint(blueprint: TxBlueprint, memoBuilder: MemoBuilder): UnsignedTx {
  const { inputs, rings, fee, tombstoneBlock } = blueprint;
  const blockVersion = knownBlockVersion(blueprint.blockVersion);
  rejectedAs("builder", "Memo", () => memoBuilder.setFee(fee));
  const outputs = blueprint.outputs
    .toSorted((a, b) => Number(a.case === "change") - Number(b.case === "change"))
    .map((output) => {
      const built = buildOutput(output, blockVersion, memoBuilder);
      requireFeeToken(built.unblinding.unmaskedAmount.tokenId, fee, blockVersion);
      return built;
    })
    .sort((a, b) => compareBytes(a.txOut.publicKey, b.txOut.publicKey));
  return {
    txPrefix: {
      inputs,
      outputs: outputs.map(({ txOut }) => txOut),
      fee: fee.value,
      feeTokenId: fee.tokenId,
      tombstoneBlock,
    },
    rings,
    txOutUnblindingData: outputs.map(({ unblinding }) => unblinding),
    blockVersion,
  };
}

function buildOutput(
  output: TxBlueprintOutput,
  blockVersion: BlockVersion,
  memoBuilder: MemoBuilder,
): OutputWithSecrets {
  if (output.case === "sci") {
    const { output: txOut, unmaskedAmount } = output.value;
    return { txOut, unblinding: { unmaskedAmount, address: undefined, txPrivateKey: undefined } };
  }
  const { amount, eFogHint, txPrivateKey } = output.value;
  const recipient =
    output.case === "change" ? output.value.changeDestination.changeSubaddress : output.value.recipient;
  const memo = (context: MemoContext) =>
    output.case === "change"
      ? memoBuilder.memoForChange(amount, output.value.changeDestination, context)
      : memoBuilder.memoForOutput(amount, recipient, context);
  return makeOutput({ blockVersion, amount, recipient, eFogHint, txPrivateKey, memo, random: systemRandom });
}
