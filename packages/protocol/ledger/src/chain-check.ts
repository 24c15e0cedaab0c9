/**
 * Decides whether a local ledger and a network are the same chain. A block id commits to all earlier blocks, so the id
 * of the newest common block decides, even for chains that share their origin block. Responses are unsigned and count
 * only as votes, of which the majority decides. The nodes and their proxies must therefore serve `BlockchainAPI.GetBlocks`.
 * Until the first confirmation, local blocks that no node has also count as a mismatch.
 */
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { abortable, type Clock, pause, systemClock } from "@mobilecoin-ts/runtime";

/** How long a comparison waits for the first vote. */
const TIME_LIMIT_MS = 5_000;
/** How long a comparison waits for slower nodes, and how long callers wait once the chain has been confirmed. */
const GRACE_MS = 1_000;
/** How long a result is reused. A network can be replaced while the ledger does not change. */
const MAX_AGE_MS = { confirmed: 10_000, unconfirmed: 1_000 };
/** The pauses before a node is queried again for a block that may still be spreading. */
const SPREAD_DELAYS_MS = [100, 400];

/** The part of a local ledger that `ChainCheck` reads. */
export interface ComparedLedger {
  blockCount(): bigint;
  block(index: bigint): { readonly id: Uint8Array };
  /**
   * Returns whether the ledger is still downloading blocks that a quorum of the same nodes has agreed on. Such blocks
   * need no second comparison, so a confirmed ledger is compared only periodically until it has caught up.
   */
  isCatchingUp?(): boolean;
}

/** A consensus node that `ChainCheck` queries. */
export interface ComparedNode {
  /** The name to use in messages. It must not contain credentials. */
  readonly name: string;
  fetchBlocks(
    from: bigint,
    limit: number,
    signal: AbortSignal,
  ): Promise<readonly { readonly id: Uint8Array }[]>;
  lastBlockInfo(signal: AbortSignal): Promise<{ readonly index: bigint }>;
}

/** The result of comparing a local ledger with a network. */
export type ChainVerdict =
  | { readonly kind: "same" }
  /** The ledger is empty, or no node has responded yet. */
  | { readonly kind: "unknown" }
  | {
      readonly kind: "mismatch";
      /** Whether the ledger is only longer than the network's chain, which lagging nodes can also cause. */
      readonly isAhead: boolean;
      /** A description of the difference and its fix. */
      readonly reason: string;
    };

type Vote = { readonly kind: "same" } | { readonly kind: "different" | "shorter"; readonly detail: string };

/**
 * Compares a local ledger with a network's nodes, and repeats the comparison as the ledger grows. Once the chain is
 * confirmed, neither an outage, lagging nodes nor one dissenting node among several changes the verdict.
 */
export class ChainCheck {
  readonly #ledger: ComparedLedger;
  readonly #nodes: readonly ComparedNode[];
  readonly #clock: Clock;
  readonly #closing = new AbortController();
  #verdict: ChainVerdict = { kind: "unknown" };
  #last: { readonly blockCount: bigint; readonly at: number } | undefined;
  /** Resolves when callers should stop waiting for the comparison in progress. */
  #pending: Promise<void> | undefined;

  constructor(ledger: ComparedLedger, nodes: readonly ComparedNode[], clock: Clock = systemClock) {
    this.#ledger = ledger;
    this.#nodes = nodes;
    this.#clock = clock;
  }

  /** The result of the last comparison. */
  get verdict(): ChainVerdict {
    return this.#verdict;
  }

  /**
   * Returns the verdict. Queries the nodes only if the ledger has grown or the last comparison is out of date.
   *
   * @param isOnline Whether a node has just responded to another call, which makes an `unknown` verdict out of date.
   */
  async check(isOnline = false): Promise<ChainVerdict> {
    const blockCount = this.#ledger.blockCount();
    if (blockCount === 0n) return this.#verdict;
    const isUrgent = this.#last === undefined || (isOnline && this.#verdict.kind === "unknown");
    const isConfirmed = this.#verdict.kind === "same";
    const ignoresGrowth = isConfirmed && this.#ledger.isCatchingUp?.() === true;
    const hasGrown = !ignoresGrowth && blockCount !== this.#last?.blockCount;
    const age = Math.abs(this.#clock.now() - (this.#last?.at ?? 0));
    const isOld = age >= MAX_AGE_MS[isConfirmed ? "confirmed" : "unconfirmed"];
    if (isUrgent || hasGrown || isOld) this.#pending ??= this.#start(blockCount, isUrgent);
    if (hasGrown || !isConfirmed) await this.#pending;
    return this.#verdict;
  }

  /** Cancels the comparison in progress. */
  close(): void {
    this.#closing.abort();
  }

  #start(current: bigint, isUrgent: boolean): Promise<void> {
    // Nodes that always lag a little would never reach a moving target.
    const isAhead = this.#verdict.kind === "mismatch" && this.#verdict.isAhead;
    const blockCount = isAhead ? (this.#last?.blockCount ?? current) : current;
    const finished = new AbortController();
    const compared = this.#collectVotes(blockCount).then((votes) => {
      this.#verdict = decide(this.#verdict, votes, this.#nodes.length);
      this.#last = { blockCount, at: this.#clock.now() };
      this.#pending = undefined;
      finished.abort();
    });
    return isUrgent ? compared : pause(this.#clock, GRACE_MS, finished.signal);
  }

