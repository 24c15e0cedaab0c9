import type { Snapshot } from "../sync/snapshot.ts";
import type { WalletTxOut } from "../sync/wallet-tx-out.ts";

/** An output without the blinding factor of its commitment. */
export interface PageTxOut extends Omit<WalletTxOut, "amount"> {
  readonly amount: Pick<WalletTxOut["amount"], "value" | "tokenId">;
}

/** A snapshot as the worker sends it. Large lists are fetched on demand. */
export interface SentSnapshot extends Pick<Snapshot, "blockCount" | "freshness" | "coverage" | "balances"> {
  readonly outputs: () => readonly PageTxOut[];
  readonly balancesBySubaddress: Snapshot["balancesBySubaddress"];
  readonly activity: Snapshot["activity"];
  readonly paidRequests: Snapshot["paidRequests"];
  readonly at: (blockCount: bigint) => SentSnapshot;
}

/** A `SentSnapshot` as the page receives it. */
export type ReceivedSnapshot = {
  readonly [Name in keyof SentSnapshot]: SentSnapshot[Name] extends (...args: infer Args) => infer Result
    ? (...args: Args) => Promise<Result extends SentSnapshot ? ReceivedSnapshot : Result>
    : SentSnapshot[Name];
};
