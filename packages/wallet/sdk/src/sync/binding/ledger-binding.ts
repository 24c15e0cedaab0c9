import { equalBytes } from "@mobilecoin-ts/crypto";
import { abortable } from "@mobilecoin-ts/runtime";
import { SdkError } from "../../error.ts";
import type { LedgerAccess, PaymentAccess } from "../../network/ledger-access.ts";
import type { WalletRecords } from "../../store/wallet-records.ts";
import type { RevertCheck } from "./revert-check.ts";

/**
 * The record kind for the ledger binding. The binding identifies the store's ledger by the public key of its first
 * output.
 */
const LEDGER = "ledger";

/** An output that identifies a ledger. */
export interface Landmark {
  readonly index: bigint;
  readonly publicKey: Uint8Array;
}

interface LedgerBindingOptions {
  readonly records: WalletRecords;
  readonly network: PaymentAccess | LedgerAccess;
  /** The check for a network that can be reverted. */
  readonly reverts: RevertCheck | undefined;
  /** Whether to replace the stored binding instead of checking it. */
  readonly rebinds: boolean;
  /**
   * Returns an output that an open payment refers to. If the store has no binding, the wallet uses it to check that the
   * stored payments belong to this ledger.
   */
  readonly landmark: () => Landmark | undefined;
}

/**
 * Binds a store to the first ledger that it syncs with. The store's balances and payment statuses would be wrong on any
 * other ledger.
 */
export class LedgerBinding {
  readonly #options: LedgerBindingOptions;
  #isBound = false;

  constructor(options: LedgerBindingOptions) {
    this.#options = options;
  }

  /** Whether the store is known to be bound to the network's ledger. */
  get isBound(): boolean {
    return this.#isBound;
  }

  /**
   * Checks the stored binding, if there is one. Once the check has passed, later calls make no requests, unless the
   * network can be reverted.
   *
   * @throws SdkError `StoredState` if the network has a different ledger or was reverted. Also throws any network or
   * store error.
   */
  async check(signal: AbortSignal | undefined): Promise<void> {
    await this.#checkOrigin(signal);
    const { records, reverts } = this.#options;
    if (reverts === undefined) return;
    await reverts.check(signal);
    if (reverts.isVerified || !this.#isBound) return;

    // A server that lacks the newest block is either lagging or has a new ledger, whose first output differs.
    const stored = await records.get(LEDGER, "");
    // A failed read proves nothing, and the sync reports an unavailable server.
    const current = await this.#publicKeyAt(0n, signal).catch(() => undefined);
    if (stored && current && !equalBytes(stored, current)) throw otherLedger();
  }

  async #checkOrigin(signal: AbortSignal | undefined): Promise<void> {
    const { records, rebinds, landmark } = this.#options;
    if (this.#isBound || rebinds) return;
    const stored = await records.get(LEDGER, "");
    const known = stored === undefined ? landmark() : { index: 0n, publicKey: stored };
    if (known === undefined) return;
    if (!equalBytes(known.publicKey, await this.#publicKeyAt(known.index, signal))) throw otherLedger();
    this.#isBound = stored !== undefined;
  }

  /**
   * Runs `sync` while it checks that the store belongs to this ledger. `sync` must await the check before it changes any
   * state. After a successful sync, binds the store to the ledger. If binding fails, the next call retries it.
   */
  async guard(sync: (check: Promise<void>) => Promise<void>, signal: AbortSignal | undefined): Promise<void> {
    const check = this.check(signal);
    const requested = check
      .then(() => (this.#isBound ? undefined : this.#publicKeyAt(0n, signal)))
      .catch(() => undefined);
    // If both fail, the check's error takes priority.
    await sync(check).finally(() => check);
    await this.#options.reverts?.record(signal);
    const publicKey = await requested;
    if (publicKey === undefined) return;
    const { records, rebinds } = this.#options;
    const stored = await records
      .update(LEDGER, "", (current) => (rebinds ? publicKey : (current ?? publicKey)))
      .catch(() => undefined);
    this.#isBound = stored !== undefined && equalBytes(stored, publicKey);
  }

  /**
   * Removes a stored binding that has yet to be replaced, so that a rescan can continue after the wallet is reopened.
   * Call it only after the discarded state has been overwritten.
   */
  async removeOutdated(): Promise<void> {
    const { records, rebinds } = this.#options;
    if (!rebinds || this.#isBound) return;
    await records.update(LEDGER, "", (current) => (this.#isBound ? current : undefined));
  }

  async #publicKeyAt(index: bigint, signal: AbortSignal | undefined): Promise<Uint8Array> {
    const { network } = this.#options;
    const origin =
      index === 0n && network.readOriginKey && (await abortable(network.readOriginKey(), signal));
    if (origin) return origin;
    let cause: unknown;
    try {
      const [found] = await abortable(network.provenTxOuts([index], { signal }), signal);
      if (found !== undefined) return found.txOut.publicKey;
    } catch (error) {
      // A local ledger throws if it is still being downloaded and does not have this output yet.
      if (error instanceof SdkError || signal?.aborted || !("blocks" in network)) throw error;
      cause = error;
    }
    throw new SdkError("NodeUnavailable", `the ledger does not have output ${index} yet; retry shortly`, {
      retryable: true,
      cause,
    });
  }
}

/** Returns whether the store is known to belong to another ledger than the network's. It never rejects. */
export function isOfOtherLedger(
  records: WalletRecords,
  network: PaymentAccess | LedgerAccess,
): Promise<boolean> {
  const options = { records, network, reverts: undefined, rebinds: false, landmark: () => undefined };
  return new LedgerBinding(options).check(undefined).then(
    () => false,
    // An unavailable network proves nothing.
    (error: unknown) => error instanceof SdkError && error.is("StoredState"),
  );
}

export function otherLedger(): SdkError {
  return new SdkError(
    "StoredState",
    "the wallet's store was synced with another ledger; check the network setting, and use a separate store for each network",
    { data: { reason: "otherLedger" } },
  );
}
