import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { PaymentHold } from "../engine.ts";
import type { LogRecord } from "../views/log-record.ts";

/** The payments for which a call in progress may store a new transaction. Their failures are not final. */
export class PaymentHolds {
  /** The holds by name, each with the logs whose failure it has hidden, keyed by log id. */
  readonly #holds = new Map<string, Set<Map<string, LogRecord>>>();
  readonly #payments = new Map<object, PaymentHold>();
  readonly #onReleased: (log: LogRecord) => void;

  /** @param onReleased Called for each failure that a hold had hidden, once that hold ends. */
  constructor(onReleased: (log: LogRecord) => void) {
    this.#onReleased = onReleased;
  }

  get payments(): Iterable<PaymentHold> {
    return this.#payments.values();
  }

  add(payment: PaymentHold): Disposable {
    const hidden = new Map<string, LogRecord>();
    const names = listNames(payment);
    this.#payments.set(hidden, payment);
    for (const name of names) this.#holds.set(name, (this.#holds.get(name) ?? new Set()).add(hidden));
    return {
      [Symbol.dispose]: () => {
        this.#payments.delete(hidden);
        for (const name of names) {
          const holds = this.#holds.get(name);
          if (holds?.delete(hidden) && holds.size === 0) this.#holds.delete(name);
        }
        for (const log of hidden.values()) this.#onReleased(log);
        hidden.clear();
      },
    };
  }

  /** Returns whether a failed log must be shown as pending, and remembers it until the holds end. */
  hide(log: LogRecord): boolean {
    const { idempotencyKey } = log;
    const holds = [
      { idempotencyKey },
      { idempotencyKey, accountId: log.accountId },
      { publicKeys: log.outputs.map(({ txOut }) => txOut.publicKey) },
    ]
      .flatMap(listNames)
      .flatMap((name) => [...(this.#holds.get(name) ?? [])]);
    for (const hidden of holds) hidden.set(log.id, log);
    return holds.length > 0;
  }
}

function listNames(payment: PaymentHold): readonly string[] {
  if ("publicKeys" in payment) return payment.publicKeys.map((publicKey) => bytesToHex(publicKey));
  return [`${payment.accountId ?? ""} ${payment.idempotencyKey}`];
}
