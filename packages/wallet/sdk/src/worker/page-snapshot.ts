import type { Amount } from "@mobilecoin-ts/transaction";
import { attachToken, NO_BALANCE } from "../account/no-balance.ts";
import type { Balance, Freshness, Snapshot } from "../account/snapshot.ts";
import { preventProxy } from "../prevent-proxy.ts";
import { readTokenId } from "../token-id.ts";
import type { PageTxOut, ReceivedSnapshot } from "./sent-snapshot.ts";

/**
 * The page's view of a `Snapshot`. Balances are available synchronously. Members that need the full output list query
 * the worker and return promises.
 */
export class PageSnapshot {
  /**
   * The block count to which the wallet was synced. The snapshot reflects the ledger through block `blockCount - 1`.
   */
  readonly blockCount: Snapshot["blockCount"];
  /** How far the snapshot and the wallet's services are behind the network. */
  readonly freshness: Freshness;
  /**
   * Which of the account's incoming payments this snapshot includes. Check it before presenting a zero balance as
   * final.
   */
  readonly coverage: Snapshot["coverage"];
  /**
   * The hex spend public keys of subaddresses that are in use but not tracked. See `Snapshot.untrackedSubaddresses`.
   */
  readonly untrackedSubaddresses: Snapshot["untrackedSubaddresses"];
  /** The balances in smallest units, by token id. */
  readonly balances: Snapshot["balances"];
  readonly #remote: ReceivedSnapshot;

  constructor(received: ReceivedSnapshot) {
    preventProxy(this, "PageSnapshot");
    this.blockCount = received.blockCount;
    this.freshness = received.freshness;
    this.coverage = received.coverage;
    this.untrackedSubaddresses = received.untrackedSubaddresses;
    this.balances = received.balances;
    this.#remote = received;
  }

  /** A counter that changes whenever the account receives or spends an output. See `Snapshot.revision`. */
  get revision(): number {
    return this.#remote.revision;
  }

  /**
   * Returns the balance of one token.
   *
   * @param tokenId The token. Defaults to 0 (MOB).
   * @returns The balance in smallest units, which is zero if the account has never received the token.
   * @example
   * ```ts
   * import type { PageWallet } from "@mobilecoin-ts/client/worker";
   *
   * declare const wallet: PageWallet;
   *
   * const { spendable } = (await wallet.sync()).balance(1n); // In millionths of an eUSD.
   * ```
   */
  balance(tokenId = 0n): Balance {
    return this.balances.get(readTokenId(tokenId)) ?? NO_BALANCE;
  }

  /**
   * Returns the balance as amounts with their token, for `formatAmount` or a payment.
   *
   * @param tokenId The token. Defaults to 0 (MOB).
   * @returns The `total`, `spendable` and `unverified` amounts.
   * @example
   * ```ts
   * import { formatAmount, type PageWallet } from "@mobilecoin-ts/client/worker";
   *
   * declare const wallet: PageWallet;
   *
   * document.title = formatAmount((await wallet.sync()).amounts().total);
   * ```
   */
  amounts(tokenId = 0n): Readonly<Record<keyof Balance, Amount>> {
    return attachToken(this.balance(tokenId), readTokenId(tokenId));
  }

  /** The account's unspent outputs. See `Snapshot.unspent`. */
  get unspent(): Promise<readonly PageTxOut[]> {
    return this.#remote.unspent();
  }

  /** The account's outputs. See `Snapshot.outputs`. */
  get outputs(): Promise<readonly PageTxOut[]> {
    return this.#remote.outputs();
  }

  /**
   * Returns the balances of each subaddress.
   *
   * See `Snapshot.balancesBySubaddress`.
   *
   * @returns The balances in smallest units, by subaddress index and then by token id.
   * @example
   * ```ts
   * import type { PageWallet } from "@mobilecoin-ts/client/worker";
   *
   * declare const wallet: PageWallet;
   *
   * for (const [index, balances] of await wallet.snapshot.balancesBySubaddress()) console.log(index, balances.get(0n));
   * ```
   */
  balancesBySubaddress(): Promise<ReturnType<Snapshot["balancesBySubaddress"]>> {
    return this.#remote.balancesBySubaddress();
  }

  /**
   * Returns received payments, grouped by the payment request id in their memos.
   *
   * The payer chooses that id, so check each entry's token, amount and `subaddressIndex` against the request.
   *
   * @returns The entries for each request id. A request without payments has no key.
   * @throws `HistoryPaged` if the wallet was opened with `history: "paged"`.
   * @example
   * ```ts
   * import type { PageWallet } from "@mobilecoin-ts/client/worker";
   *
   * declare const wallet: PageWallet;
   * declare const requestId: bigint;
   *
   * const entries = (await wallet.snapshot.paidRequests()).get(requestId) ?? [];
   * ```
   */
  paidRequests(): Promise<ReturnType<Snapshot["paidRequests"]>> {
    return this.#remote.paidRequests();
  }

  /**
   * Returns the snapshot at an earlier block count.
   *
   * See `Snapshot.at`.
   *
   * @param blockCount The number of blocks to include.
   * @returns The snapshot through block `blockCount - 1`.
   * @throws Any error from `Snapshot.at`.
   * @example
   * ```ts
   * import type { PageWallet } from "@mobilecoin-ts/client/worker";
   *
   * declare const wallet: PageWallet;
   *
   * const previous = await wallet.snapshot.at(wallet.blockCount - 1n);
   * ```
   */
  async at(blockCount: bigint): Promise<PageSnapshot> {
    return new PageSnapshot(await this.#remote.at(blockCount));
  }
}
