import { pause, reasonOf, systemClock } from "@mobilecoin-ts/runtime";
import { signal } from "@preact/signals";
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
        session.ended.addEventListener("abort", () => {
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
}
