/**
 * With verified blocks, evidence is downloaded from archives, which may stall on an old block indefinitely. Evidence is
 * also read during syncs and builds, for which the whole account waits, so each download has a time limit.
 */
import { type Clock, LruMap, pause } from "@mobilecoin-ts/runtime";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { SdkError } from "../../error.ts";

const TIME_LIMIT_MS = 5_000;
const REMEMBERED_DOWNLOADS = 64;

/** Limits the wait for blocks. A late download continues and its result is stored, so that a slow archive still works. */
export class SlowDownloads<Block> {
  readonly #clock: Clock;
  readonly #downloads = new LruMap<Promise<Block>>(REMEMBERED_DOWNLOADS);

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Starts or joins a block's download, and returns its result.
   *
   * @throws A retryable SdkError `NodeUnavailable` if the download has exceeded the time limit, and any error from `download`.
   */
  read(index: BlockIndex, download: () => Promise<Block>): Promise<Block> {
    const key = String(index);
    const known = this.#downloads.get(key);
    if (known !== undefined) return known;

    const result = download();
    const finished = new AbortController();
    const expired = pause(this.#clock, TIME_LIMIT_MS, finished.signal).then(() =>
      Promise.reject(lateBlock(index)),
    );
    const waiting = Promise.race([result, expired]).finally(() => finished.abort());
    this.#downloads.set(key, waiting);

    // The callers receive any error through `waiting`.
    void Promise.allSettled([result, waiting]).then(([downloaded, waited]) => {
      if (downloaded.status === "fulfilled" && waited.status === "rejected") this.#downloads.set(key, result);
      else this.forget(index);
    });
    return waiting;
  }

  forget(index: BlockIndex): void {
    this.#downloads.take(String(index));
  }
}

function lateBlock(index: BlockIndex): SdkError {
  return new SdkError(
    "NodeUnavailable",
    `no archive has supplied block ${index} yet; retry later, or add an archive that has this block`,
    { data: { code: "Unavailable", taken: "unknown" }, retryable: true },
  );
}
