import { list, optional, type Shape, struct, text, u64 } from "@mobilecoin-ts/documents";
import { moment } from "./vault-record.ts";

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
