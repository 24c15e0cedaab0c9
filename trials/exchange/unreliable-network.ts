import { bytesToHex } from "@mobilecoin-ts/crypto";
import {
  type Clock,
  type LedgerAccess,
  type ProposeOptions,
  type ProposeOutcome,
  type ScannedBlock,
  SdkError,
} from "@mobilecoin-ts/sdk";
import { keyImagesOf, type Tx, txHash } from "@mobilecoin-ts/transaction";
import type { MemoryLedger } from "../../packages/wallet/sdk/src/testing/memory-ledger.ts";
import type { FuzzRandom } from "../fuzz/random.ts";
import type { MortalProcess } from "../wallet/mortal-process.ts";

const SERVERS = 3;
const BLOCK_INTERVAL_MS = 1_000;

/** What can go wrong, once in so many calls or blocks. */
const ODDS = {
  unreachable: 12,
  requestLost: 10,
  answerLost: 6,
  /** A node says that it refuses what it passes on. */
  liesAboutRefusal: 12,
  /** A node says that it took what it forgets. */
  forgets: 8,
  /** A server says that it has blocks that it does not have. */
  boasts: 10,
  /** A server does not take a new block yet. */
  lags: 3,
  /** A server comes back behind where it was. */
  restarts: 15,
  feeChanges: 12,
};

export type Faults = Record<keyof typeof ODDS, number>;

export interface UnreliableNetworkOptions {
  /** With the blocks that were there before anybody looked. */
  readonly ledger: MemoryLedger;
  readonly blockCount: bigint;
  readonly clock: Clock;
  readonly random: FuzzRandom;
}

/** A ledger behind servers that lag, restart behind where they were, lose calls and lie. */
export class UnreliableNetwork {
  readonly ledger: MemoryLedger;
  readonly faults = Object.fromEntries(Object.keys(ODDS).map((fault) => [fault, 0])) as Faults;
  /** Blocks of the transactions that were made, by transaction hash in hex. */
  readonly made = new Map<string, bigint>();
  readonly #clock: Clock;
  readonly #random: FuzzRandom;
  readonly #heights: bigint[];
  #pool: Tx[] = [];

  constructor({ ledger, blockCount, clock, random }: UnreliableNetworkOptions) {
    this.ledger = ledger;
    this.#clock = clock;
    this.#random = random;
    this.#heights = Array.from({ length: SERVERS }, () => blockCount);
  }

  /** Makes blocks until it is told to stop, and then lets all servers have them. */
  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await this.#clock.sleep(BLOCK_INTERVAL_MS, signal);
      this.#makeBlock();
      const { blockCount } = await this.ledger.networkState();
      for (const [server, height] of this.#heights.entries()) {
        if (this.#goesWrong("restarts")) this.#heights[server] = height > 3n ? height - 3n : height;
        else if (!this.#goesWrong("lags")) this.#heights[server] = blockCount;
      }
      if (this.#goesWrong("feeChanges"))
        this.ledger.minimumFees = new Map([[0n, BigInt(100 + this.#random.below(100))]]);
    }
  }

  /** The network as a program sees it. */
  accessFrom(process: MortalProcess): LedgerAccess {
    const { ledger } = this;
    return {
      networkState: () =>
        process.step(async () => {
          const height = await this.#ask();
          const boast = this.#goesWrong("boasts") ? 2n : 0n;
          return { ...(await ledger.networkState()), blockCount: height + boast };
        }),
      blocks: (from, to) => this.#blocks(process, from, to),
      provenTxOuts: (indices) =>
        process.step(async () => {
          await this.#ask();
          return ledger.provenTxOuts(indices);
        }),
      propose: (tx, options) => process.step(() => this.#propose(tx, options)),
    };
  }

  async *#blocks(process: MortalProcess, from: bigint, to: bigint): AsyncGenerator<ScannedBlock> {
    const height = await process.step(() => this.#ask());
    if (from >= height) return;
    for await (const block of this.ledger.blocks(from, to < height ? to : height)) {
      yield block;
      await process.step(async () => undefined);
    }
  }

  /** Reaches some server; gives its height. */
  async #ask(): Promise<bigint> {
    await this.#clock.sleep(5 + this.#random.below(20));
    if (this.#goesWrong("unreachable")) throw new Error("no answer");
    return this.#random.pick(this.#heights);
  }

  async #propose(tx: Tx, { signal }: ProposeOptions = {}): Promise<ProposeOutcome> {
    await this.#clock.sleep(5 + this.#random.below(40), signal);
    if (this.#goesWrong("unreachable")) {
      throw new SdkError("NodeUnavailable", "no node answers", { retryable: true, data: { taken: "no" } });
    }
    if (this.#goesWrong("requestLost")) throw new Error("the connection was lost on the way there");
    const refusal = this.ledger.refusalOf(tx);
    const isForgotten = refusal === undefined && this.#goesWrong("forgets");
    if (refusal === undefined && !isForgotten) this.#pool.push(tx);
    if (this.#goesWrong("answerLost")) throw new Error("the answer was lost");
    if (refusal !== undefined) return { accepted: false, result: refusal, message: refusal };
    if (this.#goesWrong("liesAboutRefusal")) {
      return { accepted: false, result: "InvalidRangeProof", message: "a lie" };
    }
    return { accepted: true, blockCount: (await this.ledger.networkState()).blockCount };
  }

  #makeBlock(): void {
    const taken: Tx[] = [];
    const used = new Set<string>();
    for (const tx of this.#pool) {
      const names = [...keyImagesOf(tx.signature), ...tx.prefix.outputs.map(({ publicKey }) => publicKey)];
      const hexes = names.map(bytesToHex);
      if (this.ledger.refusalOf(tx) !== undefined || hexes.some((name) => used.has(name))) continue;
      for (const name of hexes) used.add(name);
      taken.push(tx);
    }
    this.#pool = [];
    const outputs = taken.flatMap(({ prefix }) => prefix.outputs);
    const keyImages = taken.flatMap(({ signature }) => keyImagesOf(signature));
    const blockIndex = this.ledger.append(outputs, keyImages);
    for (const tx of taken) this.made.set(bytesToHex(txHash(tx)), blockIndex);
  }

  #goesWrong(fault: keyof Faults): boolean {
    if (!this.#random.once(ODDS[fault])) return false;
    this.faults[fault]++;
    return true;
  }
}
