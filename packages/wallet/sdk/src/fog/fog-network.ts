import type { PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { FogError } from "@mobilecoin-ts/fog";
import type { CallOptions, FogServices, ProvenTxOut, ReportSource } from "@mobilecoin-ts/fog/client";
import { type Clock, systemClock } from "@mobilecoin-ts/runtime";
import type { BlockIndex, FogResolver, Tx } from "@mobilecoin-ts/transaction";
import { fogUnavailable, missingBlock } from "../network/call-failure.ts";
import type { ConsensusConnection } from "../network/consensus-connection.ts";
import type { FogAccess, NetworkState, ProposeOptions, ProposeOutcome } from "../network/ledger-access.ts";
import type { AccountSource, AccountSourceOptions } from "../sync/account-source.ts";
import { FogSource } from "../sync/fog-source.ts";
import type { WalletState } from "../sync/wallet-state.ts";
import { WatchSource } from "../sync/watch-source.ts";

/** Waits before Fog ledger is asked again for outputs that it does not have yet, milliseconds. */
const BEHIND_DELAYS_MS = [50, 100, 200, 400, 800, 1600];

export interface FogNetworkOptions extends FogServices {
  /** Whom transactions are proposed to. */
  readonly consensus: Pick<ConsensusConnection, "propose" | "lastBlockInfo">;
  /** Where payments take the keys of Fogs from, the account's own included. */
  readonly reports: Pick<ReportSource, "resolverFor">;
  /** Told of what is wrong with Fog's answers or records and does not end a call: a payment may not be shown. */
  readonly onProblem?: (problem: FogError) => void;
  readonly clock?: Clock;
}

/** A network as phones see it: Fog finds and proves outputs, a consensus node takes transactions. */
export class FogNetwork implements FogAccess {
  readonly #options: FogNetworkOptions;

  constructor(options: FogNetworkOptions) {
    this.#options = options;
  }

  /** @throws FogError `StoredState`; RangeError as `Wallet.addressAt` */
  openAccount(options: AccountSourceOptions): AccountSource {
    return new FogSource(this.#options, options);
  }

  watchAccount(outputs: WalletState): AccountSource {
    return new WatchSource(this.#options.fogLedger, outputs);
  }

  /** @throws SdkError `FogUnavailable`; as `ConsensusConnection.lastBlockInfo` */
  async networkState(options?: CallOptions): Promise<NetworkState> {
    const [standing, { blockIndex, blockVersion, minimumFees }] = await Promise.all([
      asked(() => this.#options.fogLedger.checkKeyImages([], options)),
      this.#options.consensus.lastBlockInfo(options),
    ]);
    return {
      // The node decides what is expired.
      blockCount: blockIndex + 1n > standing.blockCount ? blockIndex + 1n : standing.blockCount,
      txOutCount: standing.txOutCount,
      blockVersion: Math.max(standing.latestBlockVersion, blockVersion),
      minimumFees,
    };
  }

  /** @throws SdkError `FogUnavailable`, also where Fog ledger stays behind what Fog view has found */
  provenTxOuts(indices: readonly bigint[], options?: CallOptions): Promise<readonly ProvenTxOut[]> {
    const { clock = systemClock } = this.#options;
    return asked(async () => {
      for (let tried = 0; ; tried++) {
        try {
          return await this.#options.fogLedger.provenTxOuts(indices, options);
        } catch (error) {
          const delay = BEHIND_DELAYS_MS[tried];
          if (!(error instanceof FogError && error.code === "Behind") || delay === undefined) throw error;
          await clock.sleep(delay, options?.signal);
        }
      }
    });
  }

  /** Throws as `ConsensusConnection.propose`. */
  propose(tx: Tx, options: ProposeOptions = {}): Promise<ProposeOutcome> {
    return this.#options.consensus.propose(tx, options);
  }

  /** Throws as `ReportSource.resolverFor`. */
  fogResolver(
    addresses: readonly PublicAddress[],
    tombstoneBlock: bigint,
    options?: CallOptions,
  ): Promise<FogResolver> {
    return this.#options.reports.resolverFor(addresses, tombstoneBlock, options);
  }

  /** @throws SdkError `FogUnavailable` */
  spentIn(keyImage: Uint8Array, blockCount = 0n): Promise<BlockIndex | undefined> {
    return asked(async () => {
      const { spendings, blockCount: covered } = await this.#options.fogLedger.checkKeyImages([keyImage]);
      const key = bytesToHex(keyImage);
      if (!spendings.has(key)) throw new FogError("BadAnswer", "Fog ledger could not look up a key image");
      const blockIndex = spendings.get(key)?.blockIndex;
      if (blockIndex === undefined && covered < blockCount) throw missingBlock("FogUnavailable", covered);
      return blockIndex;
    });
  }

  /** Tells the server whose output it is that is asked for. @throws SdkError `FogUnavailable` */
  txOutIndex(publicKey: Uint8Array): Promise<bigint | undefined> {
    return asked(async () => {
      const { fogLedger } = this.#options;
      const [startBlock] = (await fogLedger.findTxOuts([publicKey])).blockIndices;
      if (startBlock === undefined) return undefined;
      const [block] = await fogLedger.blocks([{ startBlock, endBlock: startBlock + 1n }]);
      const position = block?.outputs.findIndex((txOut) => equalBytes(txOut.publicKey, publicKey)) ?? -1;
      if (block === undefined || position < 0) {
        throw new FogError("BadAnswer", "Fog ledger does not have an output where it says to have it");
      }
      return block.firstTxOutIndex + BigInt(position);
    });
  }
}

async function asked<T>(ask: () => Promise<T>): Promise<T> {
  try {
    return await ask();
  } catch (error) {
    throw fogUnavailable(error);
  }
}
