import type { WalletTxOut } from "../account/outputs/wallet-tx-out.ts";
import type { Snapshot } from "../account/snapshot.ts";

/** An output as the page receives it. It omits the amount commitment's blinding factor. */
export interface PageTxOut extends Omit<WalletTxOut, "amount"> {
  /** The decrypted value in smallest units, with its token. */
  readonly amount: Pick<WalletTxOut["amount"], "value" | "tokenId">;
}

/** The form in which the worker sends a snapshot to the page. Large lists are fetched on demand. */
export interface SentSnapshot
  extends Pick<
    Snapshot,
    "blockCount" | "freshness" | "coverage" | "untrackedSubaddresses" | "revision" | "balances"
  > {
  /** Identifies a snapshot among the objects that a page receives. */
  readonly isSnapshot: true;
  readonly outputs: () => readonly PageTxOut[];
  readonly unspent: () => readonly PageTxOut[];
  readonly balancesBySubaddress: Snapshot["balancesBySubaddress"];
  readonly paidRequests: Snapshot["paidRequests"];
  readonly at: (blockCount: bigint) => SentSnapshot;
}

/** The page-side representation of a `SentSnapshot`. */
export type ReceivedSnapshot = {
  readonly [Name in keyof SentSnapshot]: SentSnapshot[Name] extends (...args: infer Args) => infer Result
    ? (...args: Args) => Promise<Result extends SentSnapshot ? ReceivedSnapshot : Result>
    : SentSnapshot[Name];
};
