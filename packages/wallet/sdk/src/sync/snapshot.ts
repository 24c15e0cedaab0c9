import type { PublicAddress } from "@mobilecoin-ts/account";
import type { BlockCount } from "@mobilecoin-ts/transaction";
import type { AccountKeys } from "../signing/account-keys.ts";
import type { AccountSource, ServiceHeights } from "./account-source.ts";
import { type ActivityEntry, activityOf } from "./activity.ts";
import type { Coverage } from "./coverage.ts";
import type { UnverifiedTxOut, WalletTxOut } from "./wallet-tx-out.ts";

/** How many blocks a service may be behind the others before a wallet says so. */
const LAG_LIMIT = 2n;

/** How up to date the services are that a wallet asks. */
export interface Freshness extends ServiceHeights {
  /** By how many blocks what the snapshot tells is behind the most that any server was heard to have. */
  readonly behind: bigint;
  readonly isLagging: boolean;
  /** The kind of `Snapshot.coverage`. With `fogOnly`, the account may have more funds even if `behind` is 0. */
  readonly coverage: Coverage["kind"];
}

/** What an account has of one token, in smallest units. */
export interface Balance {
  /** All that is unspent at the snapshot's block. */
  readonly total: bigint;
  /** What payments can take now: no payment under way has hold of it, and it is no gift or offer. */
  readonly spendable: bigint;
  /**
   * What the account received beside that, and may have spent: the most that it can be. Of wallets with view keys only, until a signer
   * has told the key images.
   */
  readonly unverified: bigint;
}

interface SnapshotOptions {
  readonly blockCount: BlockCount;
  readonly coverage: Coverage;
  /** Lists spent outputs too, so it is called only on demand. */
  readonly outputs: () => readonly WalletTxOut[];
  readonly unspent: readonly WalletTxOut[];
  /** The tokens of `outputs`. */
  readonly tokenIds: readonly bigint[];
  readonly unverified: readonly UnverifiedTxOut[];
  readonly heights: ServiceHeights;
  /** Those of the outputs that payments can take. */
  readonly spendable: ReadonlySet<WalletTxOut>;
  readonly activity: (
    outputs: readonly WalletTxOut[],
    unverified: readonly UnverifiedTxOut[],
    contacts: ReadonlyMap<string, PublicAddress>,
  ) => readonly ActivityEntry[];
}

/** What an account has, true at one block. It never changes; the wallet makes another. */
export class Snapshot {
  /** All that is told here was true when the ledger had so many blocks, the last of them block `blockCount - 1`. */
  readonly blockCount: BlockCount;
  readonly freshness: Freshness;
  /** Which payments to the account this snapshot can include. Check it before presenting a zero balance as final. */
  readonly coverage: Coverage;
  /** What was received beside that and may have been spent since, oldest first: see `Balance.unverified`. */
  readonly unverified: readonly UnverifiedTxOut[];
  /** By token id. */
  readonly balances: ReadonlyMap<bigint, Balance>;
  readonly #options: SnapshotOptions;

  constructor(options: SnapshotOptions) {
    const { blockCount, coverage, unspent, unverified, heights } = options;
    this.#options = options;
    this.blockCount = blockCount;
    this.coverage =
      coverage.kind === "recovered" && coverage.blockCount > blockCount
        ? { ...coverage, blockCount }
        : coverage;
    this.unverified = unverified;
    const behind = heights.known > blockCount ? heights.known - blockCount : 0n;
    this.freshness = { ...heights, behind, isLagging: behind > LAG_LIMIT, coverage: coverage.kind };
    this.balances = balancesOf(sharesOf(unspent, options), options.tokenIds);
  }

  /** All outputs received in these blocks, oldest first. The first access decodes the account's spent history. */
  get outputs(): readonly WalletTxOut[] {
    return this.#options.outputs();
  }

