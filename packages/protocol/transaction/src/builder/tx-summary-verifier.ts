import { shortAddressHash } from "@mobilecoin-ts/account";
import { appendDigestible, d, Transcript } from "@mobilecoin-ts/crypto";
import type { Scalar } from "@mobilecoin-ts/curve";
import {
  type TxInSummary,
  type TxOutSummary,
  type TxSummary,
  txInSummaryDigestible,
  txOutSummaryDigestible,
} from "../tx/tx-summary.ts";
import type { UnmaskedAmount } from "../tx-out/amount.ts";
import { type BlockVersion, blockVersion } from "../tx-out/block-version.ts";
import {
  OutputVerifier,
  requireCommitment,
  requireMaskedAmount,
  requireSameCount,
  type SigningAccount,
  summaryError,
} from "./output-verifier.ts";
import { type TransactionEntity, TxSummaryBalances, type TxSummaryReport } from "./tx-summary-report.ts";
import type { TxOutSummaryUnblindingData, TxSummaryUnblindingData } from "./unblinding-data.ts";

export interface TxSummaryVerifierOptions extends SigningAccount {
  /** The 32-byte extended message digest (02 section 2.10). */
  readonly extendedMessageDigest: Uint8Array;
  readonly blockVersion: BlockVersion;
  readonly outputCount: number;
  readonly inputCount: number;
}

/** The report that a signing device displays and the digest that it signs. */
export interface VerifiedTxSummary {
  readonly report: TxSummaryReport;
  /** The 32-byte signing digest (block version 3 and later). The report is valid only for this digest. */
  readonly signingDigest: Uint8Array;
}

/**
 * Verifies a transaction summary incrementally, as a device with little memory does (02 section 2.20). It checks each
 * output and input against its unblinding data and computes the signing digest along the way. Add all outputs first,
 * then all inputs, in prefix order.
 */
export class TxSummaryVerifier {
  readonly #outputVerifier: OutputVerifier;
  readonly #outputCount: number;
  readonly #inputCount: number;
  readonly #balances = new TxSummaryBalances();
  readonly #transcript = new Transcript("mc_extended_message_and_tx_summary");
  #outputs = 0;
  #inputs = 0;

