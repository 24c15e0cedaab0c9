import { AttestedEndpoint, type AttestedMessage, type QuotingPlatform } from "@mobilecoin-ts/attestation";
import { ed25519PublicKey, equalBytes, releaseBytes } from "@mobilecoin-ts/crypto";
import { type RandomBytes, systemRandom } from "@mobilecoin-ts/curve";
import {
  clientSessionHandlers,
  evidenceHandlers,
  peerSessionHandlers,
  type SealedKey,
  type Sealing,
  sealedKey,
  type TaskPool,
} from "@mobilecoin-ts/enclave/trusted";
import { signBlock } from "@mobilecoin-ts/ledger";
import { feePriority, validateProven } from "@mobilecoin-ts/transaction";
import { findMinimumFee } from "@mobilecoin-ts/transaction/internal";
import type {
  EnclaveIdentity,
  EnclaveInit,
  FormBlockRequest,
  FormedBlock,
  MinimumFee,
  ProposedByPeer,
  Refusal,
  TxContext,
  TxsForPeer,
  TxToCheck,
  WellFormedBatch,
  WellFormedOutcome,
  WellFormedRequest,
  WellFormedTx,
  WellFormedTxContext,
} from "../enclave-api/index.ts";
import type { RecipientKeys } from "../enclave-outputs.ts";
import { ConsensusError } from "../error.ts";
import { commonRoot, draftBlock, tokenNotYetConfigured } from "../form-block.ts";
import { feeTask } from "./fee-task.ts";
import { type Intake, intakeTask } from "./intake.ts";
import { EnclaveRefusal, refusalOf } from "./refusal-of.ts";
import { runBesideValidation } from "./task.ts";
import { type TrustedConfig, trustConfig } from "./trusted-config.ts";
import { splitTxList, txListCodec } from "./tx-decoding.ts";
import { type ProposedTx, type ProvenTxBytes, proposedTxCodec, provenTxCodec, TxPark } from "./tx-park.ts";
import { validateIn } from "./validation.ts";

/** The number of client sessions that a node stores, as in the reference (05 section 2.7). */
const MAX_CLIENT_SESSIONS = 10_000;

export interface ConsensusProgramOptions {
  readonly platform: QuotingPlatform;
  readonly sealing: Sealing;
  /** The workers, which must serve `WORKER_TASKS`. Without them, everything runs in the calling thread. */
  readonly pool?: TaskPool;
  readonly random?: RandomBytes;
}

/** The state that `init` creates. */
interface Started {
  readonly config: TrustedConfig;
  readonly endpoint: AttestedEndpoint;
  readonly blockSigningSeed: Uint8Array;
  readonly identity: EnclaveIdentity;
}

/**
 * The program that runs inside a consensus node's enclave (04 section 2.14). Each public method handles one call from
 * the host.
 */
export class ConsensusProgram {
  readonly #options: ConsensusProgramOptions;
  readonly #random: RandomBytes;
  /** The proposed transactions, which have not been validated yet. */
  readonly #proposed: TxPark<ProposedTx>;
  /**
   * The well-formed transactions. Their encryption key is used for nothing else, so a transaction that decrypts with
   * this key does not need to be verified again.
   */
  readonly #wellFormed: TxPark<ProvenTxBytes>;
  #started: Started | undefined;

