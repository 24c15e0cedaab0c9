import { equalBytes } from "@mobilecoin-ts/crypto";
import { abortable } from "@mobilecoin-ts/runtime";
import { SdkError } from "../error.ts";
import type { PaymentAccess } from "../network/ledger-access.ts";
import type { WalletRecords } from "../store/wallet-records.ts";

/** The kind of the record that holds the public key of the ledger's first output. */
const LEDGER = "ledger";

/** Ties a store to the ledger with which it first synced. Its balances and payment statuses are false on any other. */
export class LedgerBinding {
  readonly #records: WalletRecords;
  readonly #network: PaymentAccess;
  readonly #rebinds: boolean;
  #isBound = false;

  /** @param rebinds Whether to replace the stored binding instead of checking it. */
  constructor(records: WalletRecords, network: PaymentAccess, rebinds: boolean) {
    this.#records = records;
    this.#network = network;
    this.#rebinds = rebinds;
  }

  /**
   * Checks the stored binding, if there is one. After one success, this makes no more requests.
   *
   * @throws SdkError `StoredState` if the network has another ledger; the errors of the network and the store.
   */
  async check(signal: AbortSignal | undefined): Promise<void> {
    if (this.#isBound || this.#rebinds) return;
    const stored = await this.#records.get(LEDGER, "");
    if (stored === undefined) return;
    if (!equalBytes(stored, await this.#firstPublicKey(signal))) throw otherLedger();
    this.#isBound = true;
  }

  /** Runs a sync after `check`, and binds the store if the sync succeeds. If binding fails, the next call repeats it. */
  async guard(sync: () => Promise<void>, signal: AbortSignal | undefined): Promise<void> {
    await this.check(signal);
    if (this.#isBound) return sync();
    const requested = this.#firstPublicKey(signal).catch(() => undefined);
    await sync();
    const publicKey = await requested;
    if (publicKey === undefined) return;
    const stored = await this.#records
      .update(LEDGER, "", (current) => (this.#rebinds ? publicKey : (current ?? publicKey)))
      .catch(() => undefined);
    this.#isBound = stored !== undefined && equalBytes(stored, publicKey);
  }

  async #firstPublicKey(signal: AbortSignal | undefined): Promise<Uint8Array> {
    let cause: unknown;
    try {
      const [first] = await abortable(this.#network.provenTxOuts([0n], { signal }), signal);
      if (first !== undefined) return first.txOut.publicKey;
    } catch (error) {
      // A local ledger that is still being downloaded has no output yet, and rejects the index.
      if (error instanceof SdkError || signal?.aborted || !("blocks" in this.#network)) throw error;
      cause = error;
    }
    throw new SdkError("NodeUnavailable", "cannot read the ledger's first output; retry shortly", {
      retryable: true,
      cause,
    });
  }
}

export function otherLedger(): SdkError {
  return new SdkError(
    "StoredState",
    "the wallet's store was synced with another ledger; check the network setting, and use a separate store for each network",
  );
}
