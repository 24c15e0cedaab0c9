import type { Snapshot } from "../sync/snapshot.ts";
import type { WalletTxOut } from "../sync/wallet-tx-out.ts";
import type { WalletEvent } from "../wallet/wallet-events.ts";
import type { FromWorker, PageWallet } from "./page-wallet.ts";

/** What a page says to a worker, with a port, when it wants a wallet. */
export const WALLET_WANTED = "mobilecoin-wallet";

/** An output without the secret that opens its commitment. */
export interface PageTxOut extends Omit<WalletTxOut, "amount"> {
  readonly amount: Pick<WalletTxOut["amount"], "value" | "tokenId">;
}

/** A snapshot as it is sent: what is long is asked for. */
export interface SentSnapshot extends Pick<Snapshot, "blockCount" | "freshness" | "coverage" | "balances"> {
  readonly outputs: () => readonly PageTxOut[];
  readonly balancesBySubaddress: Snapshot["balancesBySubaddress"];
  readonly activity: Snapshot["activity"];
  readonly paidRequests: Snapshot["paidRequests"];
  readonly at: (blockCount: bigint) => SentSnapshot;
}

/** The same in the page. */
export type ToldSnapshot = FromWorker<SentSnapshot>;

type Told<T> = T extends { readonly snapshot: unknown }
  ? Omit<T, "snapshot"> & { readonly snapshot: ToldSnapshot }
  : T;

/** What an open wallet has at hand, as the page gets it whenever it has changed. */
export type ToldState = Told<Pick<PageWallet, "address" | "openPayments" | "rebuilt" | "snapshot">>;

export type ToldEvent = Told<FromWorker<WalletEvent>>;

/** An open wallet as the page gets it. */
export interface ServedWallet {
  readonly methods: Omit<
    PageWallet,
    keyof ToldState | "events" | "merge" | "recover" | "sync" | typeof Symbol.asyncDispose
  > & {
    readonly merge: (...how: Parameters<PageWallet["merge"]>) => Promise<ReturnType<PageWallet["merge"]>>;
    readonly sync: (...how: Parameters<PageWallet["sync"]>) => Promise<void>;
    readonly recover: (...how: Parameters<PageWallet["recover"]>) => Promise<void>;
    readonly events: (...how: Parameters<PageWallet["events"]>) => Promise<AsyncGenerator<ToldEvent>>;
  };
  readonly state: ToldState;
}
