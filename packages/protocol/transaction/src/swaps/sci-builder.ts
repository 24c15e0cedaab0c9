import type { PublicAddress } from "@mobilecoin-ts/account";
import { compareBytes } from "@mobilecoin-ts/crypto";
import { type RandomBytes, Scalar, systemRandom } from "@mobilecoin-ts/curve";
import { type BuiltOutput, makeOutput, type OutputWithSecrets } from "../builder/built-output.ts";
import {
  chooseOwnHintTarget,
  type FogHintTarget,
  type FogResolver,
  MAX_TOMBSTONE_BLOCK,
  resolveFogHint,
} from "../builder/fog-resolver.ts";
import { type InputCredentials, signableRing } from "../builder/input-credentials.ts";
import { TombstoneLimit } from "../builder/tombstone-limit.ts";
import { EmptyMemoBuilder } from "../memos/memo-builders/empty-memo-builder.ts";
import type { MemoBuilder, MemoContext, ReservedSubaddresses } from "../memos/memo-builders/memo-builder.ts";
import { rejectedAs } from "../rejection.ts";
import type { InputRules, RevealedTxOut } from "../tx/input-rules.ts";
import { LocalRingSigner, type RingSigner } from "../tx/ring-signer.ts";
import { type TxIn, txInSignedDigest } from "../tx/tx.ts";
import type { Amount } from "../tx-out/amount.ts";
import { type BlockVersion, firstVersionWith, MAX_BLOCK_VERSION, supports } from "../tx-out/block-version.ts";
import { MOB_TOKEN_ID } from "../tx-out/constants.ts";
import { amountSharedSecret } from "../tx-out/masked-amount.ts";
import { type SignedContingentInput, sciError } from "./signed-contingent-input.ts";

export interface SignedContingentInputBuilderOptions {
  readonly blockVersion: BlockVersion;
  /** The credentials of the input being offered. */
  readonly credentials: InputCredentials;
  /**
   * The memo builder. Defaults to writing unused memos. Its fee is set to 0 MOB, so destination memos work only for
   * change in MOB.
   */
  readonly memoBuilder?: MemoBuilder | undefined;
  /** The source of Fog keys. Required if the signer's account or any recipient of the offer uses Fog. */
  readonly fogResolver?: FogResolver | undefined;
  readonly random?: RandomBytes | undefined;
}

/**
 * Builds a swap offer: one input in exchange for a set of outputs (02 section 2.19). To withdraw the offer, spend the
 * offered output. State is not rolled back if a call fails in the memo builder.
 */
export class SignedContingentInputBuilder {
  readonly #blockVersion: BlockVersion;
  readonly #credentials: InputCredentials;
  readonly #memoBuilder: MemoBuilder;
  readonly #fogResolver: FogResolver | undefined;
  readonly #random: RandomBytes;
  readonly #tombstone = new TombstoneLimit();
  readonly #requiredOutputs: OutputWithSecrets[] = [];
  readonly #partialFillOutputs: RevealedTxOut[] = [];
  #partialFillChange: RevealedTxOut | undefined;
  #minPartialFillValue = 0n;

