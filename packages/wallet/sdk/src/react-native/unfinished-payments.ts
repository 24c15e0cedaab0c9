import type { Payment } from "../payments/payment.ts";
import type { Instance } from "./supervisor.ts";

/**
 * The payments whose final status one subscriber has not received yet. An engine can store a status and crash before it
 * reports the change, so the next engine has to report these payments again.
 */
export class UnfinishedPayments {
  readonly #ids = new Set<string>();

  /** Records a status that the subscriber has received. */
  record({ id, status: { state } }: Pick<Payment, "id" | "status">): void {
    if (state === "paid" || state === "void") this.#ids.delete(id);
    else this.#ids.add(id);
  }

  /** Requests the current status of these payments and of all open ones. Call it after subscribing. */
  catchUp({ reportPayments }: Instance): void {
    // If this engine stops too, the subscriber catches up in the next one.
    reportPayments([...this.#ids]).catch(() => {});
  }
}
