import { pause, reasonOf, systemClock } from "@mobilecoin-ts/runtime";
import { effect, signal } from "@preact/signals";
import { findOutput } from "./devnet.ts";
import { loadPayments, savePayments } from "./saved-payments.ts";
import { Session } from "./session.ts";
import { TracedPayment } from "./traced-payment.ts";

const REOPEN_DELAY_MS = 3_000;

/** The state of the page. It keeps a session open, and sends one payment at a time. */
export class Tour {
  readonly session = signal<Session | undefined>(undefined);
  /** The reason why the last attempt to open a session failed. */
  readonly obstacle = signal<string | undefined>(undefined);
  /** The session's payments, oldest first. */
  readonly payments = signal<readonly TracedPayment[]>([]);
  readonly isSending = signal(false);
  #opening = this.#open();

  /** Sends a payment once the wallets are open. If the chain is replaced meanwhile, it starts again on the new one. */
  async send(): Promise<void> {
    if (this.isSending.value) return;
    this.isSending.value = true;
    let session: Session;
    do {
      session = await this.#opening;
      const payment = new TracedPayment(session);
      this.payments.value.at(-1)?.stop();
      this.payments.value = [...this.payments.value, payment];
      await payment.run();
    } while (session.ended.aborted);
    this.isSending.value = false;
  }

  async #open(): Promise<Session> {
    for (;;) {
      try {
        const session = await Session.open();
        const stopSaving = await this.#restore(session);
        session.ended.addEventListener("abort", () => {
          stopSaving();
          this.session.value = undefined;
          this.payments.value = [];
          this.#opening = this.#open();
        });
        this.obstacle.value = undefined;
        this.session.value = session;
        return session;
      } catch (error) {
        this.obstacle.value = reasonOf(error);
        await pause(systemClock, REOPEN_DELAY_MS);
      }
    }
  }

  /**
   * Shows the tab's earlier payments, and stores every change until the returned function is called.
   *
   * @throws Error if the devnet does not respond or the session has ended. The session is then closed.
   */
  async #restore(session: Session): Promise<() => void> {
    const { identity } = session.description;
    try {
      const saved = await loadPayments(identity, findOutput);
      session.ended.throwIfAborted();
      this.payments.value = saved.map((progress) => TracedPayment.resume(session, progress));
    } catch (error) {
      session.end();
      throw error;
    }

    const list = () => this.payments.value.map(({ progress }) => progress.value);
    const stop = effect(() => savePayments(identity, list()));
    return () => {
      stop();
      // A revert also discards pending transactions, which the next session could not detect.
      savePayments(
        identity,
        list().filter(({ output }) => output !== undefined),
      );
    };
  }
}
