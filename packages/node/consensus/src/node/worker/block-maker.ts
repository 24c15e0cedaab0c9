import { EnclaveError } from "@mobilecoin-ts/enclave";
import type { Block, BlockMetadata } from "@mobilecoin-ts/ledger";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { SteadyClock } from "@mobilecoin-ts/runtime";
import { compareSequences } from "@mobilecoin-ts/scp";
import { type ConsensusValue, compareConsensusValues } from "../../messages/index.ts";
import type { ConsensusEnclave } from "../consensus-enclave.ts";
import { NodeError } from "../error.ts";
import type { MintManager } from "../mint-manager.ts";
import type { TxManager } from "../tx-manager.ts";

/** The maximum number of blocks that are formed early per slot, which limits the waste if ballots keep changing. */
const MAX_EARLY_BLOCKS = 2;

type FormedBlock = Awaited<ReturnType<ConsensusEnclave["formBlock"]>>;

/** A block that is formed before its values are externalized. */
interface EarlyBlock {
  /** The number of blocks in the ledger, which identifies the parent because the ledger is append-only. */
  readonly blockCount: bigint;
  readonly values: readonly ConsensusValue[];
  /** The number of early blocks for this parent, including this one. */
  readonly attempts: number;
  /** Resolves to undefined if the block could not be formed. */
  readonly formed: Promise<FormedBlock | undefined>;
}

export interface BlockMakerOptions {
  readonly store: LedgerStore;
  readonly enclave: Pick<ConsensusEnclave, "formBlock">;
  readonly txManager: Pick<TxManager, "provenTxs" | "settle">;
  readonly mintManager: Pick<MintManager, "configured">;
  /** Returns this node's signed metadata for a block. */
  readonly metadataOf: (block: Block) => Promise<BlockMetadata>;
  readonly clock: SteadyClock;
}

/**
 * Turns externalized values into blocks, which the enclave forms and signs, and appends them to the ledger (04 section
 * 2.11, "Complete slot"). A block depends only on its values and the ledger, so it can be formed early. An early block
 * leaves this class only if exactly its values are externalized on the same parent.
 */
export class BlockMaker {
  readonly #options: BlockMakerOptions;
  #early: EarlyBlock | undefined;
  #isFormingEarly = false;

  constructor(options: BlockMakerOptions) {
    this.#options = options;
  }

  /**
   * Starts forming a block from values that are likely to be externalized next. Does nothing while another early block
   * is being formed. It never throws.
   */
  formEarly(values: readonly ConsensusValue[]): void {
    if (this.#isFormingEarly || this.#findEarly(values) !== undefined) return;
    const blockCount = this.#options.store.blockCount();
    const attempts = this.#early?.blockCount === blockCount ? this.#early.attempts + 1 : 1;
    if (attempts > MAX_EARLY_BLOCKS) return;
    this.#isFormingEarly = true;
    const formed = this.#form(values)
      // The error is safe to ignore: if these values are externalized, `append` forms the block again.
      .catch(() => undefined)
      .finally(() => {
        this.#isFormingEarly = false;
      });
    this.#early = { blockCount, values, attempts, formed };
  }

  /**
   * Forms a block from values in ballot order, appends it and returns it. Returns undefined if the values exceed what
   * the enclave accepts for one block.
   *
   * @throws NodeError `Ledger`, `NotInCache`, and any error from the enclave or the ledger. The node must stop if this
   * throws.
   */
  async append(values: readonly ConsensusValue[]): Promise<Block | undefined> {
    const { store, txManager, metadataOf, clock } = this.#options;
    const early = this.#findEarly(values);
    this.#early = undefined;
    // A worker thread that exits is replaced, so a second attempt can succeed. It reports any lasting error.
    const formed = (await early?.formed) ?? (await this.#form(values).catch(() => this.#form(values)));
    if (formed === undefined) return undefined;
    const { block, contents, signature } = formed;
    // The enclave has no clock, so the host adds the timestamp, which the signature does not cover.
    const signedAt = BigInt(Math.floor(clock.timestamp() / 1000));
    const metadata = await metadataOf(block);
    store.appendBlock({ block, contents, signature: { ...signature, signedAt }, metadata });
    txManager.settle(contents);
    return block;
  }

  #findEarly(values: readonly ConsensusValue[]): EarlyBlock | undefined {
    const early = this.#early;
    if (early?.blockCount !== this.#options.store.blockCount()) return undefined;
    return compareSequences(early.values, values, compareConsensusValues) === 0 ? early : undefined;
  }

  /** Returns undefined if the values are too large for the enclave. */
  async #form(values: readonly ConsensusValue[]): Promise<FormedBlock | undefined> {
    const { store, enclave, txManager, mintManager } = this.#options;
    const txHashes = values.flatMap((value) => (value.kind === "txHash" ? [value.hash] : []));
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
    return forming.catch((error: unknown) => {
      if (error instanceof EnclaveError && error.code === "TooLarge") return undefined;
      throw error;
    });
  }
}
