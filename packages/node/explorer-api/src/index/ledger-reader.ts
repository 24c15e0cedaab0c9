import type { LedgerStore } from "@mobilecoin-ts/ledger-store";

/** The explorer's read-only view of the ledger. Another process may be appending blocks to the ledger. */
export type LedgerReader = Pick<
  LedgerStore,
  | "activeMintConfigs"
  | "allActiveMintConfigs"
  | "block"
  | "blockContents"
  | "blockCount"
  | "blockIndexOfTxOut"
  | "blockMetadata"
  | "blockSignature"
  | "keyImageBlockIndex"
  | "txOut"
  | "txOutIndexByPublicKey"
> & {
  /** @internal The blocks of a long sync that are stored, but not visible yet. */
  readonly deferred?: { count(): bigint };
};
