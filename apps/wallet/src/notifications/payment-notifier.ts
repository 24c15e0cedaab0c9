import type { HistoryEntry } from "../session/session.ts";

export interface NotifierOptions {
  readonly isVisible: () => boolean;
  /** Returns true only for the first claim of a name in any tab. */
  readonly claim: (name: string) => Promise<boolean>;
  readonly showToast: (payments: readonly HistoryEntry[]) => void;
  readonly showSystemNotification: (payments: readonly HistoryEntry[]) => void;
}

/**
 * Announces each payment with one toast and, if no tab has shown it yet, at most one system notification. A hidden page
 * syncs only once a minute, so its notification can be that late.
 */
export class PaymentNotifier {
  readonly #options: NotifierOptions;
  /** The payments whose toast is waiting for the page to become visible, newest first. */
  #queued: readonly HistoryEntry[] = [];

  constructor(options: NotifierOptions) {
    this.#options = options;
  }

  async notify(payments: readonly HistoryEntry[]): Promise<void> {
    // A visible tab claims the system notification too, so that a background tab does not repeat the news.
    const unannounced = await this.#claim("system", payments);
    this.#queued = [...payments, ...this.#queued];
    if (!this.#options.isVisible() && unannounced.length > 0) {
      this.#options.showSystemNotification(unannounced);
    }
    await this.flush();
  }

  /** Shows the toast for queued payments if the page is visible. */
  async flush(): Promise<void> {
    if (!this.#options.isVisible()) return;
    const queued = this.#queued;
    this.#queued = [];
    const unseen = await this.#claim("toast", queued);
    if (unseen.length > 0) this.#options.showToast(unseen);
  }

  async #claim(channel: string, payments: readonly HistoryEntry[]): Promise<readonly HistoryEntry[]> {
    const isClaimed = await Promise.all(payments.map(({ id }) => this.#options.claim(`${channel} ${id}`)));
    return payments.filter((_, index) => isClaimed[index]);
  }
}
