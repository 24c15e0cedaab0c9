import { generateMnemonic, openWallet, type PageWallet } from "@mobilecoin-ts/client/worker";
import { abortable } from "@mobilecoin-ts/runtime";
import type { NetworkEnclave } from "@mobilecoin-ts/sdk";
import { signal } from "@preact/signals";
import type { Observation, Report } from "./observation.ts";
import { startWorker } from "./start-worker.ts";

export type Owner = "Alice" | "Bob";

/** A Fog wallet in its own worker, and what the page has observed of it. */
export class Phone {
  readonly wallet: PageWallet;
  /** The balance in picoMOB, or undefined before the first sync. */
  readonly balance = signal<bigint | undefined>(undefined);
  /** The measurement of each enclave that the wallet has attested. */
  readonly enclaves = signal<Partial<Record<NetworkEnclave, string>>>({});
  /** The Fog report that the wallet has cached. */
  report: Report | undefined;
  onObservation: ((observation: Observation) => void) | undefined;

  private constructor(wallet: PageWallet, worker: Worker) {
    this.wallet = wallet;
    worker.addEventListener("message", ({ data }: MessageEvent<Observation>) => {
      if (data.kind === "report") this.report = data.report;
      if (data.kind === "enclave")
        this.enclaves.value = { ...this.enclaves.value, [data.enclave]: data.measurement };
      this.onObservation?.(data);
    });
  }

  /**
   * Opens a wallet with an in-memory store on the page's devnet. It runs until `closing` aborts.
   *
   * @throws Error if the worker does not start, or any error from `openWallet`.
   */
  static async open(owner: Owner, closing: AbortSignal): Promise<Phone> {
    const worker = startWorker();
    closing.addEventListener("abort", () => worker.terminate());
    const failed = new AbortController();
    worker.addEventListener("error", () => failed.abort(new Error("a wallet's worker did not start")));
    // Only one wallet per origin can hold a request for the next block, and Bob is the one who waits for a payment.
    const connect = { holdRequests: owner === "Bob" };
    const opening = openWallet({ network: location.origin, account: loadPhrase(owner), worker, connect });
    return new Phone(await abortable(opening, failed.signal), worker);
  }

  /** Syncs the wallet, and returns its balance. */
  async sync(): Promise<bigint> {
    await this.wallet.sync();
    return this.showBalance();
  }

  /** Publishes the balance of the wallet's latest snapshot, and returns it. */
  showBalance(): bigint {
    this.balance.value = this.wallet.snapshot.balance().total;
    return this.balance.value;
  }
}

/** Returns the owner's recovery phrase. Each tab has its own, so that two tabs do not spend the same coin. */
function loadPhrase(owner: Owner): string {
  const name = `tour-phrase-${owner}`;
  const fresh = generateMnemonic();
  try {
    const phrase = sessionStorage.getItem(name) ?? fresh;
    sessionStorage.setItem(name, phrase);
    return phrase;
  } catch {
    // If the browser blocks storage, the account lasts until the page is reloaded.
    return fresh;
  }
}
