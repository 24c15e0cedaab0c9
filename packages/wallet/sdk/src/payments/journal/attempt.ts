import { bytesToHex } from "@mobilecoin-ts/crypto";
import { keyImagesOf, type Tx, type TxPrefix, txHash, txPrefixHash } from "@mobilecoin-ts/transaction";
import type { OwnedOutputs } from "../../account/state/owned-outputs.ts";
import { otherOutput, type RecordedOutput } from "../model/outputs.ts";
import type { PreparedPayment } from "../model/prepared-payment.ts";
import type { UnsignedPayment } from "../model/unsigned-payment.ts";

export type BuiltTransaction = PreparedPayment | UnsignedPayment;

/** The reason why a transaction can never be included in a block. */
export type AttemptFailure = "expired" | "inputSpent" | "outputTaken";

/** Describes one transaction that was built for a payment. The ledger accepts at most one attempt per payment. */
export interface AttemptSummary {
  /** The transaction hash in hex, or the prefix hash if the transaction is unsigned. */
  readonly id: string;
  /** The id that the attempt had before an offline signer signed it. */
  readonly unsignedId: string | undefined;
  readonly isSigned: boolean;
  readonly fee: bigint;
  readonly feeTokenId: bigint;
  readonly tombstoneBlock: bigint;
  /** The key images that the transaction spends. Empty if it is unsigned. */
  readonly keyImages: readonly Uint8Array[];
  /** The public keys of the outputs that an unsigned transaction spends. Empty if it is signed. */
  readonly inputs: readonly Uint8Array[];
  /** Whether the transaction was deleted before it left the wallet. */
  readonly isDeleted: boolean;
  /**
   * The transaction's outputs. Those required by the payment's terms (the legs) come first, in the order that the terms
   * list them.
   */
  readonly outputs: readonly RecordedOutput[];
  /**
   * Whether a copy of the transaction exists outside the wallet. Proposing the transaction to a node does not set this
   * flag immediately, so it can be false for a pending payment whose transaction has already been sent.
   */
  readonly isExposed: boolean;
  readonly failure: AttemptFailure | undefined;
  readonly changeSubaddress?: bigint | undefined;
  /**
   * Whether an offline signer signed the transaction. Signing again is costly, so its inputs stay reserved until it is
   * submitted.
   */
  readonly isSignedOffline?: boolean;
  /** The tombstone block that the caller specified. The transaction expires earlier if a Fog key does. */
  readonly requestedTombstone?: bigint | undefined;
  /** See `Intent.offerTombstone`. */
  readonly offerTombstone?: bigint | undefined;
}

/** An attempt together with its transaction. */
export interface Attempt extends AttemptSummary {
  readonly built: BuiltTransaction;
}

export function newAttempt(
  built: BuiltTransaction,
  outputs: readonly RecordedOutput[],
  isExposed = false,
): Attempt {
  const isSigned = "tx" in built;
  return {
    id: bytesToHex(isSigned ? built.txHash : txPrefixHash(built.unsigned.txPrefix)),
    unsignedId: undefined,
    built,
    isSigned,
    fee: built.fee,
    feeTokenId: prefixOf(built).feeTokenId,
    tombstoneBlock: built.tombstoneBlock,
    keyImages: isSigned ? keyImagesOf(built.tx.signature) : [],
    inputs: isSigned ? [] : built.inputs,
    outputs,
    isExposed,
    isDeleted: false,
    failure: undefined,
  };
}

/** Creates the `Attempt` that describes a transaction built outside the payment pipeline. */
export function externalAttempt(built: PreparedPayment): Attempt {
  const outputs = built.tx.prefix.outputs.map(({ publicKey }) => otherOutput("unknown", publicKey));
  return newAttempt(built, outputs, true);
}

/**
 * Wraps a raw transaction in a `PreparedPayment`. The confirmation number is all zeros, because only the party that
 * built the transaction knows the real value.
 */
export function preparedPaymentOf(tx: Tx): PreparedPayment {
  const { fee, tombstoneBlock, outputs } = tx.prefix;
  const none = new Uint8Array(32);
  const outputPublicKey = outputs[0]?.publicKey ?? none;
  return { tx, txHash: txHash(tx), fee, tombstoneBlock, outputPublicKey, confirmationNumber: none };
}

export function prefixOf(built: BuiltTransaction): TxPrefix {
  return "tx" in built ? built.tx.prefix : built.unsigned.txPrefix;
}

/**
 * Returns the key images that a transaction spends. If the transaction is unsigned, its key images are looked up in
 * `outputs`.
 */
export function spentKeyImages(
  built: BuiltTransaction,
  outputs: Pick<OwnedOutputs, "findByPublicKey">,
): readonly Uint8Array[] {
  if ("tx" in built) return keyImagesOf(built.tx.signature);
  return built.inputs.flatMap((publicKey) => outputs.findByPublicKey(publicKey)?.keyImage ?? []);
}
