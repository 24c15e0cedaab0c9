import { compareBytes } from "@mobilecoin-ts/crypto";
import { TransactionError } from "../error.ts";
import type { Amount } from "../tx-out/amount.ts";

/**
 * The party whose balance changes: the signing account, an address identified by its 16-byte short hash, or a swap
 * counterparty.
 */
export type TransactionEntity =
  | { readonly kind: "ourself" }
  | { readonly kind: "address"; readonly addressHash: Uint8Array }
  | { readonly kind: "swap" };

/** The net change that a transaction causes in one entity's balance of one token. */
export interface TransactionBalance {
  readonly entity: TransactionEntity;
  readonly tokenId: bigint;
  /** The change in the token's smallest unit. A negative value means that the entity pays. */
  readonly value: bigint;
}

/** The effects of a transaction, as displayed by a signing device before it signs (02 section 2.20). */
export interface TxSummaryReport {
  /**
   * The balance changes: the signing account first, then addresses sorted by hash, then swaps. Each entity's entries
   * are sorted by token id.
   */
  readonly balances: readonly TransactionBalance[];
  readonly fee: { readonly value: bigint; readonly tokenId: bigint };
  readonly tombstoneBlock: bigint;
}

/** The maximum number of balances in a report. Devices store the report in a fixed-size buffer. */
export const MAX_REPORT_BALANCES = 32;

/** Accumulates a transaction's balance changes per entity, within the limits of a signing device. */
export class TxSummaryBalances {
  readonly #balances = new Map<string, { entity: TransactionEntity; tokenId: bigint; value: bigint }>();

  /** Credits `value` (a u64) to an entity. Throws `BufferOverflow` (area `txSummary`). */
  credit(entity: TransactionEntity, tokenId: bigint, value: bigint): void {
    this.#change(entity, tokenId, value);
  }

  /** Debits `value` (a u64) from an entity. Throws `BufferOverflow` (area `txSummary`). */
  debit(entity: TransactionEntity, tokenId: bigint, value: bigint): void {
    this.#change(entity, tokenId, -value);
  }

  /** Throws `AmountVerificationFailed` (area `txSummary`) unless each token's inputs equal its outputs plus the fee. */
  requireBalanced(fee: Amount): void {
    const totals = new Map([[fee.tokenId, fee.value]]);
    for (const { tokenId, value } of this.#balances.values()) {
      totals.set(tokenId, (totals.get(tokenId) ?? 0n) + value);
    }
    for (const [tokenId, total] of totals) {
      if (total === 0n) continue;
      const message = `the inputs of token ${tokenId} do not equal its outputs plus the fee`;
      throw new TransactionError("txSummary", "AmountVerificationFailed", message, { data: { tokenId } });
    }
  }

  /** Returns the balances in report order. */
  sorted(): TransactionBalance[] {
    return [...this.#balances.values()].sort(
      (a, b) => compareEntities(a.entity, b.entity) || (a.tokenId < b.tokenId ? -1 : 1),
    );
  }

  #change(entity: TransactionEntity, tokenId: bigint, difference: bigint): void {
    const key = `${entity.kind}:${entity.kind === "address" ? entity.addressHash.join() : ""}:${tokenId}`;
    const record = this.#balances.get(key);
    if (record !== undefined) {
      record.value += difference;
      return;
    }
    if (this.#balances.size >= MAX_REPORT_BALANCES) {
      throw new TransactionError(
        "txSummary",
        "BufferOverflow",
        `the report cannot hold more than ${MAX_REPORT_BALANCES} balances`,
        {
          data: { max: MAX_REPORT_BALANCES },
        },
      );
    }
    this.#balances.set(key, { entity, tokenId, value: difference });
  }
}

const ENTITY_ORDER = { ourself: 0, address: 1, swap: 2 };

function compareEntities(a: TransactionEntity, b: TransactionEntity): number {
  if (a.kind === "address" && b.kind === "address") return compareBytes(a.addressHash, b.addressHash);
  return ENTITY_ORDER[a.kind] - ENTITY_ORDER[b.kind];
}
