/**
 * A round's merges have fixed inputs, so they need not sync one after another. Each is built with the network state that the
 * previous one requested, and requests a new state together with its rings. Nothing is signed before that state confirms the old one.
 */
import { abortable, type Clock } from "@mobilecoin-ts/runtime";
import type { AccountSource, SyncOptions } from "../../account/account-source.ts";
import type { WalletTxOut } from "../../account/outputs/wallet-tx-out.ts";
import { areFeesEqual, type NetworkState, type PaymentAccess } from "../../network/ledger-access.ts";
import type { DraftReads } from "./quoted-reads.ts";
import { stateForRings } from "./rings.ts";

/** The number of blocks by which a reused state may lag. A transaction's lifetime is shorter by as many at most. */
const MAX_LAG = 3n;

/** The most blocks that a round leaves unsynced. A state is checked against the headers within 10 blocks of the synced ones. */
const MAX_UNSYNCED = 6;

/** How long a state is reused, in milliseconds. After a long prompt, a merge would probably request its rings twice. */
const LIFETIME_MS = 10_000;

interface RoundContext {
  readonly network: PaymentAccess;
  readonly source: AccountSource;
  readonly clock: Clock;
  readonly pipeline: { readonly sync: (options?: SyncOptions) => Promise<void> };
}

/** The network state that the merges of one round pass on to each other. */
export class RoundReads {
  readonly #context: RoundContext;
  #state: NetworkState;
  #readAt: number;

  /** @param state The result of `stateForRings` after the sync that found the round's inputs. */
  constructor(context: RoundContext, state: NetworkState) {
    this.#context = context;
    this.#state = state;
    this.#readAt = context.clock.now();
  }

  /**
   * Returns the reads for a merge, or undefined if it has to sync first.
   *
   * @param pending The number of pending merges. Each may explain one block that the wallet has not synced yet.
   */
  take(inputs: readonly WalletTxOut[], pending: number, signal?: AbortSignal): DraftReads | undefined {
    const { network, source, clock, pipeline } = this.#context;
    const state = this.#state;
    if (source.outputs.blockCount > state.blockCount + MAX_LAG) return undefined;
    if (clock.now() > this.#readAt + LIFETIME_MS) return undefined;

    const request = abortable(stateForRings(network, source.outputs.blockCount), signal);
    // `dropOutdatedQuote` reports the error, unless the merge ends first.
    request.catch(() => {});
    let isDropped = false;
    return {
      dropOutdatedQuote: async () => {
        if (isDropped) return false;
        const latest = await request;
        this.#state = latest;
        this.#readAt = clock.now();
        // Another device may have spent an input in any other block.
        if (latest.blockCount > source.outputs.blockCount + BigInt(Math.min(pending, MAX_UNSYNCED)))
          await pipeline.sync(signal && { signal });
        isDropped =
          latest.blockCount > state.blockCount + MAX_LAG ||
          latest.blockVersion !== state.blockVersion ||
          !areFeesEqual(latest.minimumFees, state.minimumFees) ||
          inputs.some(({ keyImage }) => source.outputs.findUnspent(keyImage) === undefined);
        return isDropped;
      },
      networkState: async (options) => (isDropped ? network.networkState(options) : state),
      ...(network.fogResolver && { fogResolver: network.fogResolver.bind(network) }),
    };
  }
}
