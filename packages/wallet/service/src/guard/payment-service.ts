import type { PaymentAccess } from "@mobilecoin-ts/sdk";
import type { Tx } from "@mobilecoin-ts/transaction";
import type {
  BuiltTransaction,
  ClaimOptions,
  FinishedTransaction,
  ServiceOrder,
  SubmitOptions,
  TransactionLog,
  WalletEngine,
} from "../engine/engine.ts";
import { WalletServiceError } from "../engine/error.ts";
import { generatedKey, keyOfTransaction } from "../engine/payments/payment-ids.ts";
import { type ApiKey, requireUnrestricted } from "./api-key.ts";
import type { PayoutGuard } from "./payout-guard.ts";

/**
 * The single entry point through which the APIs move funds or reveal a transaction that could move funds. Each method
 * takes the caller's API key, and otherwise works like the engine method of the same name. The methods can also throw
 * the same errors as `PayoutGuard.run`.
 */
export class PaymentService {
  readonly #engine: WalletEngine;
  readonly #guard: PayoutGuard;

  constructor(engine: WalletEngine, guard: PayoutGuard) {
    this.#engine = engine;
    this.#guard = guard;
  }

  async build(key: ApiKey, accountId: string, order: ServiceOrder): Promise<BuiltTransaction> {
    const built = await this.#order(key, accountId, order, (checked) =>
      this.#engine.account(accountId).build(checked),
    );
    // The idempotency key may refer to a transaction that another API key built.
    return this.#withLog(key, built.log, async () => built);
  }

  pay(key: ApiKey, accountId: string, order: ServiceOrder, options?: SubmitOptions): Promise<TransactionLog> {
    return this.#order(key, accountId, order, (checked) =>
      this.#engine.account(accountId).pay(checked, options),
    );
  }

  async register(key: ApiKey, accountId: string, transaction: FinishedTransaction): Promise<TransactionLog> {
    // The payees of a caller-built transaction cannot be checked, because only the builder knows who its outputs pay.
    if (transaction.origin === "caller")
      requireUnrestricted(key, "submit a transaction that was built elsewhere");
    return this.#guard.run(
      key,
      { ...transaction, accountId },
      keyOfTransaction(transaction.tx),
      (authorize) => this.#engine.account(accountId).register({ ...transaction, authorize }),
    );
  }

  async submit(
    key: ApiKey,
    accountId: string,
    logId: string,
    options?: SubmitOptions,
  ): Promise<TransactionLog> {
    const log = this.#engine.transactionLog(logId);
    return this.#withLog(key, log, () => this.#engine.account(accountId).submit(logId, options));
  }

  /** Claims a gift. A claim spends only the gift, so no limit applies. */
  claimGift(_key: ApiKey, accountId: string, code: string, options?: ClaimOptions): Promise<TransactionLog> {
    return this.#engine.account(accountId).claimGift(code, options);
  }

  /**
   * Proposes a transaction to the network if, as far as the service can determine, it does not belong to any of the
   * accounts.
   */
  async relay(
    key: ApiKey,
    ...proposal: Parameters<PaymentAccess["propose"]>
  ): ReturnType<PaymentAccess["propose"]> {
    requireUnrestricted(key, "submit a transaction that was built elsewhere");
    return this.#engine.network.propose(...proposal);
  }

  transaction(key: ApiKey, logId: string): Promise<Tx | undefined> {
    return this.#reveal(key, logId, () => this.#engine.transaction(logId));
  }

  describe(key: ApiKey, accountId: string, logId: string): Promise<BuiltTransaction> {
    return this.#reveal(key, logId, () => this.#engine.account(accountId).describe(logId));
  }

  async #order<T>(
    key: ApiKey,
    accountId: string,
    order: ServiceOrder,
    step: (checked: ServiceOrder) => Promise<T>,
  ): Promise<T> {
    const { idempotencyKey = generatedKey(), changeSubaddress } = order;
    // If the change went to an untracked subaddress, only the caller would know where to find it after a restore.
    if (changeSubaddress !== undefined && !this.#engine.account(accountId).isTracked(changeSubaddress)) {
      requireUnrestricted(key, "send change to a subaddress that is neither assigned nor monitored");
    }
    return this.#guard.run(key, { ...order, accountId }, idempotencyKey, (authorize) =>
      step({ ...order, idempotencyKey, authorize }),
    );
  }

  /**
   * Reads a stored transaction. Anyone who has a signed transaction can submit it, so reading an unsubmitted
   * transaction is subject to the same checks as building it.
   */
  async #reveal<T>(key: ApiKey, logId: string, read: () => Promise<T>): Promise<T> {
    const log = this.#engine.transactionLog(logId);
    if (log.status === "signed" && !key.scopes.includes("build") && !key.scopes.includes("submit")) {
      throw new WalletServiceError(
        "Forbidden",
        `this transaction has not been submitted, so API key ${key.id} needs the scope build or submit to read it`,
      );
    }
    return log.status === "signed" ? this.#withLog(key, log, read) : read();
  }

  /**
   * Runs a payment step for a stored transaction. If the transaction has not been submitted yet, it is first counted
   * against the API key's limits.
   */
  #withLog<T>(
    key: ApiKey,
    { id, accountId, idempotencyKey, status }: TransactionLog,
    step: () => Promise<T>,
  ): Promise<T> {
    if (status !== "built" && status !== "signed") return step();
    return this.#guard.run(
      key,
      { accountId, idempotencyKey, isStored: true },
      idempotencyKey,
      async (authorize) => {
        await authorize(this.#engine.account(accountId).outflowOf(id));
        return step();
      },
    );
  }
}
