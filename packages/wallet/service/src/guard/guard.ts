import { type Clock, createSteadyClock, wallClock } from "@mobilecoin-ts/runtime";
import { type Logger, RateLimiter, silentLogger } from "@mobilecoin-ts/service";
import type { WalletEngine } from "../model/engine.ts";
import { WalletServiceError } from "../model/error.ts";
import { type ApiKey, type ApiKeySettings, dependsOnHistory, hasPayoutRules, type Scope } from "./api-key.ts";
import { ANONYMOUS, ApiKeys, type NewApiKey, OPERATOR } from "./api-keys.ts";
import type { Approval } from "./approval.ts";
import { AuditLog } from "./audit-log.ts";
import { CallLimits } from "./call-limits.ts";
import { engineForKey } from "./engine-for-key.ts";
import { OfflineSpending } from "./offline-spending.ts";
import { PayoutGuard } from "./payout-guard.ts";
import type { ApiKeyOptions, Caller } from "./startup-key.ts";

export interface GuardOptions extends ApiKeyOptions {
  readonly engine: WalletEngine;
  /** The names of the methods and routes that keys with payout rules may not call. */
  readonly unrestrictedMethods?: ReadonlySet<string>;
  /** The source of the current time, in milliseconds since the Unix epoch. */
  readonly clock?: Clock;
  readonly logger?: Logger;
}

export type { Caller };

export interface GuardedCall {
  readonly caller: Caller;
  /** The method name to record in the audit log. */
  readonly method: string;
  readonly scope: Scope;
  /** A second scope that allows the call. It does not allow the payments of the engine that `admit` returns. */
  readonly narrowScope?: Scope | undefined;
  /**
   * Identifies a cancel request, which clients poll by repeating it. Such calls have separate rate limits, and the audit
   * log omits repeats.
   */
  readonly pollId?: string;
}

/** The authorization layer between the service's APIs and its engine. */
export class Guard implements Disposable {
  readonly log: AuditLog;
  readonly #engine: WalletEngine;
  readonly #keys: ApiKeys;
  readonly #payouts: PayoutGuard;
  readonly #offlineSpending: OfflineSpending;
  readonly #unrestrictedMethods: ReadonlySet<string>;
  readonly #rates: CallLimits;
  /** The restricted views of the engine, by key and scope. */
  readonly #engines = new WeakMap<ApiKey, Map<Scope, WalletEngine>>();
  readonly #closing = new AbortController();
  readonly #unwatch: () => void;