  /** What there is of a token; nothing where none was ever received. */
  balance(tokenId = 0n): Balance {
    return this.balances.get(tokenId) ?? NO_BALANCE;
  }

  /** Balances of each subaddress that ever received something, by its index, then by token id. */
  balancesBySubaddress(): ReadonlyMap<bigint, ReadonlyMap<bigint, Balance>> {
    const bySubaddress = Map.groupBy(
      sharesOf(this.outputs, this.#options),
      ([{ subaddressIndex }]) => subaddressIndex,
    );
    return new Map(
      [...bySubaddress]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([index, shares]) => [index, balancesOf(shares)]),
    );
  }

  /** What was received and paid, oldest first; senders are named where `contacts` know their address. */
  activity(contacts: ReadonlyMap<string, PublicAddress> = new Map()): readonly ActivityEntry[] {
    return this.#options.activity(this.outputs, this.unverified, contacts);
  }

  /**
   * Returns the received payments that name a payment request, by request id. The payer chooses that id, so check each entry's
   * token, amount and `subaddressIndex` against the request.
   */
  paidRequests(): ReadonlyMap<bigint, readonly ActivityEntry[]> {
    const paid = new Map<bigint, ActivityEntry[]>();
    for (const entry of this.activity()) {
      const { kind, paymentRequestId: id } = entry;
      if (kind === "received" && id !== undefined) paid.set(id, [...(paid.get(id) ?? []), entry]);
    }
    return paid;
  }

  /** The same account when the ledger had fewer blocks. @throws RangeError for more blocks than this snapshot knows. */
  at(blockCount: BlockCount): Snapshot {
    if (blockCount < 0n || blockCount > this.blockCount) {
      throw new RangeError(`the snapshot knows ${this.blockCount} blocks, not ${blockCount}`);
    }
    const outputs = this.outputs
      .filter((output) => output.blockIndex < blockCount)
      .map((output) =>
        output.spentIn === undefined || output.spentIn < blockCount
          ? output
          : { ...output, spentIn: undefined, spentAt: undefined },
      );
    const unverified = this.unverified.filter((output) => output.blockIndex < blockCount);
    return new Snapshot({
      ...this.#options,
      ...{ blockCount, unverified, outputs: () => outputs },
      unspent: outputs.filter(({ spentIn }) => spentIn === undefined),
      tokenIds: outputs.map(({ amount }) => amount.tokenId),
    });
  }
}

/** Captures the current state of an account. `isReserved` selects the unspent outputs that payments cannot use now. */
export function takeSnapshot(
  account: AccountKeys,
  source: AccountSource,
  isReserved: (output: WalletTxOut) => boolean,
  consensusHeight = 0n,
): Snapshot {
  const { blockCount, coverage, tokenIds, unverified } = source.outputs;
  return new Snapshot({
    ...{ blockCount, coverage, tokenIds, unverified },
    heights:
      source.heights.known < consensusHeight ? { ...source.heights, known: consensusHeight } : source.heights,
    outputs: source.outputs.captureOutputs(),
    unspent: source.outputs.unspent(),
    spendable: new Set(source.outputs.spendable().filter((output) => !isReserved(output))),
    activity: (some, others, contacts) => activityOf(account, some, contacts, others),
  });
}

/** Of a token that was never received. */
export const NO_BALANCE: Balance = { total: 0n, spendable: 0n, unverified: 0n };

/** An output, and what its token's balance has of it. */
type Share = readonly [output: UnverifiedTxOut, balance: Balance];

function sharesOf(
  outputs: readonly WalletTxOut[],
  { unverified, spendable }: SnapshotOptions,
): readonly Share[] {
  return [
    ...outputs.map((output): Share => {
      const { value } = output.amount;
      const total = output.spentIn === undefined ? value : 0n;
      return [output, { total, spendable: spendable.has(output) ? value : 0n, unverified: 0n }];
    }),
    ...unverified.map((output): Share => [output, { ...NO_BALANCE, unverified: output.amount.value }]),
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
