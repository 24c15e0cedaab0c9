import type { ReadonlySignal } from "@preact/signals";
import type { HistoryEntry } from "../session/session.ts";
import type { StoredRequest } from "../vault/records/request-records.ts";
import { requestsShape } from "../vault/records/request-records.ts";
import { type VaultData, VaultRecord } from "../vault/records/vault-record.ts";

/** An account's payment requests, newest first, stored until the user removes them. */
export class Requests {
  readonly #record: VaultRecord<readonly StoredRequest[]>;

  private constructor(record: VaultRecord<readonly StoredRequest[]>) {
    this.#record = record;
  }

  /** Opens the stored requests. `name` identifies the wallet by account and network. */
  static async open(vault: VaultData, name: string): Promise<Requests> {
    return new Requests(await VaultRecord.open(vault, `requests ${name}`, requestsShape, []));
  }

  get all(): ReadonlySignal<readonly StoredRequest[]> {
    return this.#record.value;
  }

  add(request: StoredRequest): Promise<void> {
    return this.#record.change((all) => [request, ...all]);
  }

  remove(id: bigint): Promise<void> {
    return this.#record.change((all) => all.filter((request) => request.id !== id));
  }
}

/** The payments received for a request. */
export interface RequestState {
  readonly state: "open" | "partial" | "paid";
  /** The total received in the requested token, in its smallest unit. */
  readonly received: bigint;
  /** The incoming payments that refer to the request, in any token, newest first. */
  readonly payments: readonly HistoryEntry[];
}

/**
 * Returns how much of a request has been paid. Anyone who has seen a request can put its id in a memo, so the id alone
 * proves nothing: only the amount received in the requested token counts.
 */
export function requestStateOf(
  { id, amount, tokenId }: Pick<StoredRequest, "id" | "amount" | "tokenId">,
  history: readonly HistoryEntry[],
): RequestState {
  const payments = history.filter(
    (entry) =>
      (entry.kind === "received" || entry.category === "selfTransfer") &&
      entry.paymentRequestId === id &&
      entry.amount > 0n,
  );
  const received = payments.reduce(
    (sum, entry) => (entry.tokenId === tokenId ? sum + entry.amount : sum),
    0n,
  );
  if (received === 0n) return { state: "open", received, payments };
  return { state: received >= (amount ?? 0n) ? "paid" : "partial", received, payments };
}
