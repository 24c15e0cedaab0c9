/**
 * A signature does not cover its time, so a time is only an archive's claim. A claim that is close to the preceding block's
 * time is accepted without a request, unless it is recent and looks slow. Any other block starts a bounded search of the
 * archives. A claim that is ahead of the clock is ignored, unless the finder trusts a majority of the archives over the
 * clock. A slow archive is awaited only while the others have not decided the time. The finder stores nothing, so it works
 * with or without a ledger.
 */
import { type Clock, systemClock } from "@mobilecoin-ts/runtime";
import type { ArchiveSourceOptions, ContentsSource } from "../sources/contents-source.ts";
import { listDistinctArchives } from "../sources/distinct-archives.ts";
import {
  type Claim,
  decodeClaim,
  dropIfAhead,
  findAgreed,
  findMajority,
  findMedian,
  isAhead,
  mayOutvoteClock,
  readSeconds,
} from "./claims.ts";
import { OpenRequests } from "./open-requests.ts";
import { type BlockCopy, FILE_BLOCKS, SignatureReader } from "./signature-reader.ts";

/** The largest difference between two times that confirm each other. */
const CLOSE_SECONDS = 3_600n;
/** The age up to which a time can decide an open invoice, and the precision that it then needs. */
const RECENT = { ageSeconds: 86_400n, toleranceSeconds: 60n };
/** The largest download of a sync that is following the network. */
const NEW_BLOCKS = 10;
/** How long a search without a result waits for archives that fail or lack the block. */
const WAIT_MS = 10_000;
/** How long it waits instead if those archives could still outvote the clock. */
const VOTE_WAIT_MS = 30_000;
const RETRY_MS = 500;
/** The response time above which an archive is slow, so that a search turns to the others. */
const SLOW_MS = 1_000;
/** How long searches do not wait again for an archive that is slow or has exceeded `WAIT_MS`. */
const NO_WAIT_MS = 300_000;
/** The interval between requests to a failing archive for which no search is waiting. */
const FAILED_RETRY_MS = 30_000;
/** The number of consecutive blocks without a time after which only one block per merged file is searched. */
const SAMPLE_AFTER_BLOCKS = 20;

/** The result for one block. Times are in Unix seconds. */
export interface BlockTime {
  readonly index: bigint;
  /** The accepted signature, or undefined if no archive has a plausible one. */
  readonly found: Claim | undefined;
  /** The time of the nearest earlier block that has one. */
  readonly earlier: bigint | undefined;
  /** Whether the accepted time is ahead of the clock or, if there is none, an archive's claim was. */
  readonly isAheadOfClock: boolean;
}

export interface TimeOptions {
  readonly clock?: Clock;
  /** Whether a time ahead of the clock wins if most archives, and at least two, report it within a minute. */
  readonly trustsMajority?: boolean;
}

/** Finds the times of one sequence of blocks. Concurrent long scans each need their own finder. */
export class TimeFinder {
  /** The archives, starting with those that most recently supplied a time, and ending with those that were late. */
  #readers: readonly SignatureReader[];
  readonly #clock: Clock;
  readonly #trustsMajority: boolean;
  /** The archives that have exceeded `WAIT_MS`, each with the block that it lacked. */
  readonly #overdue = new Map<SignatureReader, { block: BlockCopy; until: number }>();
  /** The archives that have delayed a vote without changing its result, each with the time at which votes wait for it again. */
  readonly #slowUntil = new Map<SignatureReader, number>();
  /** The number of consecutive blocks without a time. */
  #misses = 0;
  /** The last searched block for which a claim was ahead of the clock. */
  #aheadIndex: bigint | undefined;

