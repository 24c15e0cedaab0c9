import type { Clock } from "@mobilecoin-ts/runtime";
import type { Invoice, InvoiceTerms, WalletEngine } from "../engine/engine.ts";
import { WalletServiceError } from "../engine/error.ts";
import { deriveStatus, type InvoiceStatus, type Times } from "./invoice-state.ts";

/** The waits in milliseconds for the search of a new invoice's subaddress, which starts at the engine's next poll. */
const SEARCH_DELAYS_MS = [50, 100, 100, 250, 500, 500, 500, 1_000];

/** An engine's invoices with their current states. */
export class Invoices {
  readonly engine: WalletEngine;
  /** The clock, in milliseconds since the Unix epoch. */
  readonly clock: Clock;
  #syncedAt = 0;

  constructor(engine: WalletEngine, clock: Clock) {
    this.engine = engine;
    this.clock = clock;
  }

  /** The current time, in Unix seconds. */
  get now(): number {
    return Math.floor(this.clock.now() / 1000);
  }

  /**
   * Returns the current time, and the latest time at which the service is known to have had all deposits. Invoices expire
   * by the latter, so that a service that is behind does not report a paid invoice as expired. Call it before reading an invoice.
   */
  readTimes(): Times {
    const { isReady, depositAgeMs = Number.POSITIVE_INFINITY } = this.engine.syncStatus;
    const { now } = this;
    const completeAt = isReady ? Math.floor((this.clock.now() - depositAgeMs) / 1000) : 0;
    // A new block's lag must not reopen an expired invoice, but a corrected clock does.
    this.#syncedAt = Math.min(now, Math.max(this.#syncedAt, completeAt));
    return { now, syncedAt: this.#syncedAt };
  }

  /**
   * Creates an invoice, and waits briefly for the search that decides its state. Throws the same errors as
   * `InvoiceBook.create`.
   */
  async create(terms: InvoiceTerms): Promise<InvoiceStatus> {
    let invoice = await this.#read(() => this.engine.invoices.create(terms, this.now));
    for (const delay of SEARCH_DELAYS_MS) {
      if (invoice.coverage !== "searching") break;
      await this.clock.sleep(delay);
      invoice = await this.get(invoice.id);
    }
    return invoice;
  }

  /** Returns an invoice. @throws WalletServiceError `InvoiceNotFound` */
  get(id: string): Promise<InvoiceStatus> {
    return this.#read(async () => {
      const invoice = await this.engine.invoices.find(id);
      if (invoice !== undefined) return invoice;
      throw new WalletServiceError(
        "InvoiceNotFound",
        "no invoice has this id: if the service was restored from a backup, repeat the request that created the invoice",
      );
    });
  }

  async #read(find: () => Promise<Invoice>): Promise<InvoiceStatus> {
    const times = this.readTimes();
    return deriveStatus(await find(), times);
  }
}
