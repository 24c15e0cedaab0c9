import type { PublicAddress } from "@mobilecoin-ts/account";
import { compareBytes } from "@mobilecoin-ts/crypto";
import { type RandomBytes, type Scalar, systemRandom } from "@mobilecoin-ts/curve";
import { TransactionError } from "../error.ts";
import { EmptyMemoBuilder } from "../memos/memo-builders/empty-memo-builder.ts";
import type { MemoBuilder, ReservedSubaddresses } from "../memos/memo-builders/memo-builder.ts";
import { rejectedAs } from "../rejection.ts";
import { fillPartially, fillWhole, type SciContribution } from "../swaps/sci-fill.ts";
import { presignedRing, type SignedContingentInput } from "../swaps/signed-contingent-input.ts";
import { type FeeMap, feeMapDigest } from "../tx/fee-map.ts";
import type { InputRing } from "../tx/input-ring.ts";
import type { RingSigner } from "../tx/ring-signer.ts";
import type { Tx, TxIn } from "../tx/tx.ts";
import type { Amount } from "../tx-out/amount.ts";
import { type BlockVersion, MAX_BLOCK_VERSION, supports } from "../tx-out/block-version.ts";
import { txOutEquals } from "../tx-out/tx-out.ts";
import { type BuiltOutput, makeOutput, type OutputWithSecrets, requireFeeToken } from "./built-output.ts";
import { chooseOwnHintTarget, type FogHintTarget, type FogResolver, resolveFogHint } from "./fog-resolver.ts";
import { type InputCredentials, signableRing } from "./input-credentials.ts";
import { TombstoneLimit } from "./tombstone-limit.ts";
import type { TxBlueprint, TxBlueprintOutput } from "./tx-blueprint.ts";
import { signUnsignedTx, type UnsignedTx } from "./unsigned-tx.ts";

export interface TransactionBuilderOptions {
  readonly blockVersion: BlockVersion;
  /** The fee. Its value can be changed until the change output is added, but its token is fixed. */
  readonly fee: Amount;
  /** The memo builder. Defaults to writing unused memos. Do not reuse a memo builder across transactions. */
  readonly memoBuilder?: MemoBuilder | undefined;
  /** The source of Fog keys. Required if a recipient or the sender's own account uses Fog. */
  readonly fogResolver?: FogResolver | undefined;
  /** The network's minimum fees. If set, the transaction includes their digest, which a node compares with its own. */
  readonly feeMap?: FeeMap | undefined;
  readonly random?: RandomBytes | undefined;
}

export interface AddOutputOptions {
  /** The transaction private key for the output. Defaults to a random key. Never reuse a key. */
  readonly txPrivateKey?: Scalar | undefined;
  /**
   * The address used for the Fog hint. Defaults to the recipient. To pay one of the sender's own subaddresses, use
   * `addOwnOutput` instead, which chooses a hint that is safe for the Android SDK.
   */
  readonly fogHintAddress?: PublicAddress | undefined;
}

interface AddChangeOptions extends AddOutputOptions {
  /** The subaddress that will own the output, if the caller replaces its target key before signing. */
  readonly finalOwner?: PublicAddress | undefined;
}

type BuilderInput =
  | { readonly kind: "own"; readonly credentials: InputCredentials }
  | { readonly kind: "presigned"; readonly sci: SignedContingentInput };

interface BuilderOutput extends OutputWithSecrets {
  /** The sender's reserved subaddresses, if this is a change output. */
  readonly changeDestination?: ReservedSubaddresses | undefined;
}

/**
 * Builds a transaction for any block version (02 section 2.18). Add the inputs and outputs, add the change output last,
 * then call `build`.
 *
 * The builder does not select inputs or mixins, compute change, or enforce the validation limits on counts and the
 * minimum fee. Unbalanced amounts cause an error at signing. State is not rolled back if a call fails in the memo
 * builder.
 */
export class TransactionBuilder {
  readonly #blockVersion: BlockVersion;
  readonly #memoBuilder: MemoBuilder;
  readonly #fogResolver: FogResolver | undefined;
  readonly #feeMap: FeeMap | undefined;
  readonly #random: RandomBytes;
  readonly #tombstone = new TombstoneLimit();
  readonly #inputs: BuilderInput[] = [];
  readonly #outputs: BuilderOutput[] = [];
  #fee: Amount;