  constructor(
    archives: readonly (string | ContentsSource)[],
    {
      clock = systemClock,
      trustsMajority = false,
      observe,
    }: TimeOptions & Pick<ArchiveSourceOptions, "observe"> = {},
  ) {
    this.#readers = listDistinctArchives(archives).map(
      (archive) => new SignatureReader(archive, clock, observe),
    );
    this.#trustsMajority = trustsMajority;
    this.#clock = clock;
  }

  /**
   * Yields the times of consecutive blocks after the origin block. Waits for as long as no archive responds at all.
   *
   * @param before The nearest time before the first block, if it is known.
   * @param following The number of blocks that the network has after the last one.
   * @throws the signal's reason if it aborts during a search.
   */
  async *find(
    blocks: readonly BlockCopy[],
    before: bigint | undefined,
    signal: AbortSignal,
    following = 0,
  ): AsyncGenerator<BlockTime> {
    let earlier = before;
    let replacements = new Map<bigint, BlockCopy>();
    let wasReplaced = false;
    let sample = { index: -1n, isSigned: false };

    for (const [position, block] of blocks.entries()) {
      const { index } = block;
      let found = acceptIfClose(block, earlier) ?? acceptIfClose(replacements.get(index), earlier);

      if (found === undefined) {
        const gap = listGap(blocks, position, earlier);
        // A jump in time is usually a pause of the network, after which the downloaded times are usable again.
        const isUnusable = wasReplaced || this.#readCandidate(block) === undefined;
        if (isUnusable && earlier !== undefined && this.#misses === 0 && !replacements.has(index)) {
          // The first block of a gap shows which archive has signed it.
          replacements = (await this.#readFromFirst(wasReplaced ? gap : [block], signal)) ?? replacements;
          found = acceptIfClose(replacements.get(index), earlier);
        }

        const isSampled = this.#misses >= SAMPLE_AFTER_BLOCKS;
        if (isSampled && index > sample.index && gap.length > 1) {
          const last = gap.at(-1)!;
          const isSigned = (await this.#search(last, earlier, undefined, signal)) !== undefined;
          sample = { index: last.index, isSigned };
        }
        if (!isSampled || index > sample.index || sample.isSigned || readClaim(block) !== undefined)
          found ??= await this.#search(block, earlier, readClaim(blocks[position + 1])?.signedAt, signal);
        wasReplaced = !this.#agrees(block, found);
        if (found && !this.#agrees(replacements.get(index), found)) replacements.clear();
      } else {
        wasReplaced = found.signature !== block.signature;
      }

      const isNew = blocks.length + following <= NEW_BLOCKS;
      const expected = isNew && !isAhead(earlier) ? readSeconds() : earlier;
      if (found && mayBeSlow(found, expected)) found = await this.#outvote(block, found, signal);

      yield {
        index,
        found,
        earlier,
        isAheadOfClock: found ? isAhead(found.signedAt) : this.#aheadIndex === index,
      };
      earlier = found?.signedAt ?? earlier;
      this.#misses = found === undefined ? this.#misses + 1 : 0;
    }
  }

  /** Returns a copy's claim if this finder could accept its time. */
  #readCandidate(copy: BlockCopy | undefined): Claim | undefined {
    return this.#trustsMajority ? decodeClaim(copy) : readClaim(copy);
  }

  #agrees(copy: BlockCopy | undefined, found: Claim | undefined): boolean {
    return found !== undefined && isClose(found.signedAt, this.#readCandidate(copy)?.signedAt);
  }

  /** Returns the copies of the first working archive, or undefined if all archives are failing. */
  async #readFromFirst(blocks: readonly BlockCopy[], signal: AbortSignal) {
    const reader = this.#readers.find(({ failedAt }) => failedAt === undefined);
    if (reader === undefined) return undefined;
    const startedAt = this.#clock.now();
    const copies = await reader.read(blocks, signal);
    if (blocks.length <= NEW_BLOCKS && this.#clock.now() - startedAt > SLOW_MS) this.#moveToEnd([reader]);
    return copies;
  }

  /** Returns the time on which two archives agree, or else their median, if it is later than `claim`. Otherwise returns `claim`. */
  async #outvote(block: BlockCopy, claim: Claim, signal: AbortSignal): Promise<Claim> {
    const claims = await this.#collectVotes(block, signal);
    if (claims.some(({ signedAt }) => isAhead(signedAt))) {
      const voted = await this.#search(block, claim.signedAt, undefined, signal, true);
      if (voted !== undefined && isAhead(voted.signedAt)) return voted;
    }
    const chosen = findAgreed(claims) ?? findMedian(claims.flatMap((other) => dropIfAhead(other) ?? []));
    return chosen !== undefined && chosen.signedAt > claim.signedAt ? chosen : claim;
  }

  /** Requests a block from all working archives, and returns their claims as soon as two of them agree. */
  async #collectVotes(block: BlockCopy, signal: AbortSignal): Promise<readonly Claim[]> {
    const claims: Claim[] = [];
    const responded = new Set<SignatureReader>();
    const request = async (reader: SignatureReader, limited: AbortSignal): Promise<void> => {
      const copy = await this.#readOrRecheck(reader, block, limited);
      if (copy !== undefined) responded.add(reader);
      const claim = this.#readCandidate(copy);
      if (claim !== undefined) claims.push(claim);
    };

    let pending = this.#readers.filter((reader) => !this.#hasJustFailed(reader));
    let delaying: SignatureReader | undefined;
    for (const deadline = this.#clock.now() + WAIT_MS; ; await this.#clock.sleep(RETRY_MS, signal)) {
      using requests = new OpenRequests(this.#clock, signal);
      // Claims that disagree need a third one, however slow its archive is.
      const findLastSeconder = () =>
        claims.length === 1 && requests.readers.length === 1 ? requests.readers[0] : undefined;
      const isEnough = () => findAgreed(claims) !== undefined || this.#isSlow(findLastSeconder());

      requests.start(pending, request);
      await requests.waitUntil(() => claims.length > 0);
      await requests.waitUntil(isEnough, SLOW_MS);
      if (!isEnough()) delaying ??= findLastSeconder();
      await requests.waitUntil(isEnough);

      const late = requests.readers;
      this.#moveToEnd(late);
      pending = pending.filter(
        (reader) => !responded.has(reader) && !late.includes(reader) && !this.#isOverdue(reader),
      );
      if (claims.length > 1 || pending.length === 0) break;
      if (this.#clock.now() >= deadline) this.#markOverdue(pending, block);
    }

    // An archive that has contradicted the others, or has only failed this time, is worth another wait.
    const wasInVain = claims.length === 1 || findAgreed(claims) !== undefined;
    if (delaying !== undefined && delaying.failedAt === undefined && wasInVain)
      this.#slowUntil.set(delaying, this.#clock.now() + NO_WAIT_MS);
    return claims;
  }

  #isSlow(reader: SignatureReader | undefined): boolean {
    return reader !== undefined && this.#clock.now() < (this.#slowUntil.get(reader) ?? -Infinity);
  }

  #moveToEnd(late: readonly SignatureReader[]): void {
    this.#readers = [...this.#readers.filter((reader) => !late.includes(reader)), ...late];
  }

  #markOverdue(readers: readonly SignatureReader[], block: BlockCopy): void {
    for (const reader of readers) this.#overdue.set(reader, { block, until: this.#clock.now() + NO_WAIT_MS });
  }

  #isOverdue(reader: SignatureReader): boolean {
    return this.#clock.now() < (this.#overdue.get(reader)?.until ?? -Infinity);
  }

  /** Returns an archive's copy of a block. Resumes waiting for the archive if it has that block, or its overdue one. */
  async #readOrRecheck(
    reader: SignatureReader,
    block: BlockCopy,
    signal: AbortSignal,
  ): Promise<BlockCopy | undefined> {
    const copy = (await reader.read([block], signal)).get(block.index);
    const lacked = this.#isOverdue(reader) ? this.#overdue.get(reader)?.block : undefined;
    if (copy !== undefined) this.#overdue.delete(reader);
    else if (lacked !== undefined && lacked !== block && reader.failedAt === undefined) {
      if ((await reader.read([lacked], signal)).size > 0) this.#overdue.delete(reader);
    }
    return copy;
  }

  #hasJustFailed({ failedAt }: SignatureReader): boolean {
    return failedAt !== undefined && this.#clock.now() - failedAt < FAILED_RETRY_MS;
  }

  /**
   * Requests a block from more and more archives until its time is confirmed. Falls back to an unconfirmed time.
   *
   * @param isContested Whether the clock is already in doubt, so that a majority decides even before a claim is ahead of it.
   */
  async #search(
    block: BlockCopy,
    earlier: bigint | undefined,
    later: bigint | undefined,
    signal: AbortSignal,
    isContested = isAhead(earlier),
  ): Promise<Claim | undefined> {
    const clock = this.#clock;
    const responses = new Map<SignatureReader, Claim | undefined>();
    const listClaims = () => [...responses.values()].filter((claim) => claim !== undefined);
    const listPending = () => this.#readers.filter((reader) => !responses.has(reader));
    const findFallback = () =>
      chooseUnconfirmed([...listClaims(), decodeClaim(block)].map(dropIfAhead), earlier, later);
    const hasAheadClaim = () =>
      [...listClaims(), decodeClaim(block)].some((claim) => isAhead(claim?.signedAt));
    const isVote = () => this.#trustsMajority && (isContested || hasAheadClaim());
    const isVoteOpen = (voters: readonly SignatureReader[]) =>
      isVote() && mayOutvoteClock(listClaims(), this.#readers.length, voters.length);
    const isAwaited = (reader: SignatureReader) => findFallback() === undefined && !this.#isOverdue(reader);
    const request = async (reader: SignatureReader, limited: AbortSignal): Promise<void> => {
      if (this.#hasJustFailed(reader) && !isAwaited(reader)) return;
      const copy = await this.#readOrRecheck(reader, block, limited);
      if (copy !== undefined) responses.set(reader, decodeClaim(copy));
    };
    const findConfirmed = () =>
      (isVote() ? findMajority(listClaims(), this.#readers.length) : undefined) ??
      (isVoteOpen(listPending()) ? undefined : this.#chooseConfirmed(listClaims(), earlier));
    const accept = (claim: Claim): Claim => {
      const rank = (reader: SignatureReader) => Number(responses.get(reader) !== claim);
      this.#readers = this.#readers.toSorted((a, b) => rank(a) - rank(b));
      return claim;
    };

    for (let startedAt = clock.now(); ; await clock.sleep(RETRY_MS, signal)) {
      const working = listPending().filter(({ failedAt }) => failedAt === undefined);
      const failing = listPending().filter(({ failedAt }) => failedAt !== undefined);
      using requests = new OpenRequests(clock, signal);
      for (const group of [working.slice(0, 2), working.slice(2), failing]) {
        const listLate = () => requests.readers.filter((reader) => group.includes(reader));
        const isSettled = () =>
          listLate().length === 0 || (listClaims().length > 1 && findConfirmed() !== undefined);
        requests.start(group, request);
        await requests.waitUntil(isSettled, SLOW_MS);
        this.#moveToEnd(listLate());
        if (findConfirmed() !== undefined) break;
      }
      await requests.waitUntil(() => findConfirmed() !== undefined);
      const confirmed = findConfirmed();
      if (confirmed !== undefined) return accept(confirmed);

      const fallback = this.#chooseConfirmed(listClaims(), earlier) ?? findFallback();
      if (fallback !== undefined) {
        // A usable time is not delayed for archives that fail.
        const lagging = listPending().filter(
          (reader) => reader.failedAt === undefined && !this.#isOverdue(reader),
        );
        if (!isVoteOpen(lagging)) return accept(fallback);
        if (clock.now() < startedAt + WAIT_MS) continue;
        this.#markOverdue(lagging, block);
        return accept(fallback);
      }

      // An outage of this machine's network is not evidence that the block is unsigned.
      if (this.#readers.every(({ failedAt }) => failedAt !== undefined)) {
        this.#overdue.clear();
        startedAt = clock.now();
      }
      const awaited = listPending().filter(isAwaited);
      if (awaited.length > 0 && clock.now() < startedAt + (isVoteOpen(awaited) ? VOTE_WAIT_MS : WAIT_MS))
        continue;
      this.#markOverdue(awaited, block);
      if (hasAheadClaim()) this.#aheadIndex = block.index;
      return undefined;
    }
  }

  /** Returns a claim that is close to the preceding time or to another archive's claim. */
  #chooseConfirmed(responses: readonly Claim[], earlier: bigint | undefined): Claim | undefined {
    const claims = responses.filter(({ signedAt }) => !isAhead(signedAt));
    const agreed = claims.filter((a) => claims.some((b) => a !== b && isClose(a.signedAt, b.signedAt)));
    return (
      claims.find(({ signedAt }) => isClose(signedAt, earlier)) ??
      // If several archives keep contradicting the preceding time, that time was wrong.
      agreed.find(({ signedAt }) => this.#misses > 0 || isInOrder(earlier, signedAt))
    );
  }
}

/** Returns the claim that best fits between the neighboring blocks' times, if any does. */
function chooseUnconfirmed(
  claims: readonly (Claim | undefined)[],
  earlier: bigint | undefined,
  later: bigint | undefined,
): Claim | undefined {
  const limit = earlier !== undefined && isInOrder(earlier, later) ? later : undefined;
  return claims
    .filter((claim) => claim !== undefined)
    .filter(({ signedAt }) => isInOrder(earlier, signedAt) && isInOrder(signedAt, limit))
    .toSorted((a, b) => Number(a.signedAt - b.signedAt))
    .at(earlier === undefined ? -1 : 0);
}

/** Returns the blocks from a position up to the next acceptable time or the end of their merged file. */
function listGap(blocks: readonly BlockCopy[], position: number, earlier: bigint | undefined): BlockCopy[] {
  const rest = blocks.slice(
    position,
    position + Number(FILE_BLOCKS - (blocks[position]!.index % FILE_BLOCKS)),
  );
  const end = rest.findIndex((block) => acceptIfClose(block, earlier) !== undefined);
  return end < 0 ? rest : rest.slice(0, end);
}

/** Returns a copy's claim, unless its time is unset or in the future. */
function readClaim(copy: BlockCopy | undefined): Claim | undefined {
  return dropIfAhead(decodeClaim(copy));
}

/** Returns whether a recent claim is so much earlier than expected that its node's clock may be slow. */
function mayBeSlow({ signedAt }: Claim, expected: bigint | undefined): boolean {
  if (expected === undefined || signedAt >= expected - RECENT.toleranceSeconds) return false;
  return signedAt > readSeconds() - RECENT.ageSeconds;
}

function acceptIfClose(copy: BlockCopy | undefined, time: bigint | undefined): Claim | undefined {
  const claim = readClaim(copy);
  return claim !== undefined && isClose(claim.signedAt, time) ? claim : undefined;
}

function isClose(time: bigint, other: bigint | undefined): boolean {
  return other !== undefined && isInOrder(time, other) && isInOrder(other, time);
}

/** Returns false only if both times are known, and the second is far before the first. */
function isInOrder(first: bigint | undefined, second: bigint | undefined): boolean {
  return first === undefined || second === undefined || first <= second + CLOSE_SECONDS;
}
