import { list, optional, type Shape, struct, text, u64 } from "@mobilecoin-ts/documents";
import type { ReadonlySignal } from "@preact/signals";
import type { HistoryEntry } from "../session/session.ts";
import { moment, type VaultData, VaultRecord } from "../vault/records/vault-record.ts";

/** A payment request that the user has created. */
export interface StoredRequest {
  /** The id that matching payments include in their memo. */
  readonly id: bigint;
  readonly code: string;
  /** The amount in smallest units, or undefined if the sender chooses it. */
  readonly amount: bigint | undefined;
  readonly tokenId: bigint;
  readonly note: string;
  readonly at: Date;
}

export const requestsShape: Shape<readonly StoredRequest[]> = list(
  struct<StoredRequest>({
    id: ["id", u64],
    code: ["code", text],
    amount: ["amount", optional(u64)],
    tokenId: ["token_id", u64],
    note: ["note", text],
    at: ["at", moment],
  }),
);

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