  /** Creates a builder. Throws TransactionError `Memo` (area `builder`) if the memo builder rejects the fee. */
  constructor(options: TransactionBuilderOptions) {
    this.#blockVersion = options.blockVersion;
    this.#memoBuilder = options.memoBuilder ?? new EmptyMemoBuilder();
    this.#fogResolver = options.fogResolver;
    this.#feeMap = options.feeMap;
    this.#random = options.random ?? systemRandom;
    this.#fee = options.fee;
    rejectedAs("builder", "Memo", () => this.#memoBuilder.setFee(options.fee));
  }

  get fee(): Amount {
    return this.#fee;
  }

  /** The effective tombstone block. It is 2^64-1 until it is set or limited. */
  get tombstoneBlock(): bigint {
    return this.#tombstone.value;
  }

  /**
   * Sets the value of the fee. Throws `Memo` if the memo builder rejects it, for example because a memo already records
   * the old fee.
   */
  setFee(value: bigint): void {
    const fee = { value, tokenId: this.#fee.tokenId };
    rejectedAs("builder", "Memo", () => this.#memoBuilder.setFee(fee));
    this.#fee = fee;
  }

  /**
   * Requests a tombstone block and returns the effective value, which is lower if a Fog key or an input's rules limit
   * it.
   */
  setTombstoneBlock(tombstoneBlock: bigint): bigint {
    return this.#tombstone.request(tombstoneBlock);
  }

  /** Adds an input that spends one of the sender's outputs. */
  addInput(credentials: InputCredentials): void {
    this.#inputs.push({ kind: "own", credentials });
  }

  /**
   * Fills a signed contingent input completely and adds its required outputs. Before calling this method, validate the
   * input with `validateSignedContingentInput` and attach current membership proofs with `withMembershipProofs`.
   *
   * @throws TransactionError in area `sci`: `PartialFillInputNotAllowedHere`, `BlockVersionMismatch`, `MissingProofs`,
   * `MissingRules`, `WrongNumberOfRequiredOutputAmounts`.
   */
  addPresignedInput(sci: SignedContingentInput): void {
    this.#contribute(fillWhole(sci, this.#blockVersion));
  }

  /**
   * Partially fills a signed contingent input and sends `change` back to the input's signer. Validate the input first.
   *
   * @returns The amount paid to each partial fill output, in the order of the input rules.
   * @throws TransactionError in area `sci`: `FeatureNotSupportedAtBlockVersion`, `MissingProofs`, `MissingRules`,
   * `MissingPartialFillChange`, `RevealedTxOut`, `ZeroPartialFillChange`, `MinPartialFillValueExceedsPartialChange`,
   * `TokenIdMismatch` or `ChangeLimitExceeded`. After these checks, it throws the same errors as `addPresignedInput`.
   */
  addPresignedPartialFillInput(sci: SignedContingentInput, change: Amount): readonly Amount[] {
    const fill = fillPartially(sci, change, this.#blockVersion);
    this.#contribute(fill);
    return fill.fractionalAmounts;
  }

  /** Adds a signed contingent input without checking it and without adding the outputs that its rules require. */
  addPresignedInputRaw(sci: SignedContingentInput): void {
    this.#inputs.push({ kind: "presigned", sci });
  }

  /**
   * Adds an output that pays `recipient`, and returns it.
   *
   * @throws TransactionError in area `builder`:
   * - `FogPublicKey` if the recipient's Fog key cannot be resolved.
   * - `MixedTransactionsNotAllowed` if the token differs from the fee token before block version 3.
   * - `NewTx` if the memo builder rejects the output, or the token id is nonzero before block version 2.
   * - `KeyError` if a key in the recipient's address is invalid.
   */
  addOutput(amount: Amount, recipient: PublicAddress, options: AddOutputOptions = {}): BuiltOutput {
    return this.#addOutput(amount, recipient, { address: options.fogHintAddress ?? recipient }, options);
  }

  /**
   * Adds an output to one of the sender's subaddresses and returns it. Fog delivers it even if the sender does not query
   * that subaddress. Throws the same errors as `addOutput`.
   */
  addOwnOutput(
    amount: Amount,
    recipient: PublicAddress,
    reserved: ReservedSubaddresses,
    options: AddOutputOptions = {},
  ): BuiltOutput {
    return this.#addOutput(amount, recipient, chooseOwnHintTarget(reserved, recipient), options);
  }

  /**
   * Adds the change output and returns it. Call this after adding all other outputs. Throws the same errors as
   * `addOutput`.
   */
  addChangeOutput(
    amount: Amount,
    reserved: ReservedSubaddresses,
    options: AddChangeOptions = {},
  ): BuiltOutput {
    const hintTarget = chooseOwnHintTarget(reserved, options.finalOwner ?? reserved.changeSubaddress);
    // A blueprint stores the finished hint, and its format has no field for this address.
    const { standardChangeSubaddress: _, ...destination } = reserved;
    return this.#addOutput(amount, reserved.changeSubaddress, hintTarget, options, destination);
  }

  /**
   * Returns the unsigned transaction, for use with an external signer.
   *
   * @throws TransactionError in area `builder`: `BlockVersionTooNew`, `FeatureNotSupportedAtBlockVersion`, `NoInputs`,
   * `InvalidRingSize`, `MixedTransactionsNotAllowed`, `SignedInputRulesNotAllowed`, `MissingMembershipProofs`, or
   * `TxOutConversion` if a ring member has no masked amount.
   */
  buildUnsigned(): UnsignedTx {
    this.#check();
    const inputs = this.#inputs
      .map((input) => ({ input, txIn: txInOf(input) }))
      .sort((a, b) => compareBytes(firstPublicKey(a.txIn), firstPublicKey(b.txIn)));
    const outputs = this.#outputs.toSorted((a, b) => compareBytes(a.txOut.publicKey, b.txOut.publicKey));
    return {
      txPrefix: {
        inputs: inputs.map(({ txIn }) => txIn),
        outputs: outputs.map(({ txOut }) => txOut),
        fee: this.#fee.value,
        feeTokenId: this.#fee.tokenId,
        tombstoneBlock: this.#tombstone.value,
      },
      rings: inputs.map(({ input }) => ringOf(input)),
      txOutUnblindingData: outputs.map(({ unblinding }) => unblinding),
      blockVersion: this.#blockVersion,
    };
  }

  /**
   * Returns the transaction without its memos, for a signer that writes them with `unsignedTxFromBlueprint`. The memos
   * change each output's hash, but not its public key or confirmation number. Throws the same errors as `buildUnsigned`.
   */
  buildBlueprint(): TxBlueprint {
    const { txPrefix, rings, blockVersion } = this.buildUnsigned();
    const { inputs, tombstoneBlock } = txPrefix;
    return {
      inputs,
      rings,
      outputs: this.#outputs.map(blueprintOutputOf),
      fee: this.#fee,
      tombstoneBlock,
      blockVersion,
    };
  }

  /**
   * Builds, signs and returns the transaction. If an input's credentials hold a subaddress index instead of a one-time
   * key, `signer` must have the account's keys.
   *
   * @throws TransactionError with any of the codes of `buildUnsigned` and `signUnsignedTx`.
   */
  build(signer?: RingSigner): Tx {
    const tx = signUnsignedTx(this.buildUnsigned(), { signer, random: this.#random });
    return this.#feeMap === undefined ? tx : { ...tx, feeMapDigest: feeMapDigest(this.#feeMap) };
  }

  #addOutput(
    amount: Amount,
    recipient: PublicAddress,
    hintTarget: FogHintTarget,
    options: AddOutputOptions,
    changeDestination?: ReservedSubaddresses,
  ): BuiltOutput {
    const { eFogHint, expiry } = resolveFogHint(hintTarget, this.#fogResolver, this.#random);
    requireFeeToken(amount.tokenId, this.#fee, this.#blockVersion);
    const { txOut, unblinding, confirmationNumber, sharedSecret } = makeOutput({
      blockVersion: this.#blockVersion,
      amount,
      recipient,
      eFogHint,
      memo: (context) =>
        changeDestination === undefined
          ? this.#memoBuilder.memoForOutput(amount, recipient, context)
          : this.#memoBuilder.memoForChange(amount, changeDestination, context),
      txPrivateKey: options.txPrivateKey,
      random: this.#random,
    });
    this.#tombstone.impose(expiry);
    this.#outputs.push({ txOut, unblinding, changeDestination });
    return { txOut, confirmationNumber, sharedSecret };
  }

  #contribute({ sci, outputs, tombstoneLimit }: SciContribution): void {
    for (const output of outputs) {
      // If two inputs require an identical output, a single copy satisfies both.
      const present = this.#outputs.some(({ txOut }) => txOutEquals(txOut, output.txOut));
      if (output.kind === "fractional" || !present) this.#outputs.push(output);
    }
    if (tombstoneLimit !== undefined) this.#tombstone.impose(tombstoneLimit);
    this.#inputs.push({ kind: "presigned", sci });
  }

  #check(): void {
    const version = this.#blockVersion;
    if (version > MAX_BLOCK_VERSION) {
      throw builderError(
        "BlockVersionTooNew",
        `block version ${version} is not supported: the maximum is ${MAX_BLOCK_VERSION}`,
        {
          version,
          newest: MAX_BLOCK_VERSION,
        },
      );
    }
    if (!supports(version, "maskedTokenId") && this.#fee.tokenId !== 0n) {
      throw builderError(
        "FeatureNotSupportedAtBlockVersion",
        `block version ${version} does not support nonzero token ids`,
        {
          version,
          feature: "nonzero token id",
        },
      );
    }
    const [first] = this.#inputs;
    if (first === undefined) throw builderError("NoInputs", "the transaction has no inputs");
    const ringSize = membersOf(first).ring.length;
    for (const input of this.#inputs) {
      const found = membersOf(input).ring.length;
      if (found !== ringSize || found === 0) {
        throw builderError("InvalidRingSize", "all rings must be non-empty and have the same size", {
          ringSize,
          found,
        });
      }
    }
    for (const input of this.#inputs) {
      requireFeeToken(tokenIdOf(input), this.#fee, version);
      if (input.kind === "presigned" && !supports(version, "inputRules")) {
        throw builderError(
          "SignedInputRulesNotAllowed",
          `block version ${version} does not support signed input rules`,
          {
            version,
          },
        );
      }
      const { ring, proofs } = membersOf(input);
      if (ring.length !== proofs.length) {
        throw builderError(
          "MissingMembershipProofs",
          `expected ${ring.length} membership proofs (one per ring member), got ${proofs.length}`,
          {
            ringSize: ring.length,
            proofs: proofs.length,
          },
        );
      }
    }
  }
}

function membersOf(input: BuilderInput): Pick<TxIn, "ring" | "proofs"> {
  return input.kind === "own" ? input.credentials : input.sci.txIn;
}

function tokenIdOf(input: BuilderInput): bigint {
  return input.kind === "own" ? input.credentials.amount.tokenId : input.sci.pseudoOutputAmount.tokenId;
}

function txInOf(input: BuilderInput): TxIn {
  if (input.kind === "presigned") return input.sci.txIn;
  const { ring, proofs } = input.credentials;
  return { ring, proofs, inputRules: undefined };
}

function ringOf(input: BuilderInput): InputRing {
  return input.kind === "own"
    ? { kind: "signable", ring: signableRing(input.credentials) }
    : { kind: "presigned", ring: presignedRing(input.sci) };
}

function blueprintOutputOf({ txOut, unblinding, changeDestination }: BuilderOutput): TxBlueprintOutput {
  const { unmaskedAmount, address, txPrivateKey } = unblinding;
  if (address === undefined || txPrivateKey === undefined) {
    return { case: "sci", value: { output: txOut, unmaskedAmount } };
  }
  const amount = { value: unmaskedAmount.value, tokenId: unmaskedAmount.tokenId };
  const planned = { amount, eFogHint: txOut.eFogHint, txPrivateKey };
  return changeDestination === undefined
    ? { case: "recipient", value: { recipient: address, ...planned } }
    : { case: "change", value: { changeDestination, ...planned } };
}

function firstPublicKey(txIn: TxIn): Uint8Array {
  // Empty rings have already been rejected.
  return txIn.ring[0]!.publicKey;
}

function builderError(
  code:
    | "BlockVersionTooNew"
    | "FeatureNotSupportedAtBlockVersion"
    | "NoInputs"
    | "InvalidRingSize"
    | "SignedInputRulesNotAllowed"
    | "MissingMembershipProofs",
  message: string,
  data: Readonly<Record<string, number | string>> = {},
): TransactionError<"builder"> {
  return new TransactionError("builder", code, message, { data });
}