  async #collectVotes(blockCount: bigint): Promise<readonly Vote[]> {
    const votes: Vote[] = [];
    const finished = new AbortController();
    const { signal } = finished;
    const finish = () => finished.abort();
    this.#closing.signal.addEventListener("abort", finish, { signal });
    if (this.#closing.signal.aborted) return votes;
    void pause(this.#clock, TIME_LIMIT_MS, signal).then(finish);
    // A node that fails or is too slow has no vote.
    await Promise.allSettled(
      this.#nodes.map(async (node) => {
        const vote = await abortable(this.#fetchVote(node, blockCount, signal), signal);
        if (votes.push(vote) === 1) void pause(this.#clock, GRACE_MS, signal).then(finish);
        if (2 * votes.filter(({ kind }) => kind === "same").length >= this.#nodes.length) finish();
      }),
    );
    finish();
    return votes;
  }

  async #fetchVote(node: ComparedNode, blockCount: bigint, signal: AbortSignal): Promise<Vote> {
    const compareAt = async (index: bigint): Promise<Vote | undefined> => {
      const [theirs] = await node.fetchBlocks(index, 1, signal);
      if (theirs === undefined) return undefined;
      const { id } = this.#ledger.block(index);
      if (equalBytes(id, theirs.id)) return { kind: "same" };
      const detail = `block ${index} is ${shorten(id)} in the ledger, but ${shorten(theirs.id)} at ${node.name}`;
      return { kind: "different", detail };
    };
    const newest = blockCount - 1n;
    const delays = this.#verdict.kind === "unknown" ? [...SPREAD_DELAYS_MS] : [];
    for (;;) {
      // A node may report a block that it does not have yet as an error. Any other failure recurs below.
      const atNewest = await compareAt(newest).catch(() => undefined);
      if (atNewest !== undefined) return atNewest;
      signal.throwIfAborted();
      const { index } = await node.lastBlockInfo(signal);
      const common = await compareAt(index < newest ? index : newest);
      if (common === undefined) throw new Error(`${node.name} did not return a block that it has reported`);
      if (common.kind === "different" || index >= newest) return common;
      const delay = delays.shift();
      if (delay === undefined) {
        return { kind: "shorter", detail: `it has ${blockCount} blocks, but ${node.name} has ${index + 1n}` };
      }
      await this.#clock.sleep(delay, signal);
    }
  }
}

/** Returns the verdict after a round of votes. */
function decide(before: ChainVerdict, votes: readonly Vote[], nodeCount: number): ChainVerdict {
  const different = votes.flatMap((vote) => (vote.kind === "different" ? [vote.detail] : []));
  const shorter = votes.flatMap((vote) => (vote.kind === "shorter" ? [vote.detail] : []));
  const same = votes.length - different.length - shorter.length;
  const mismatch: ChainVerdict = {
    kind: "mismatch",
    isAhead: false,
    reason: `the local ledger belongs to a different chain than the network: ${different[0]}; check the network setting, or sync this network's ledger into a new directory`,
  };
  const isOutvoted = different.length > same + shorter.length;
  if (before.kind === "same")
    return isOutvoted && different.length >= Math.min(2, nodeCount) ? mismatch : before;
  if (same > 0 && same >= different.length) return { kind: "same" };
  if (different.length > shorter.length) return mismatch;
  if (shorter.length === 0) return before;
  return {
    kind: "mismatch",
    isAhead: true,
    reason: `the local ledger is longer than the network's chain: ${shorter[0]}; if the nodes are catching up, wait for them, and otherwise sync this network's ledger into a new directory`,
  };
}

function shorten(id: Uint8Array): string {
  return bytesToHex(id.subarray(0, 8));
}