  private constructor(
    engine: WalletEngine,
    keys: ApiKeys,
    log: AuditLog,
    offlineSpending: OfflineSpending,
    clock: Clock,
    unrestrictedMethods: ReadonlySet<string>,
  ) {
    this.#unrestrictedMethods = unrestrictedMethods;
    this.#engine = engine;
    this.#keys = keys;
    this.log = log;
    this.#payouts = new PayoutGuard({ engine, log, offlineSpending, clock });
    this.#offlineSpending = offlineSpending;
    this.#rates = new CallLimits(new RateLimiter(createSteadyClock(clock)));
    this.#unwatch = engine.watch((event) => {
      if (event.type === "transactionLog") log.usage.observe(event.log, event.log.status);
    });
  }

  /** Loads the keys and the audit log. @throws WalletServiceError `ApiKeyRequired` */
  static async open({
    engine,
    apiKey,
    noApiKey,
    unrestrictedMethods = new Set(),
    clock = wallClock,
    logger = silentLogger,
  }: GuardOptions): Promise<Guard> {
    const keys = await ApiKeys.open(engine.records, clock, { apiKey, noApiKey });
    if (noApiKey && !keys.isOpen) {
      logger.warn(
        "--no-api-key has no effect, because the service has API keys; restart without the flag, and set MC_API_KEY if no key is valid",
      );
    }
    const log = await AuditLog.open(engine.audit, clock);
    const hasLimits = keys.all.some((key) => key.revokedAt === undefined && dependsOnHistory(key));
    const offlineSpending = await OfflineSpending.open({ engine, log, clock, hasLimits });
    const guard = new Guard(engine, keys, log, offlineSpending, clock, unrestrictedMethods);
    guard.#compactUsage().catch((error: unknown) => {
      if (!guard.#closing.signal.aborted)
        logger.warn(
          { err: error },
          "could not read today's payments; they are read again if a limit is reached",
        );
    });
    return guard;
  }

  /** Reads the status of today's payments, so that the finished ones neither use memory nor delay a limit check. */
  async #compactUsage(): Promise<void> {
    for (const { id } of [...this.keys, OPERATOR, ANONYMOUS])
      await this.#payouts.refreshUsage(id, this.#closing.signal);
  }

  /** Checks that a caller has a valid key, before the request is read. @throws WalletServiceError `Unauthorized` */
  authenticate(caller: Caller): void {
    this.#keys.identify(caller.apiKey);
  }

  /**
   * Authorizes a call, and returns a view of the engine that is restricted to what the caller's key allows. The
   * view checks the key again before each transaction, because a payment can wait or be rebuilt.
   *
   * @throws WalletServiceError `Unauthorized`, `Forbidden`, `RateLimited`
   */
  async admit(call: GuardedCall): Promise<WalletEngine> {
    const key = await this.identify(call);
    await this.#logCall(key, call);
    const { scope } = call;
    const views = this.#engines.get(key) ?? new Map<Scope, WalletEngine>();
    const payer = { id: key.id, currentKey: () => this.#reload(key, scope) };
    const view = views.get(scope) ?? engineForKey(this.#engine, this.#payouts, payer);
    this.#engines.set(key, views.set(scope, view));
    return view;
  }

  #reload(key: ApiKey, scope: Scope): ApiKey {
    const current = this.#keys.reload(key);
    if (current.scopes.includes(scope)) return current;
    throw new WalletServiceError("Forbidden", `API key ${key.id} lost the scope ${scope} during this call`);
  }

  /**
   * Authorizes a call in the same way as `admit`, but returns the caller's API key. Use it for calls that do not need
   * the engine and that write their own audit log entries.
   */
  async identify(call: GuardedCall): Promise<ApiKey> {
    const { caller, method, pollId } = call;
    const key = this.#keys.identify(caller.apiKey);
    this.#rates.count(key, pollId);
    const hasScope = hasScopeFor(key, call);
    if (hasScope && !(hasPayoutRules(key) && this.#unrestrictedMethods.has(method))) return key;
    await this.log.add({ by: key.id, action: "called", method, refusal: "Forbidden" });
    const needs = hasScope ? "a key without payout limits" : `the scope ${listScopes(call).join(" or ")}`;
    throw new WalletServiceError(
      "Forbidden",
      `API key ${key.id} may not call ${method}, which requires ${needs}`,
    );
  }

  async #logCall({ id }: ApiKey, { method, scope, pollId }: GuardedCall): Promise<void> {
    if (scope === "read") return;
    const entry = { by: id, action: "called", method } as const;
    await (pollId !== undefined ? this.log.addPolled(entry) : this.log.add(entry));
  }

  /** Returns whether a caller's key still has a scope for the call. Long-lived streams check this regularly. */
  isStillAllowed(call: GuardedCall): boolean {
    try {
      return hasScopeFor(this.#keys.identify(call.caller.apiKey), call);
    } catch (error) {
      if (error instanceof WalletServiceError) return false;
      throw error;
    }
  }

  /** All API keys that were ever created, including revoked ones. */
  get keys(): readonly ApiKey[] {
    return this.#keys.all;
  }

  /**
   * Creates an API key.
   *
   * @throws WalletServiceError `InvalidArgument` if the result would leave no key that can manage API keys.
   */
  async createKey(by: ApiKey, settings: ApiKeySettings): Promise<NewApiKey> {
    const created = await this.#keys.create(settings);
    await this.log.add({ by: by.id, action: "key_created", subject: created.key.id });
    return created;
  }

  /** Changes the settings that are present. @throws WalletServiceError `ApiKeyNotFound`, and any error from `createKey`. */
  async changeKey(by: ApiKey, id: string, changes: Partial<ApiKeySettings>): Promise<ApiKey> {
    const changed = await this.#keys.change(id, changes);
    await this.log.add({ by: by.id, action: "key_changed", subject: id });
    return changed;
  }

  /** Revokes a key permanently. @throws WalletServiceError `ApiKeyNotFound`, and any error from `createKey`. */
  async revokeKey(by: ApiKey, id: string): Promise<ApiKey> {
    const revoked = await this.#keys.revoke(id);
    await this.log.add({ by: by.id, action: "key_revoked", subject: id });
    return revoked;
  }

  /**
   * Approves or rejects a payment that another API key requested.
   *
   * @throws WalletServiceError `ApprovalNotFound`, `Forbidden`, `InvalidArgument`
   */
  decide(by: ApiKey, approval: number, isApproved: boolean): Promise<Approval> {
    return this.#payouts.decide(by, approval, isApproved);
  }

  /** Stops watching the engine. The engine itself stays open. */
  [Symbol.dispose](): void {
    this.#closing.abort();
    this.#unwatch();
    this.#offlineSpending[Symbol.dispose]();
  }
}

/** Returns the scopes that each allow a call, narrowest first. */
function listScopes({ scope, narrowScope }: GuardedCall): readonly Scope[] {
  return narrowScope === undefined ? [scope] : [narrowScope, scope];
}

function hasScopeFor(key: ApiKey, call: GuardedCall): boolean {
  return listScopes(call).some((scope) => key.scopes.includes(scope));
}
