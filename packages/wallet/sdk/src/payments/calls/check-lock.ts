/**
 * Of all the tabs and processes on a store, only one at a time checks a payment for repeats and stores it.
 *
 * A store updates only one record atomically, so the lock names its holder's payment and that record's revision, and the
 * holder stores its payment only if the revision is unchanged. Another call takes the lock from a holder that has crashed
 * or is suspended by first raising that revision. A timer therefore only decides how long a call waits.
 */
import { equalBytes } from "@mobilecoin-ts/crypto";
import { type Clock, pause } from "@mobilecoin-ts/runtime";
import { f, message } from "@mobilecoin-ts/wire";
import type { WalletRecords } from "../../store/wallet-records.ts";
import { type Journal, REVISION_CHANGED } from "../journal/journal.ts";
import { UNKNOWN_TERMS } from "../model/terms.ts";

/** The record kind. The record has an empty id, and exists only while the lock is held. */
const LOCK = "repeat check lock";

const POLL_MS = 20;
/** The number of polls after which a call takes the lock from one holder. A check usually takes less than one. */
const PATIENCE = 100;

const codec = message<{ readonly id: string; readonly revision: number }>("CheckLock", {
  id: f.string(1),
  revision: f.uint32(2),
});

export interface LockParts {
  readonly records: WalletRecords;
  readonly journal: Journal;
  readonly clock: Clock;
}

/**
 * Runs `task` with the lock, and again whenever it throws `REVISION_CHANGED`.
 *
 * @param task Must pass its argument to the `Journal.apply` that stores the payment `id`.
 */
export async function withCheckLock<T>(
  parts: LockParts,
  id: string,
  signal: AbortSignal | undefined,
  task: (revision: number) => Promise<T>,
): Promise<T> {
  // With a fixed patience, two slow checks could take the lock from each other forever.
  for (let patience = PATIENCE; ; patience *= 2) {
    const { revision } = await parts.journal.findOrNew({ id, terms: UNKNOWN_TERMS });
    const own = codec.encode({ id, revision });
    await acquire(parts, own, patience, signal);
    try {
      return await task(revision);
    } catch (error) {
      if (error !== REVISION_CHANGED) throw error;
    } finally {
      // A lock that is not released only delays the next call.
      await parts.records.update(LOCK, "", (held) => (isSame(held, own) ? undefined : held)).catch(() => {});
    }
  }
}

async function acquire(
  { records, journal, clock }: LockParts,
  own: Uint8Array,
  patience: number,
  signal: AbortSignal | undefined,
): Promise<void> {
  for (let expected: Uint8Array | undefined; ;) {
    let holder: Uint8Array | undefined;
    await records.update(LOCK, "", (held) => {
      holder = isSame(held, expected) ? undefined : held;
      return holder ?? own;
    });
    if (holder === undefined) return;

    let polls = 0;
    for (; polls < patience && isSame(await records.get(LOCK, ""), holder); polls++) {
      await pause(clock, POLL_MS, signal);
      signal?.throwIfAborted();
    }
    expected = polls === patience ? holder : undefined;
    if (expected !== undefined)
      await journal.apply({ id: codec.decode(expected).id, terms: UNKNOWN_TERMS }, { type: "fenced" });
  }
}

function isSame(a: Uint8Array | undefined, b: Uint8Array | undefined): boolean {
  return a !== undefined && b !== undefined && equalBytes(a, b);
}