  /** Creates a builder. Throws `MissingProofs`, or `Memo` if the memo builder rejects the fee (area `sci`). */
  constructor(options: SignedContingentInputBuilderOptions) {
    const { ring, proofs } = options.credentials;
    if (ring.length !== proofs.length) {
      throw sciError(
        "MissingProofs",
        `expected ${ring.length} membership proofs (one per ring member), got ${proofs.length}`,
        {
          ringSize: ring.length,
          proofs: proofs.length,
        },
      );
    }
    this.#blockVersion = options.blockVersion;
    this.#credentials = options.credentials;
    this.#memoBuilder = options.memoBuilder ?? new EmptyMemoBuilder();
    this.#fogResolver = options.fogResolver;
    this.#random = options.random ?? systemRandom;
    rejectedAs("sci", "Memo", () => this.#memoBuilder.setFee({ value: 0n, tokenId: MOB_TOKEN_ID }));
  }

  /** The effective tombstone limit. It is 2^64-1, meaning no limit, until it is set or lowered by a Fog key. */
  get tombstoneBlock(): bigint {
    return this.#tombstone.value;
  }

  /** Requests a maximum tombstone block for the filling transaction and returns the effective value. */
  setTombstoneBlock(tombstoneBlock: bigint): bigint {
    return this.#tombstone.request(tombstoneBlock);
  }

  /**
   * Sets the minimum amount that a partial fill must take, in the token's smallest unit. It is not checked against the
   * offered change here.
   */
  setMinPartialFillValue(value: bigint): void {
    this.#minPartialFillValue = value;
  }

  /**
   * Adds a required output to `recipient` and returns it.
   *
   * @param own The signer's addresses, if `recipient` is one of its subaddresses. The output then gets the same Fog hint
   * as in `TransactionBuilder.addOwnOutput`.
   * @throws TransactionError in area `builder`: `FogPublicKey`, `NewTx`, `KeyError`.
   */
  addRequiredOutput(amount: Amount, recipient: PublicAddress, own?: ReservedSubaddresses): BuiltOutput {
    return this.#require(this.#outputTo(amount, recipient, own));
  }

  /**
   * Adds a required output to the signer's change subaddress and returns it. Throws the same errors as
   * `addRequiredOutput`.
   */
  addRequiredChangeOutput(amount: Amount, reserved: ReservedSubaddresses): BuiltOutput {
    return this.#require(this.#changeOutput(amount, reserved));
  }

  /**
   * Adds an output to `recipient` that a partial fill must pay in proportion to the amount filled, and returns it.
   *
   * @param own See `addRequiredOutput`.
   * @throws TransactionError `FeatureNotSupportedAtBlockVersion` (area `sci`), or any error from `addRequiredOutput`.
   */
  addPartialFillOutput(amount: Amount, recipient: PublicAddress, own?: ReservedSubaddresses): BuiltOutput {
    this.#requirePartialFills();
    const output = this.#outputTo(amount, recipient, own);
    this.#partialFillOutputs.push(reveal(output));
    return withoutSecrets(output);
  }

  /**
   * Enables partial fills by adding an output that returns the unfilled part of `amount` to the signer. Returns that
   * output.
   *
   * @throws TransactionError `FeatureNotSupportedAtBlockVersion` or `AlreadyHavePartialFillChange` (area `sci`), or any
   * error from `addRequiredOutput`.
   */
  addPartialFillChange(amount: Amount, reserved: ReservedSubaddresses): BuiltOutput {
    this.#requirePartialFills();
    if (this.#partialFillChange !== undefined) {
      throw sciError("AlreadyHavePartialFillChange", "the offer already has a partial fill change output");
    }
    const output = this.#changeOutput(amount, reserved);
    this.#partialFillChange = reveal(output);
    return withoutSecrets(output);
  }

  /**
   * Signs and returns the offer. If the credentials hold a subaddress index, `signer` must have the account's keys.
   *
   * @throws TransactionError `BlockVersionTooOld` or `BlockVersionTooNew` (area `sci`). In area `builder`:
   * `TxOutConversion` if a ring member has no masked amount, or `Signer` if the signer fails.
   */
  build(signer: RingSigner = new LocalRingSigner()): SignedContingentInput {
    const version = this.#blockVersion;
    if (!supports(version, "inputRules")) {
      throw sciError(
        "BlockVersionTooOld",
        `block version ${version} does not support signed contingent inputs`,
        {
          version,
          oldest: firstVersionWith("inputRules"),
        },
      );
    }
    if (version > MAX_BLOCK_VERSION) {
      throw sciError(
        "BlockVersionTooNew",
        `block version ${version} is not supported: the maximum is ${MAX_BLOCK_VERSION}`,
        {
          version,
          newest: MAX_BLOCK_VERSION,
        },
      );
    }
    const required = this.#requiredOutputs.toSorted((a, b) =>
      compareBytes(a.txOut.publicKey, b.txOut.publicKey),
    );
    const tombstone = this.#tombstone.value;
    const inputRules: InputRules = {
      requiredOutputs: required.map(({ txOut }) => txOut),
      maxTombstoneBlock: tombstone === MAX_TOMBSTONE_BLOCK ? 0n : tombstone,
      partialFillOutputs: this.#partialFillOutputs.toSorted((a, b) =>
        compareBytes(a.txOut.publicKey, b.txOut.publicKey),
      ),
      partialFillChange: this.#partialFillChange,
      minPartialFillValue: this.#minPartialFillValue,
    };
    const { ring, proofs, amount } = this.#credentials;
    // Proofs go stale as the ledger grows, so the counterparty adds current ones. The signature does not cover them.
    const txIn: TxIn = { ring, proofs: [], inputRules };
    const message = txInSignedDigest(txIn);
    if (message === undefined) throw new TypeError("expected a signing digest for an input with rules");
    const blinding = Scalar.random(this.#random);
    const mlsag = rejectedAs("builder", "Signer", () =>
      signer.sign(message, signableRing(this.#credentials), blinding, this.#random),
    );
    return {
      blockVersion: version,
      txIn,
      mlsag,
      pseudoOutputAmount: { value: amount.value, tokenId: amount.tokenId, blinding },
      requiredOutputAmounts: required.map(({ unblinding }) => unblinding.unmaskedAmount),
      txOutGlobalIndices: proofs.map((proof) => proof.index),
    };
  }

  #require(output: BuiltOutput & OutputWithSecrets): BuiltOutput {
    this.#requiredOutputs.push({ txOut: output.txOut, unblinding: output.unblinding });
    return withoutSecrets(output);
  }

  #outputTo(
    amount: Amount,
    recipient: PublicAddress,
    own?: ReservedSubaddresses,
  ): BuiltOutput & OutputWithSecrets {
    const hintTarget = own === undefined ? { address: recipient } : chooseOwnHintTarget(own, recipient);
    return this.#make(amount, recipient, hintTarget, (context) =>
      this.#memoBuilder.memoForOutput(amount, recipient, context),
    );
  }

  #changeOutput(amount: Amount, reserved: ReservedSubaddresses): BuiltOutput & OutputWithSecrets {
    const hintTarget = chooseOwnHintTarget(reserved, reserved.changeSubaddress);
    return this.#make(amount, reserved.changeSubaddress, hintTarget, (context) =>
      this.#memoBuilder.memoForChange(amount, reserved, context),
    );
  }

  #make(
    amount: Amount,
    recipient: PublicAddress,
    hintTarget: FogHintTarget,
    memo: (context: MemoContext) => Uint8Array,
  ): BuiltOutput & OutputWithSecrets {
    const { eFogHint, expiry } = resolveFogHint(hintTarget, this.#fogResolver, this.#random);
    const output = makeOutput({
      blockVersion: this.#blockVersion,
      amount,
      recipient,
      eFogHint,
      memo,
      random: this.#random,
    });
    this.#tombstone.impose(expiry);
    return output;
  }

  #requirePartialFills(): void {
    const version = this.#blockVersion;
    if (supports(version, "inputRules")) return;
    throw sciError(
      "FeatureNotSupportedAtBlockVersion",
      `block version ${version} does not support partial fills`,
      {
        version,
        feature: "partial fills",
      },
    );
  }
}

function reveal({ txOut, sharedSecret }: BuiltOutput): RevealedTxOut {
  return { txOut, amountSharedSecret: amountSharedSecret(sharedSecret) };
}

function withoutSecrets({ txOut, confirmationNumber, sharedSecret }: BuiltOutput): BuiltOutput {
  return { txOut, confirmationNumber, sharedSecret };
}
