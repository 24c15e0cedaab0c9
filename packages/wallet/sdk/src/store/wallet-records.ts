import type { SealedStore } from "./sealed-store.ts";

/** What a wallet keeps, by kind and id. */
export type WalletRecords = Pick<SealedStore, "get" | "update" | "replace" | "each">;
