import { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { Amount, BlockCount } from "@mobilecoin-ts/transaction";
import { preventProxy } from "../prevent-proxy.ts";
import { type AccountKeys, viewKeyOf } from "../signing/account-keys.ts";
import { sumByToken } from "../sum-by-token.ts";
import { readTokenId } from "../token-id.ts";
import type { AccountSource, ServiceHeights } from "./account-source.ts";
import { attachToken, NO_BALANCE } from "./no-balance.ts";
import { isGift, type UnverifiedTxOut, type WalletTxOut } from "./outputs/wallet-tx-out.ts";
import { groupPaidRequests, type RequestPayment } from "./paid-requests.ts";
import { type Coverage, limitCoverage } from "./state/coverage.ts";

/** The maximum number of blocks that a snapshot can fall behind before it is reported as lagging. */
const LAG_LIMIT = 2n;

/** Describes how up to date a snapshot and the wallet's services are. */
export interface Freshness extends ServiceHeights {
  /**
   * How many blocks the snapshot is behind. It is measured against the highest block count that any server has
   * reported. That includes the consensus nodes. Over Fog or a local ledger, their response can arrive after the sync.
   */
  readonly behind: bigint;
  /**
   * Whether `behind` is more than two blocks, so that recent payments may be missing. With verified blocks, it is also true
   * until the nodes have responded, because a stored scan may be unfinished.
   */
  readonly isLagging: boolean;
  /** The kind of `Snapshot.coverage`. With `fogOnly`, the account may have more funds even if `behind` is 0. */
  readonly coverage: Coverage["kind"];
}

/** An account's balance of one token, in smallest units. */
export interface Balance {
  /** The sum of all unspent outputs at the snapshot's block. */
  readonly total: bigint;
  /**
   * The amount available for new payments. It excludes outputs that are reserved for pending payments, gifts or offers.
   */
  readonly spendable: bigint;
  /**
   * The total value of received outputs whose spent status is unknown. It is not included in `total`. It is nonzero
   * for a view-only wallet until a signer supplies the key images, and while an old output's spend is being checked.
   */
  readonly unverified: bigint;
}

interface SnapshotOptions {
  readonly blockCount: BlockCount;
  readonly coverage: Coverage;
  readonly revision: number;
  readonly untrackedSubaddresses: readonly string[];
  /** Returns all outputs. The list includes spent outputs, so this function is called only on demand. */
  readonly outputs: () => readonly WalletTxOut[];
  readonly isPaged: boolean;
  /** Consecutive snapshots share this list until it changes. */
  readonly unspent: readonly WalletTxOut[];
  /** The ids of the tokens that occur in `outputs`. */
  readonly tokenIds: readonly bigint[];
  readonly unverified: readonly UnverifiedTxOut[];
  readonly heights: ServiceHeights;
  /** Whether the wallet has yet to learn the quorum's height. */
  readonly awaitsQuorum: boolean;
  /** The outputs in `unspent` that are not available for new payments. */
  readonly unavailable: ReadonlySet<WalletTxOut>;
  /** Throws if the app must choose whether to trust Fog before it calls this method. */
  readonly requireTrustChoice: ((method: string) => void) | undefined;
}

/** An immutable view of an account's funds at one block. Get one from `wallet.sync()` or `wallet.snapshot`. */
export class Snapshot {
  /**
   * The block count to which the wallet was synced. The snapshot reflects the ledger through block `blockCount - 1`.
   */
  readonly blockCount: BlockCount;
  /** How far the snapshot and the wallet's services are behind the network. */
  readonly freshness: Freshness;
  /**
   * Which of the account's incoming payments this snapshot includes. Check it before presenting a zero balance as
   * final.
   */
  readonly coverage: Coverage;
  /**
   * The subaddresses that the wallet has seen in use but does not track, as hex spend public keys. If there are any, the
   * balance may be too low, so offer the user `OpenWallet.searchSubaddresses`. Any sender can add a key to this list.
   */
  readonly untrackedSubaddresses: readonly string[];
  /** The received outputs that may or may not be spent, oldest first. See `Balance.unverified`. */
  readonly unverified: readonly UnverifiedTxOut[];
  /** The balances by token id. */
  readonly balances: ReadonlyMap<bigint, Balance>;
  readonly #options: SnapshotOptions;
  #unspent: readonly WalletTxOut[] | undefined;

  constructor(options: SnapshotOptions) {
    preventProxy(this, "Snapshot");
    const { blockCount, coverage, unverified, heights } = options;
    this.#options = options;
    this.blockCount = blockCount;
    this.coverage = limitCoverage(coverage, blockCount);
    this.untrackedSubaddresses = options.untrackedSubaddresses;
    this.unverified = unverified;
    const behind = heights.known > blockCount ? heights.known - blockCount : 0n;
    const isLagging = behind > LAG_LIMIT || options.awaitsQuorum;
    this.freshness = { ...heights, behind, isLagging, coverage: coverage.kind };
    this.balances = balancesOf(listTokenShares(options), options.tokenIds);
  }

  /**
   * A counter that changes whenever the account receives or spends an output, even if its balances stay the same. Use it
   * to decide whether to reload the history. Compare it only between snapshots from `sync` on the same open wallet.
   */
  get revision(): number {
    return this.#options.revision;
  }

  /** The unspent outputs, oldest first, including those that are reserved for payments, gifts or offers. */
  get unspent(): readonly WalletTxOut[] {
    this.#unspent ??= [...this.#options.unspent];
    return this.#unspent;
  }

  /**
   * All outputs received in the blocks that this snapshot covers, oldest first. The first access decodes the account's
   * spent history.
   *
   * @throws SdkError `HistoryPaged` if the wallet was opened with `history: "paged"`.
   */
  get outputs(): readonly WalletTxOut[] {
    return this.#options.outputs();
  }

  /**
   * Returns the balance of one token.
   *
   * @param tokenId The token. Defaults to 0 (MOB).
   * @returns The balance in smallest units, which is zero if the account has never received the token.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * const { spendable } = (await wallet.sync()).balance(1n); // In millionths of an eUSD.
   * ```
   */
  balance(tokenId = 0n): Balance {
    return this.balances.get(readTokenId(tokenId)) ?? NO_BALANCE;
  }

  /**
   * Returns the balance like `balance`, but as amounts with their token, for `formatAmount` or a payment.
   *
   * @param tokenId The token. Defaults to 0 (MOB).
   * @returns The `total`, `spendable` and `unverified` amounts.
   * @example
   * ```ts
   * import { formatAmount, type Snapshot } from "@mobilecoin-ts/client";
   *
   * declare const snapshot: Snapshot;
   *
   * const { total, spendable } = snapshot.amounts();
   * console.log(`${formatAmount(spendable)} of ${formatAmount(total)} available`);
   * ```
   */
  amounts(tokenId = 0n): Readonly<Record<keyof Balance, Amount>> {
    return attachToken(this.balance(tokenId), readTokenId(tokenId));
  }

  /**
   * Returns the balances of each subaddress that has received an output, by subaddress index and then by token id.
   *
   * If the history is paged, subaddresses and tokens whose outputs are all spent are omitted.
   *
   * Change goes to the account package's `CHANGE_SUBADDRESS`, so spending an output deducts its full value from the subaddress
   * that held it.
   *
   * @returns The balances in smallest units.
   * @example
   * ```ts
   * import { formatAmount, type Snapshot } from "@mobilecoin-ts/client";
   *
   * declare const snapshot: Snapshot;
   *
   * for (const [index, balances] of snapshot.balancesBySubaddress()) {
   *   console.log(index, formatAmount({ value: balances.get(0n)?.total ?? 0n, tokenId: 0n }));
   * }
   * ```
   */
  balancesBySubaddress(): ReadonlyMap<bigint, ReadonlyMap<bigint, Balance>> {
    const bySubaddress = Map.groupBy(
      sharesOf(this.#options.isPaged ? this.unspent : this.outputs, this.#options),
      ([{ subaddressIndex }]) => subaddressIndex,
    );
    return new Map(
      [...bySubaddress]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([index, shares]) => [index, balancesOf(shares)]),
    );
  }

  /**
   * Returns received payments, grouped by the payment request id in their memos.
   *
   * The payer chooses that id, so check each entry's token, amount and `subaddressIndex` against the request.
   *
   * @returns The entries for each request id. A request without payments has no key.
   * @throws `TypeError` in Node.js if the wallet syncs through Fog, unless it was opened with `verifyBlocks: false`.
   * @throws `HistoryPaged` if the wallet was opened with `history: "paged"`.
   * @example
   * ```ts
   * import { type OpenWallet, parseAmount } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * const amount = parseAmount("3.5 MOB");
   * const request = wallet.paymentRequest({ amount });
   * // After the customer has paid:
   * const entries = (await wallet.sync()).paidRequests().get(request.id) ?? [];
   * const isPaid = entries.some(
   *   (entry) => entry.kind === "received" && entry.subaddressIndex === 0n && entry.tokenId === amount.tokenId && entry.amount >= amount.value,
   * );
   * ```
   */
  paidRequests(): ReadonlyMap<bigint, readonly RequestPayment[]> {
    this.#options.requireTrustChoice?.("paidRequests");
    return groupPaidRequests([...this.outputs, ...this.unverified]);
  }

  /**
   * Returns the account's snapshot at an earlier block count.
   *
   * @param blockCount The number of blocks to include.
   * @returns The snapshot through block `blockCount - 1`.
   * @throws `RangeError` if `blockCount` is negative or greater than this snapshot's.
   * @throws `HistoryPaged` if the block count is an earlier one, and the wallet was opened with `history: "paged"`.
   * @example
   * ```ts
   * import type { Snapshot } from "@mobilecoin-ts/client";
   *
   * declare const snapshot: Snapshot;
   *
   * const previous = snapshot.at(snapshot.blockCount - 1n);
   * console.log("Change in the last block:", snapshot.balance().total - previous.balance().total);
   * ```
   */
  at(blockCount: BlockCount): Snapshot {
    if (blockCount < 0n || blockCount > this.blockCount) {
      throw new RangeError(`expected a block count between 0 and ${this.blockCount}, got ${blockCount}`);
    }
    if (blockCount === this.blockCount) return this;
    const outputs = this.outputs
      .filter((output) => output.blockIndex < blockCount)
      .map((output) =>
        output.spentIn === undefined || output.spentIn < blockCount
          ? output
          : { ...output, spentIn: undefined, spentAt: undefined },
      );
    const unverified = this.unverified.filter((output) => output.blockIndex < blockCount);
    const unspent = outputs.filter(({ spentIn }) => spentIn === undefined);
    const available = new Set(
      this.#options.unspent.filter((output) => !this.#options.unavailable.has(output)),
    );
    return new Snapshot({
      ...this.#options,
      ...{ blockCount, unverified, outputs: () => outputs },
      unspent,
      unavailable: new Set(unspent.filter((output) => !available.has(output))),
      tokenIds: outputs.map(({ amount }) => amount.tokenId),
    });
  }
}

/**
 * Captures the current state of an account. `isReserved` returns true for unspent outputs that are currently
 * unavailable for payments.
 */
export function takeSnapshot(
  account: AccountKeys,
  source: AccountSource,
  isReserved: (output: WalletTxOut) => boolean,
  consensusHeight = 0n,
  requireTrustChoice?: SnapshotOptions["requireTrustChoice"],
): Snapshot {
  const { blockCount, coverage, revision, tokenIds } = source.outputs;
  // A view-only wallet cannot detect the claim of a gift with a hashed key, so it excludes all gifts from its funds.
  const selectFunds = <Output extends UnverifiedTxOut>(outputs: readonly Output[]) =>
    account instanceof AccountKey || !outputs.some(isGift)
      ? outputs
      : outputs.filter((output) => !isGift(output));
  const unverified = selectFunds(source.outputs.unverified);
  const unspent = selectFunds(source.outputs.sharedUnspent);
  const readOutputs = source.outputs.captureOutputs();
  let outputs: readonly WalletTxOut[] | undefined;
  const untracked = [
    ...source.outputs.listUntracked().map(({ spendPublicKey }) => spendPublicKey),
    ...source.outputs.unqueried.map((index) => viewKeyOf(account).subaddressSpendPublicKey(index).encode()),
  ];
  return new Snapshot({
    ...{ blockCount, coverage, revision, tokenIds, unverified },
    untrackedSubaddresses: [...new Set(untracked.map((key) => bytesToHex(key)))],
    heights:
      source.heights.known < consensusHeight ? { ...source.heights, known: consensusHeight } : source.heights,
    outputs: () => {
      outputs ??= selectFunds(readOutputs());
      return outputs;
    },
    awaitsQuorum: source.followsQuorum === true && source.heights.known === 0n,
    requireTrustChoice,
    isPaged: source.outputs.history.isPaged,
    unspent,
    unavailable: new Set(
      unspent.filter((output) => source.outputs.isSpentSince(output) || isReserved(output)),
    ),
  });
}

/** A contribution to the balance of a token. */
type Share = readonly [owner: { readonly amount: Pick<Amount, "tokenId"> }, balance: Balance];

/** The sums of each shared list of unspent outputs, so that a block which changes none of them adds nothing up. */
const SUMS = new WeakMap<readonly WalletTxOut[], ReadonlyMap<bigint, bigint>>();

function listTokenShares({ unspent, unavailable, unverified }: SnapshotOptions): readonly Share[] {
  const sums = SUMS.get(unspent) ?? sumByToken(unspent);
  SUMS.set(unspent, sums);
  const held = sumByToken([...unavailable]);
  const shares = [...sums].map(([tokenId, total]): Share => {
    const spendable = total - (held.get(tokenId) ?? 0n);
    return [{ amount: { tokenId } }, { total, spendable, unverified: 0n }];
  });
  return [...shares, ...unverified.map(toUnverifiedShare)];
}

function toUnverifiedShare(output: UnverifiedTxOut) {
  return [output, { ...NO_BALANCE, unverified: output.amount.value }] as const;
}

function sharesOf(outputs: readonly WalletTxOut[], { unverified, unavailable }: SnapshotOptions) {
  return [
    ...outputs.map((output) => {
      const total = output.spentIn === undefined ? output.amount.value : 0n;
      return [output, { total, spendable: unavailable.has(output) ? 0n : total, unverified: 0n }] as const;
    }),
    ...unverified.map(toUnverifiedShare),
  ];
}

function balancesOf(
  shares: readonly Share[],
  tokenIds: readonly bigint[] = [],
): ReadonlyMap<bigint, Balance> {
  const balances = new Map(tokenIds.map((tokenId) => [tokenId, NO_BALANCE]));
  for (const [{ amount }, share] of shares) {
    const sum = balances.get(amount.tokenId) ?? NO_BALANCE;
    balances.set(amount.tokenId, {
      total: sum.total + share.total,
      spendable: sum.spendable + share.spendable,
      unverified: sum.unverified + share.unverified,
    });
  }
  return balances;
}
