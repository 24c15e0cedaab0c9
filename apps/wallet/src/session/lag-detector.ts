import type { PageSnapshot } from "@mobilecoin-ts/sdk/worker";
import type { SyncStatus } from "./session.ts";

/** The time for which Fog may lack a block that the network has, in milliseconds. It normally takes a few seconds. */
const MAX_DELAY_MS = 15_000;

/** Detects lagging services. On a quiet network, a stalled Fog stays only a block or two behind, so time counts too. */
export class LagDetector {
  /** The block count that the wallet is waiting to reach, and the time at which it learned of it. */
  #awaited: { readonly blockCount: bigint; readonly since: number } | undefined;

  /** Returns the status after a successful sync. `now` is a monotonic time in milliseconds. */
  update(
    blockCount: bigint,
    { behind, isLagging }: Pick<PageSnapshot["freshness"], "behind" | "isLagging">,
    now: number,
  ): SyncStatus {
    if (behind === 0n) this.#awaited = undefined;
    else if (this.#awaited === undefined || blockCount >= this.#awaited.blockCount)
      this.#awaited = { blockCount: blockCount + behind, since: now };
    const isStalled = this.#awaited !== undefined && now - this.#awaited.since > MAX_DELAY_MS;
    return isLagging || isStalled ? { state: "lagging", behind } : { state: "current" };
  }
}
