import { randomUUID } from "node:crypto";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import { SdkError } from "@mobilecoin-ts/sdk";
import type { WalletEngine } from "../engine/engine.ts";
import { WalletServiceError } from "../engine/error.ts";
import type { ApiKey } from "./api-key.ts";
import type { Approval } from "./approval.ts";
import type { AuditLog } from "./audit-log.ts";
import { isSamePayout, type Payout } from "./payout.ts";
import type { CountedPayout } from "./payout-book.ts";
import { needsApproval, requireAllowedPayees, requireWithinLimits } from "./payout-rules.ts";

/** A payment with the name under which it is made once. */
interface NamedPayout extends Payout {
  readonly idempotencyKey: string;
}

/**
 * Holds each API key to what it may pay, before anything is built or sent. Decisions are made one after the other, and each is in the
 * audit log before it is acted upon: they stand after a restart, and of two payments at the same moment the second knows the first.
 */
export class PayoutGuard {
  readonly #engine: WalletEngine;
  readonly #log: AuditLog;
  readonly #decisions = new TaskQueue();
  /** How many calls are at work on each payment. */
  readonly #underWay = new Map<string, number>();

  constructor(engine: WalletEngine, log: AuditLog) {
    this.#engine = engine;
    this.#log = log;
  }

  /**
   * Has a payment made, if the key may pay it.
   *
   * @param make is given the idempotency key to make it under
   * @throws WalletServiceError `PayeeNotAllowed`, `LimitExceeded`, `ApprovalNeeded`, `ApprovalRefused`; SdkError `IdempotencyKeyReused`;
   * what `make` throws
   */
  async pay<T>(key: ApiKey, wanted: Payout, make: (idempotencyKey: string) => Promise<T>): Promise<T> {
    const payout = await this.#decisions.run(async () => {
      const allowed = await this.#allow(key, wanted);
      this.#countCalls(allowed, 1);
      return allowed;
    });
    try {
      const made = await make(payout.idempotencyKey);
      this.#countCalls(payout, -1);
      return made;
    } catch (error) {
      this.#countCalls(payout, -1);
      // Where this cannot be stored, the payment goes on to count: nothing is paid beyond a limit by it.
      await this.voidUnmade(payout).catch(() => {});
      throw error;
    }
  }

  /** No longer counts a payment of which nothing was built, or whose transactions have failed for good. */
  async voidUnmade(payout: Pick<Payout, "accountId" | "idempotencyKey">): Promise<void> {
    await this.#decisions.run(async () => {
      if (
        this.#underWay.has(nameOf(payout)) ||
        this.#logsOf(payout).some(({ status }) => status !== "failed")
      ) {
        return;
      }
      const counted = this.#log.payouts.allCounted.filter((one) => nameOf(one.payout) === nameOf(payout));
      for (const one of counted) await this.#discount(one);
    });
  }

  /** The same for what failed while the service was not there to see it. */
  async voidFailed(): Promise<void> {
    await this.#decisions.run(() => this.#discountFailed());
  }

  /** Stops counting payouts whose transactions have all failed. Returns whether there were any. */
  async #discountFailed(): Promise<boolean> {
    const failed = [...this.#log.payouts.allCounted].filter(({ payout }) => {
      const logs = this.#logsOf(payout);
      // Without a log, the service may have stopped while building it, or its account may have been removed.
      const hasFailed = logs.length > 0 && logs.every(({ status }) => status === "failed");
      return hasFailed && !this.#underWay.has(nameOf(payout));
    });
    for (const one of failed) await this.#discount(one);
    return failed.length > 0;
  }

  /**
   * Approves or refuses what another API key wants to pay.
   *
   * @throws WalletServiceError `ApprovalNotFound`, `Forbidden` where it is the same key, `InvalidArgument` where it is too late
   */
  decide(key: ApiKey, id: number, isApproved: boolean): Promise<Approval> {
    return this.#decisions.run(async () => {
      const approval = this.#log.approval(id);
      if (approval === undefined) {
        throw new WalletServiceError("ApprovalNotFound", "no approval of the last days has this id", {
          data: { id },
        });
      }
      if (approval.by === key.id) {
        throw new WalletServiceError("Forbidden", "another API key than the one that pays has to approve");
      }
      if (approval.status !== "pending") {
        throw new WalletServiceError("InvalidArgument", `this approval is ${approval.status} already`);
      }
      const action = isApproved ? "approval_given" : "approval_refused";
      await this.#log.add({ by: key.id, action, approval: id });
      return this.#log.approval(id) ?? approval;
    });
  }

  async #allow(key: ApiKey, wanted: Payout): Promise<NamedPayout> {
    const { idempotencyKey = randomUUID() } = wanted;
    const payout = { ...wanted, idempotencyKey };
    const counted = this.#log.payouts.counted(key.id, payout);
    if (counted !== undefined && !isSamePayout(counted, payout)) {
      throw new SdkError(
        "IdempotencyKeyReused",
        "the idempotency key stands for another payment, of another amount or to somebody else; take a new key for each payment",
      );
    }
    if (counted !== undefined || this.#isSent(wanted)) return payout;
    const approval = await this.#requireRules(key, wanted);
    await this.#log.add({ by: key.id, action: "payout_allowed", payout, approval: approval?.id });
    return payout;
  }

  async #requireRules(key: ApiKey, payout: Payout): Promise<Approval | undefined> {
    try {
      requireAllowedPayees(key, payout);
      requireWithinLimits(key, payout, (tokenId) => this.#log.spentToday(key.id, tokenId));
    } catch (error) {
      if (!(error instanceof WalletServiceError)) throw error;
      // A log shows a failure shortly before the event that frees its amount arrives.
      if (error.code === "LimitExceeded" && (await this.#discountFailed()))
        return this.#requireRules(key, payout);
      await this.#log.add({ by: key.id, action: "payout_refused", refusal: error.code, payout });
      throw error;
    }
    return needsApproval(key, payout) ? this.#requireApproval(key, payout) : undefined;
  }

  async #requireApproval(key: ApiKey, payout: Payout): Promise<Approval> {
    const asked = this.#log.approvalFor(key.id, payout);
    if (asked?.status === "approved") return asked;
    if (asked?.status === "refused") {
      throw new WalletServiceError("ApprovalRefused", `API key ${asked.decidedBy} has refused this payment`, {
        data: { approval: asked.id },
      });
    }
    const id = asked?.id ?? (await this.#log.add({ by: key.id, action: "approval_asked", payout }));
    throw new WalletServiceError(
      "ApprovalNeeded",
      `another API key has to approve this payment (approval ${id}): make the same call again when it has`,
      { data: { approval: id }, retryable: true },
    );
  }

  async #discount({ by, payout, approval }: CountedPayout): Promise<void> {
    await this.#log.add({ by, action: "payout_void", payout, approval });
  }

  /** Whether the payment has left already, and nothing more of it can. */
  #isSent(payout: Payout): boolean {
    return this.#logsOf(payout).some(({ status }) => status === "pending" || status === "succeeded");
  }

  #logsOf({ accountId, idempotencyKey }: Pick<Payout, "accountId" | "idempotencyKey">) {
    return idempotencyKey === undefined ? [] : this.#engine.transactionLogs({ accountId, idempotencyKey });
  }

  #countCalls(payout: NamedPayout, change: number): void {
    const name = nameOf(payout);
    const calls = (this.#underWay.get(name) ?? 0) + change;
    if (calls === 0) this.#underWay.delete(name);
    else this.#underWay.set(name, calls);
  }
}

function nameOf({ accountId, idempotencyKey }: Pick<Payout, "accountId" | "idempotencyKey">): string {
  return `${accountId} ${idempotencyKey}`;
}
