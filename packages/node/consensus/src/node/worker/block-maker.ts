import { EnclaveError } from "@mobilecoin-ts/enclave";
import type { Block, BlockMetadata } from "@mobilecoin-ts/ledger";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { SteadyClock } from "@mobilecoin-ts/runtime";
import { compareSequences } from "@mobilecoin-ts/scp";
import type { FormedBlock } from "../../enclave-api/form-block-request.ts";
import { type ConsensusValue, compareConsensusValues } from "../../messages/index.ts";
import type { ConsensusEnclave } from "../consensus-enclave.ts";
import { NodeError } from "../error.ts";
import type { MintManager } from "../mint-manager.ts";
import type { CurrentEvidence, Evidence } from "../start/current-evidence.ts";
import type { TxManager } from "../tx-manager.ts";

/** The maximum number of blocks that are formed early per slot, which limits the waste if ballots keep changing. */
const MAX_EARLY_BLOCKS = 2;

/** A signed block that has not been externalized, with the evidence of the enclave that signed it. */
export interface CandidateBlock extends FormedBlock {
  readonly evidence: Evidence;
}

/** A block that is formed before it is needed. */
interface EarlyBlock {
  /** The number of blocks in the ledger, which identifies the parent because the ledger is append-only. */
  readonly blockCount: bigint;
  readonly values: readonly ConsensusValue[];
  /** The number of early blocks for this parent, including this one. */
  readonly attempts: number;
  /** Resolves to undefined if the block could not be formed. */
  readonly formed: Promise<CandidateBlock | undefined>;
}

export interface BlockMakerOptions {
  readonly store: LedgerStore;
  readonly enclave: Pick<ConsensusEnclave, "formBlock">;
  readonly txManager: Pick<TxManager, "missing" | "provenTxs" | "settle">;
  readonly mintManager: Pick<MintManager, "configured">;
  readonly evidence: Pick<CurrentEvidence, "get">;
  /** Returns this node's signed metadata for a block. */
  readonly metadataOf: (block: Block, evidence: Evidence) => BlockMetadata;
  readonly clock: SteadyClock;
}

/**
 * Turns values into blocks, which the enclave forms and signs, and appends them to the ledger (04 section 2.11, "Complete
 * slot"). A block depends only on its values and the ledger, so it can be formed before it is externalized. Its metadata,
 * which proves that it was, is signed only when it is appended.
 */
export class BlockMaker {
  readonly #options: BlockMakerOptions;
  #early: EarlyBlock | undefined;
  #isFormingEarly = false;

  constructor(options: BlockMakerOptions) {
    this.#options = options;
  }

  /**
   * Starts forming a block from values that are likely to be needed next. Does nothing while another early block
   * is being formed. It never throws.
   */
  formEarly(values: readonly ConsensusValue[]): void {
    const blockCount = this.#options.store.blockCount();
    if (this.#isFormingEarly || this.#findEarly(blockCount, values) !== undefined) return;
    const attempts = this.#early?.blockCount === blockCount ? this.#early.attempts + 1 : 1;
    if (attempts > MAX_EARLY_BLOCKS) return;
    this.#isFormingEarly = true;
    const formed = this.#form(blockCount, values)
      // The error is safe to ignore: if the block is needed, `form` forms the block again.
      .catch(() => undefined)
      .finally(() => {
        this.#isFormingEarly = false;
      });
    this.#early = { blockCount, values, attempts, formed };
  }

  /**
   * Returns a slot's block for values in ballot order. Returns undefined if only other nodes can form it, because this node
   * lacks its transactions or they exceed what the enclave accepts, or if the ledger has moved past the slot.
   *
   * @throws NodeError `Ledger`, and any error from the enclave. The node must stop if this throws.
   */
  async form(slotIndex: bigint, values: readonly ConsensusValue[]): Promise<CandidateBlock | undefined> {
    const form = () => this.#form(slotIndex, values);
    // A worker thread that exits is replaced, so a second attempt can succeed. It reports any lasting error.
    return (await this.#findEarly(slotIndex, values)?.formed) ?? form().catch(form);
  }

  /** Appends an externalized block. Errors from the ledger propagate, and the node must then stop. */
  append({ block, contents, signature, evidence }: CandidateBlock): void {
    const { store, txManager, metadataOf } = this.#options;
    this.#early = undefined;
    store.appendBlock({ block, contents, signature, metadata: metadataOf(block, evidence) });
    txManager.settle(contents);
  }

  #findEarly(blockCount: bigint, values: readonly ConsensusValue[]): EarlyBlock | undefined {
    const early = this.#early;
    if (early?.blockCount !== blockCount) return undefined;
    return compareSequences(early.values, values, compareConsensusValues) === 0 ? early : undefined;
  }

  async #form(slotIndex: bigint, values: readonly ConsensusValue[]): Promise<CandidateBlock | undefined> {
    const { store, enclave, txManager, mintManager, evidence, clock } = this.#options;
    const txHashes = values.flatMap((value) => (value.kind === "txHash" ? [value.hash] : []));
    if (slotIndex !== store.blockCount() || txManager.missing(txHashes).length > 0) return undefined;
    const forming = enclave.formBlock({
      parent: store.latestBlock(),
      transactions: txManager.provenTxs(txHashes),
      mintConfigTxs: values.flatMap((value) => (value.kind === "mintConfigTx" ? [value.tx] : [])),
      mintTxs: values.flatMap((value) => {
        if (value.kind !== "mintTx") return [];
        const configured = mintManager.configured(value.tx);
        if (configured === undefined)
          throw new NodeError("Ledger", "an externalized mint has no active configuration");
        return [configured];
      }),
      rootElement: store.rootElement(),
    });
    const formed = await forming.catch((error: unknown) => {
      if (error instanceof EnclaveError && error.code === "TooLarge") return undefined;
      throw error;
    });
    if (formed === undefined) return undefined;
    // The enclave has no clock, so the host adds the timestamp, which the signature does not cover.
    const signedAt = BigInt(Math.floor(clock.timestamp() / 1000));
    return { ...formed, signature: { ...formed.signature, signedAt }, evidence: await evidence.get() };
  }
}
