import type { Clock, LedgerAccess } from "@mobilecoin-ts/sdk";
import type { FogNetwork } from "@mobilecoin-ts/sdk/fog";
import type { Step } from "../../../testkit/network/fog-connection.ts";
import { connectVerified } from "../../../testkit/network/verified-blocks.ts";
import type { World } from "./world.ts";

/** The durations of an archive's fault, in blocks. The longer ones exceed a wallet's patience. */
const DURATIONS = [2, 8, 25, 40];

/** One or two archives. While faults are active, each can be slow, lag behind the ledger, or be dead for a while. */
class Archives {
  readonly count: number;
  readonly #world: World;
  readonly #faults = new Map<number, { readonly until: number; readonly respond: Respond }>();

  constructor(world: World) {
    this.#world = world;
    this.count = 1 + world.random.below(2);
  }

  /** Returns whether an archive lacks a block, after any delay. Throws if the archive fails. */
  async lacksBlock(index: bigint, archive: number, signal: AbortSignal): Promise<boolean> {
    const { clock, faults, random, blockMs } = this.#world;
    if (!faults.isActive) return false;
    let fault = this.#faults.get(archive);
    if (fault === undefined || fault.until <= clock.now()) {
      const respond = this.#chooseFault(archive);
      if (respond === undefined) return false;
      fault = { until: clock.now() + random.pick(DURATIONS) * blockMs, respond };
      this.#faults.set(archive, fault);
    }
    return fault.respond(index, signal);
  }

  #chooseFault(archive: number): Respond | undefined {
    const world = this.#world;
    const { clock, faults, random, ledger } = world;
    if (faults.occurs("slowArchive")) {
      const delayMs = random.pick([300, 1_000, 4_000]);
      world.log("archives", `archive ${archive} takes ${delayMs} ms`);
      return (_, signal) => clock.sleep(delayMs, signal).then(() => false);
    }
    if (faults.occurs("laggingArchive")) {
      const lag = BigInt(random.pick([1, 3, 30]));
      world.log("archives", `archive ${archive} lags by ${lag} blocks`);
      return async (index) => index + lag >= ledger.blockCount;
    }
    if (!faults.occurs("deadArchive")) return undefined;
    const silentMs = random.pick([0, 20_000]);
    world.log("archives", `archive ${archive} fails after ${silentMs} ms`);
    return (_, signal) => clock.sleep(silentMs, signal).then(() => Promise.reject(new Error("status 503")));
  }
}

type Respond = (index: bigint, signal: AbortSignal) => Promise<boolean>;

/** Returns the SDK's connection to verified blocks. Its node always reports the ledger's real height. */
export function connectArchives(world: World, fog: FogNetwork, call: Step, clock: Clock): LedgerAccess {
  const archives = new Archives(world);
  const { ledger } = world;
  const chain = {
    networkState: async () => ledger.stateAt(ledger.blockCount),
    readHeaders: ledger.headers.readHeaders.bind(ledger.headers),
    readContents: ledger.headers.readContents.bind(ledger.headers),
    blocks: ledger.headers.blocks.bind(ledger.headers),
  };
  const lacksBlock = archives.lacksBlock.bind(archives);
  return connectVerified(chain, fog, { clock, call, lacksBlock, archiveCount: archives.count });
}
