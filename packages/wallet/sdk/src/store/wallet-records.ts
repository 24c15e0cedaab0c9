import type { SealedStore } from "./sealed-store.ts";

/** A wallet's stored records, addressed by kind and id. */
export type WalletRecords = Pick<SealedStore, "get" | "update" | "replace" | "each">;