  constructor(options: TxSummaryVerifierOptions) {
    this.#outputVerifier = new OutputVerifier(options, options.blockVersion);
    this.#outputCount = options.outputCount;
    this.#inputCount = options.inputCount;
    appendDigestible(this.#transcript, "extended_message", d.bytes, options.extendedMessageDigest);
    this.#transcript.append("tx_summary", "agg");
    this.#transcript.append("name", "TxSummary");
    this.#openList("outputs", options.outputCount);
  }

  /**
   * Verifies the next output and adds it to the report.
   *
   * @throws TransactionError in area `txSummary`: `UnexpectedOutput`, `Key`, `MissingMaskedAmount`, `Amount`,
   * `MissingTxPrivateKey`, `AddressVerificationFailed`, `MissingDataRequiredToVerifyTxOutRecipient`,
   * `AmountVerificationFailed`, `BufferOverflow`.
   */
  addOutput(summary: TxOutSummary, data: TxOutSummaryUnblindingData): void {
    if (this.#outputs >= this.#outputCount)
      throw summaryError("UnexpectedOutput", "received more outputs than declared");
    this.#verifyOutput(summary, data);
    appendDigestible(this.#transcript, "", txOutSummaryDigestible, summary);
    this.#outputs += 1;
    if (this.#outputs === this.#outputCount) this.#openList("inputs", this.#inputCount);
  }

  /**
   * Verifies the next input and adds it to the report.
   *
   * @throws TransactionError in area `txSummary`: `StillExpectingMoreOutputs`, `UnexpectedInput`,
   * `AmountVerificationFailed`, `BufferOverflow`.
   */
  addInput(summary: TxInSummary, amount: UnmaskedAmount): void {
    this.#requireAllOutputs();
    if (this.#inputs >= this.#inputCount)
      throw summaryError("UnexpectedInput", "received more inputs than declared");
    requireCommitment(summary.pseudoOutputCommitment, amount);
    const payer: TransactionEntity = summary.inputRulesDigest.length === 0 ? OURSELF : SWAP;
    this.#balances.debit(payer, amount.tokenId, amount.value);
    appendDigestible(this.#transcript, "", txInSummaryDigestible, summary);
    this.#inputs += 1;
  }

  /**
   * Returns the report and the digest that it describes.
   *
   * @throws TransactionError in area `txSummary`: `StillExpectingMoreOutputs` or `StillExpectingMoreInputs`. These are
   * also thrown if a declared count is zero, because every transaction has at least one output and one input.
   * `AmountVerificationFailed` if the amounts do not balance.
   */
  finish(rest: Pick<TxSummary, "fee" | "feeTokenId" | "tombstoneBlock">): VerifiedTxSummary {
    this.#requireAllOutputs();
    if (this.#inputs < this.#inputCount) {
      throw summaryError("StillExpectingMoreInputs", "received fewer inputs than declared");
    }
    if (this.#outputCount === 0)
      throw summaryError("StillExpectingMoreOutputs", "the transaction has no outputs");
    if (this.#inputCount === 0)
      throw summaryError("StillExpectingMoreInputs", "the transaction has no inputs");
    const fee = { value: rest.fee, tokenId: rest.feeTokenId };
    this.#balances.requireBalanced(fee);
    const transcript = this.#transcript.clone();
    appendDigestible(transcript, "fee", d.u64, rest.fee);
    appendDigestible(transcript, "fee_token_id", d.u64, rest.feeTokenId);
    appendDigestible(transcript, "tombstone_block", d.u64, rest.tombstoneBlock);
    transcript.append("tx_summary", "agg-end");
    transcript.append("name", "TxSummary");
    return {
      report: {
        balances: this.#balances.sorted(),
        fee,
        tombstoneBlock: rest.tombstoneBlock,
      },
      signingDigest: transcript.challenge("digest32", 32),
    };
  }

  #verifyOutput(summary: TxOutSummary, data: TxOutSummaryUnblindingData): void {
    const output = this.#outputVerifier.verify(summary, data);
    if (output.kind !== "undisclosed") {
      const payee: TransactionEntity =
        output.kind === "own" ? OURSELF : { kind: "address", addressHash: shortAddressHash(output.address) };
      this.#balances.credit(payee, output.amount.tokenId, output.amount.value);
      return;
    }
    if (data.address !== undefined) {
      throw summaryError("MissingTxPrivateKey", "the transaction private key of an output is missing");
    }
    if (!summary.associatedToInputRules) {
      throw summaryError(
        "MissingDataRequiredToVerifyTxOutRecipient",
        "the recipient of an output is missing",
      );
    }
    requireCommitment(requireMaskedAmount(summary).commitment, data.unmaskedAmount);
    this.#balances.credit(SWAP, data.unmaskedAmount.tokenId, data.unmaskedAmount.value);
  }

  #requireAllOutputs(): void {
    if (this.#outputs < this.#outputCount) {
      throw summaryError("StillExpectingMoreOutputs", "received fewer outputs than declared");
    }
  }

  #openList(context: "outputs" | "inputs", length: number): void {
    this.#transcript.append(context, "seq");
    this.#transcript.appendU64("len", BigInt(length));
  }
}

/**
 * Verifies a complete summary and returns its report and signing digest.
 *
 * @param account The signing account, usually `accountKey.viewAccountKey()`. A bare view private key is accepted but
 * cannot prove ownership, so change is then reported as a payment to its address.
 * @throws TransactionError in area `txSummary`: `BlockVersion`, `ZipExact` if there is not exactly one unblinding
 * record per output and input, or any error from `TxSummaryVerifier`.
 */
export function verifyTxSummary(
  extendedMessageDigest: Uint8Array,
  summary: TxSummary,
  data: TxSummaryUnblindingData,
  account: SigningAccount | Scalar,
): VerifiedTxSummary {
  requireSameCount("outputs", summary.outputs.length, data.outputs.length);
  requireSameCount("inputs", summary.inputs.length, data.inputs.length);
  const { viewPrivateKey, spendPublicKey, subaddresses }: SigningAccount =
    "viewPrivateKey" in account ? account : { viewPrivateKey: account };
  const verifier = new TxSummaryVerifier({
    extendedMessageDigest,
    blockVersion: knownBlockVersion(data.blockVersion),
    outputCount: summary.outputs.length,
    inputCount: summary.inputs.length,
    viewPrivateKey,
    spendPublicKey,
    subaddresses,
  });
  for (const [index, output] of summary.outputs.entries()) verifier.addOutput(output, data.outputs[index]!);
  for (const [index, input] of summary.inputs.entries()) verifier.addInput(input, data.inputs[index]!);
  return verifier.finish(summary);
}

const OURSELF: TransactionEntity = { kind: "ourself" };
const SWAP: TransactionEntity = { kind: "swap" };

function knownBlockVersion(version: number): BlockVersion {
  try {
    return blockVersion(version);
  } catch (cause) {
    throw summaryError("BlockVersion", "the unblinding data has an unknown block version", cause);
  }
}