  /** The handlers for attestation evidence and session calls. */
  readonly sessions = {
    ...evidenceHandlers(() => this.#required.endpoint),
    ...clientSessionHandlers(() => this.#required.endpoint),
    ...peerSessionHandlers(
      () => this.#required.endpoint,
      (responderId) => responderId + this.#required.config.peerIdSuffix,
    ),
  };

  constructor(options: ConsensusProgramOptions) {
    this.#options = options;
    this.#random = options.random ?? systemRandom;
    this.#proposed = new TxPark(proposedTxCodec, this.#random);
    this.#wellFormed = new TxPark(provenTxCodec, this.#random);
  }

  /**
   * Configures the enclave for its network and returns its identity. It can be called only once, so that the host
   * cannot reuse sessions or keys under different rules.
   *
   * @throws ConsensusError `AlreadyInitialized`, `IntelSealing`, and any error from `trustConfig`
   */
  init(init: EnclaveInit): EnclaveIdentity {
    if (this.#started !== undefined) {
      throw new ConsensusError(
        "AlreadyInitialized",
        "the enclave is already initialized; start a new enclave to use a different configuration",
      );
    }
    const config = trustConfig(init);
    const { key: seed, sealed } = this.#blockSigningKey(init.sealedBlockSigningKey);
    const blockSigningKey = ed25519PublicKey(seed);
    const peerResponderIdWithDigest = init.peerResponderId + config.peerIdSuffix;
    const endpoint = new AttestedEndpoint({
      platform: this.#options.platform,
      customIdentity: blockSigningKey,
      clientResponderId: init.clientResponderId,
      peerResponderId: peerResponderIdWithDigest,
      maxClientSessions: MAX_CLIENT_SESSIONS,
      random: this.#random,
    });
    const identity = {
      sealedBlockSigningKey: sealed,
      blockSigningKey,
      identityKey: endpoint.identityKey,
      peerResponderIdWithDigest,
    };
    this.#started = { config, endpoint, blockSigningSeed: seed, identity };
    return identity;
  }

  #blockSigningKey(sealed: Uint8Array | undefined): SealedKey {
    try {
      return sealedKey(this.#options.sealing, sealed, () => this.#random(32));
    } catch (cause) {
      throw new ConsensusError(
        "IntelSealing",
        "cannot unseal the block signing key: it was sealed by another enclave version or on another machine; remove the file to generate a new key",
        cause,
      );
    }
  }

  get #required(): Started {
    if (this.#started === undefined) {
      throw new ConsensusError("NotInitialized", "the enclave is not initialized; call init first");
    }
    return this.#started;
  }

  identity(): Uint8Array {
    return this.#required.identity.identityKey;
  }

  signer(): Uint8Array {
    return this.#required.identity.blockSigningKey;
  }

  feeRecipient(): RecipientKeys {
    return this.#required.config.rules.feeRecipient;
  }

  mintingTrustRoot(): Uint8Array {
    return this.#required.config.mintingTrustRoot;
  }

  minimumFee({ tokenId }: { readonly tokenId: bigint }): MinimumFee {
    return { fee: this.#required.config.fees.get(tokenId) };
  }

  /**
   * Decrypts a transaction that a client proposed and returns its context.
   *
   * @throws ConsensusError `Serialization`, `FeeMapDigestMismatch`; AttestationError
   */
  async clientTxPropose(message: AttestedMessage): Promise<TxContext> {
    const { endpoint, config } = this.#required;
    const plaintext = endpoint.clientDecrypt(message);
    const [proposed] = await this.#takeIn([plaintext]);
    requireFeeMap(proposed!.feeMapDigest, config);
    const context = this.#propose(proposed!);
    releaseBytes(plaintext);
    return context;
  }

  /**
   * Decrypts the transactions that a peer sent and returns their contexts.
   *
   * @throws ConsensusError `Serialization`; AttestationError
   */
  async peerTxPropose(message: AttestedMessage): Promise<ProposedByPeer> {
    const plaintext = this.#required.endpoint.peerDecrypt(message);
    const contexts = (await this.#takeIn(splitTxList(plaintext))).map((tx) => this.#propose(tx));
    releaseBytes(plaintext);
    return { aad: message.aad, contexts };
  }

  /**
   * Encrypts transactions for a peer's session.
   *
   * @throws ConsensusError `CacheCipher`; AttestationError `NotFound`
   */
  txsForPeer({ encryptedTxs, aad, channelId }: TxsForPeer): AttestedMessage {
    const txs = encryptedTxs.map((blob) => this.#wellFormed.open(blob).bytes);
    const plaintext = txListCodec.encode(txs);
    const message = this.#required.endpoint.peerEncrypt(channelId, aad, plaintext);
    for (const bytes of [plaintext, ...txs]) releaseBytes(bytes);
    return message;
  }

  async #takeIn(txs: readonly Uint8Array[]): Promise<(ProposedTx & Intake)[]> {
    const intakes = await runBesideValidation(this.#options.pool, intakeTask, txs);
    return intakes.map((intake, i) => ({ ...intake, bytes: intake.replacement ?? txs[i]! }));
  }

  #propose(proposed: ProposedTx): TxContext {
    const { txHash, highestIndices, keyImages, outputPublicKeys } = proposed.fields;
    const locallyEncryptedTx = this.#proposed.park(proposed);
    return { txHash, highestIndices, keyImages, outputPublicKeys, locallyEncryptedTx };
  }

  /**
   * Checks that a single proposed transaction is well-formed.
   *
   * @throws EnclaveRefusal
   */
  async txIsWellFormed({ blockIndex, ...tx }: WellFormedRequest): Promise<WellFormedTx> {
    const [outcome] = await this.txsAreWellFormed({ blockIndex, txs: [tx] });
    if (outcome?.kind !== "wellFormed") throw new EnclaveRefusal(outcome?.refusal ?? refusalOf(undefined));
    return outcome;
  }

  /**
   * Checks whether proposed transactions are well-formed, and returns a separate result for each (04 section 2.14.3).
   */
  async txsAreWellFormed({ blockIndex, txs }: WellFormedBatch): Promise<WellFormedOutcome[]> {
    const version = this.#required.config.rules.blockVersion;
    const candidates = txs.map((tx) => candidateOrRejection(() => this.#candidate(tx)));
    const opened = candidates.filter((candidate) => "bytes" in candidate);
    const verdicts = await validateIn(this.#options.pool, {
      blockIndex,
      version,
      minimumFees: opened.map(({ minimumFee }) => minimumFee),
      txs: opened.map(({ bytes, proofs }) => ({ encryptedTx: bytes, proofs })),
    });
    const verdictByCandidate = new Map(opened.map((candidate, i) => [candidate, verdicts[i]]));
    return candidates.map((candidate): WellFormedOutcome => {
      if (!("bytes" in candidate)) return { kind: "refused", refusal: candidate };
      const { summary, refusal } = verdictByCandidate.get(candidate) ?? {};
      if (summary === undefined) return { kind: "refused", refusal: refusal ?? refusalOf(undefined) };
      const wellFormedEncryptedTx = this.#wellFormed.park({ bytes: candidate.bytes, summary });
      releaseBytes(candidate.bytes);
      return { kind: "wellFormed", wellFormedEncryptedTx, context: candidate.context };
    });
  }

  /** Performs steps 1 and 2 of 04 section 2.14.3. */
  #candidate({ locallyEncryptedTx, proofs }: TxToCheck): Candidate {
    commonRoot(proofs);
    const { fees } = this.#required.config;
    const { bytes, fields } = this.#proposed.open(locallyEncryptedTx);
    const minimumFee = findMinimumFee(fees, fields.feeTokenId);
    if (minimumFee === undefined) throw tokenNotYetConfigured();
    if (fields.outputTokenIds.some((tokenId) => findMinimumFee(fees, tokenId) === undefined))
      throw tokenNotYetConfigured();
    const { txHash, highestIndices, keyImages, outputPublicKeys, tombstoneBlock } = fields;
    const priority = feePriority(fields.fee, minimumFee);
    const context = { txHash, highestIndices, keyImages, outputPublicKeys, priority, tombstoneBlock };
    return { bytes, proofs, minimumFee, context };
  }

  /**
   * Forms and signs a block (04 section 2.14.4).
   *
   * @throws ConsensusError `CacheCipher`, and any error from `formBlock`
   */
  async formBlock({
    parent,
    transactions,
    mintConfigTxs,
    mintTxs,
    rootElement,
  }: FormBlockRequest): Promise<FormedBlock> {
    const { config, blockSigningSeed } = this.#required;
    const proven = transactions.map(({ wellFormedEncryptedTx, proofs }) => {
      const { bytes, summary } = this.#wellFormed.open(wellFormedEncryptedTx);
      return { ...summary, bytes, rootProofs: proofs };
    });
    const inputs = { transactions: proven, mintConfigTxs, mintTxs };
    const draft = draftBlock(parent, inputs, rootElement, config.rules, (candidates) => {
      for (const { prefix, context, provenRoots } of candidates) validateProven(prefix, context, provenRoots);
    });
    const job = { ...draft.fees, transactions: proven.map(({ bytes }) => bytes) };
    const { block, contents } = draft.finish(await runBesideValidation(this.#options.pool, feeTask, job));
    for (const bytes of job.transactions) releaseBytes(bytes);
    return { block, contents, signature: signBlock(block, blockSigningSeed, 0n) };
  }
}

/** A transaction to validate, with the context to reveal to the host if it is valid. */
interface Candidate extends Pick<TxToCheck, "proofs"> {
  readonly bytes: Uint8Array;
  readonly minimumFee: bigint;
  readonly context: WellFormedTxContext;
}

function candidateOrRejection(attempt: () => Candidate): Candidate | Refusal {
  try {
    return attempt();
  } catch (error) {
    return refusalOf(error);
  }
}

function requireFeeMap(feeMapDigest: Uint8Array, config: TrustedConfig): void {
  if (feeMapDigest.length === 0 || equalBytes(feeMapDigest, config.feeMapDigest)) return;
  throw new ConsensusError(
    "FeeMapDigestMismatch",
    "the transaction was built with minimum fees that differ from this network's; fetch the current fees and rebuild it",
  );
}
