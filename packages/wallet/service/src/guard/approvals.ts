import { EventEmitter, once } from "node:events";
import type { Approval } from "./approval.ts";
import { CANCEL_REQUESTED, type GuardEntry } from "./guard-entry.ts";
import { DAY_MS } from "./limit-usage.ts";

/** How long after its request an approval can be granted and used, in milliseconds. */
export const APPROVAL_MS = DAY_MS;

/** How long approvals and their changes are kept in memory, in milliseconds. */
export const MEMORY_MS = 2 * DAY_MS;

export interface TrackedApproval extends Approval {
  /** The idempotency key of the stored payment that last used the approval. */
  readonly usedFor?: string | undefined;
  /** The idempotency key of the stored payment, if the approval was requested for its rebuild. */
  readonly rebuilds?: string;
  /** Whether the approval is `refused` because its payment was cancelled. */
  readonly isCancelled?: boolean;
}

/** An audit log entry that refers to an approval. */
interface ApprovalEvent {
  readonly cursor: string;
  readonly at: number;
  /** The approval's new state. It is undefined if nothing changed, or if the request is no longer in memory. */
  readonly approval: Approval | undefined;
}

/**
 * The recent approvals and their changes, which are derived from the audit log. An approval covers one account, idempotency
 * key, list of payees and amounts, and redemption memo, and no higher fee. If its payment fails, it still shows as `used`, but
 * covers another attempt until it expires. A gift's payee is shown as `gift code`, because its address is new in every request.
 */
export class Approvals {
  readonly #byId = new Map<number, TrackedApproval>();
  readonly #events: ApprovalEvent[] = [];
  readonly #emitter = new EventEmitter().setMaxListeners(0);

  /** Applies the next audit log entry. */
  apply(entry: GuardEntry): void {
    const { at, action, payout, approval: id, event } = entry;
    this.#forgetBefore(at - MEMORY_MS);
    if (action === "outflow_found") this.#expireUnkeyed(payout?.accountId, at);
    if (id === undefined) return;
    const approval = applyEntry(id, this.#byId.get(id), entry);
    if (approval !== undefined) this.#byId.set(id, approval);
    this.#events.push({ cursor: String(event), at, approval });
    if (approval !== undefined) this.#emitter.emit("change");
  }

  /** Returns the approvals in the order in which they were requested. */
  list(now: number): readonly TrackedApproval[] {
    return Array.from(this.#byId.values(), (approval) => {
      const isOpen = approval.status === "pending" || approval.status === "approved";
      return isOpen && now >= approval.expiresAt ? { ...approval, status: "expired" } : approval;
    });
  }

  /** Returns whether an approval without an idempotency key was requested by `time`, and may still release a payment. */
  hasUnkeyed(time: number, now: number): boolean {
    return this.list(now).some(({ payout, status, askedAt, expiresAt }) => {
      if (payout.idempotencyKey !== undefined || askedAt > time) return false;
      return status === "approved" || (status === "used" && now < expiresAt);
    });
  }

  /**
   * Returns the changes that follow a cursor. An unknown cursor either precedes all changes in memory or was lost in a
   * restore, so all changes are returned for it.
   */
  listChanges(after?: string): readonly { readonly cursor: string; readonly approval: Approval }[] {
    return this.#events
      .slice(this.#events.findLastIndex(({ cursor }) => cursor === after) + 1)
      .flatMap(({ cursor, approval }) => (approval === undefined ? [] : { cursor, approval }));
  }

  /** Resolves at the next change. @throws AbortError if the signal aborts. */
  async nextChange(signal: AbortSignal): Promise<void> {
    await once(this.#emitter, "change", { signal });
  }

  /**
   * Expires the granted approvals that unlogged spending may have used. Without an idempotency key, nothing would prevent
   * the approved payment from being made again.
   */
  #expireUnkeyed(accountId: string | undefined, at: number): void {
    for (const approval of this.#byId.values()) {
      const { id, payout, status, expiresAt } = approval;
      if (payout.accountId !== accountId || payout.idempotencyKey !== undefined) continue;
      if (status === "approved") this.#byId.set(id, { ...approval, status: "expired" });
      if (status === "used") this.#byId.set(id, { ...approval, expiresAt: Math.min(expiresAt, at) });
    }
  }

  #forgetBefore(time: number): void {
    for (const { id, askedAt } of this.#byId.values()) {
      if (askedAt >= time) break;
      this.#byId.delete(id);
    }
    while ((this.#events[0]?.at ?? time) < time) this.#events.shift();
  }
}

/** Returns an approval's state after an entry, or undefined if the entry does not change it. */
function applyEntry(
  id: number,
  known: TrackedApproval | undefined,
  { at, by, action, payout, refusal, subject }: GuardEntry,
): TrackedApproval | undefined {
  if (action === "approval_asked" && payout !== undefined)
    return {
      id,
      by,
      payout,
      askedAt: at,
      expiresAt: at + APPROVAL_MS,
      status: "pending",
      decidedBy: undefined,
      ...(subject !== undefined && { rebuilds: subject }),
    };
  if (known === undefined) return undefined;
  if (action === "approval_given") return { ...known, status: "approved", decidedBy: by };
  if (action === "approval_refused")
    return { ...known, status: "refused", decidedBy: by, isCancelled: refusal === CANCEL_REQUESTED };
  if (action === "payout_void") return { ...known, status: "approved", usedFor: undefined };
  const usedFor = payout?.idempotencyKey;
  return usedFor === known.usedFor ? undefined : { ...known, status: "used", usedFor };
}
