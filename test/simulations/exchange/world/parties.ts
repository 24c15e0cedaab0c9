/** The accounts of a run, and the rules of its restricted API keys. */
import { AccountKey, encodePrintable, mnemonicFromEntropy, type PublicAddress } from "@mobilecoin-ts/account";

export const TOKENS = [0n, 1n];

/**
 * The unit of order values. An order's value is a multiple of this unit plus the order's number, which identifies the
 * order's output in the ledger.
 */
export const UNIT = 10_000_000n;
/**
 * The extra value to include in a deposit that refills a subaddress. A smaller deposit would be merged into other
 * payments before it could be used.
 */
export const TOP_UP = 500n * UNIT;

/**
 * The number of the first customer. A customer's number is also their subaddress index in every account. Lower indices
 * belong to the exchange.
 */
export const FIRST_CUSTOMER = 2;

export interface Party {
  readonly name: string;
  readonly mnemonic: string;
  readonly key: AccountKey;
}

function party(name: string, fill: number): Party {
  const mnemonic = mnemonicFromEntropy(new Uint8Array(32).fill(fill));
  return { name, mnemonic, key: AccountKey.fromMnemonic(mnemonic) };
}

export const HOT = party("hot", 1);
/** The cold account. The service has only the view keys for this account. */
export const COLD = party("cold", 2);
/** The external account that receives withdrawals, with one subaddress per customer. */
export const OUTSIDE = party("outside", 3);
/** The account that is swept to cold storage. */
export const SHOP = party("shop", 7);
/** The account that was recovered from its phrase. Its old customers' addresses are assigned again while it trades. */
export const RECOVERED = party("recovered", 8);
export const OLD_CUSTOMERS = 6;
/** The account that assigns its addresses in order. The service has it only after the trading day. */
export const RETAIL = party("retail", 9);
export const THIEF = party("thief", 4);

/**
 * An API key with payout rules. No other key spends from this key's account, so the ledger shows what the key has
 * spent.
 */
export interface RestrictedKey {
  readonly account: Party;
  /** The daily spending limits, indexed by token id. */
  readonly dailyLimits?: readonly (bigint | undefined)[];
  readonly approvalAbove?: readonly bigint[];
  readonly maxFee?: bigint;
  /** The subaddresses of `OUTSIDE` that the key may pay. */
  readonly allowedPayees?: readonly number[];
}

export const SUPERVISED_KEY: RestrictedKey = {
  account: party("supervised", 6),
  approvalAbove: [100n * UNIT, 50n * UNIT],
  allowedPayees: [0, 1],
};

export const RESTRICTED_KEYS: readonly RestrictedKey[] = [
  { account: party("limited", 5), dailyLimits: [200n * UNIT, 130n * UNIT], maxFee: 100n * UNIT },
  SUPERVISED_KEY,
];

/** A key whose limit is so low that the fee of a cancellation matters. Sweeps spend only the account's other token. */
export const PETTY_CASH_KEY: RestrictedKey = { account: SHOP, dailyLimits: [undefined, 350n] };

export const EXCHANGE_ACCOUNTS = [
  HOT,
  COLD,
  SHOP,
  RECOVERED,
  ...RESTRICTED_KEYS.map(({ account }) => account),
];

/** The address to which the shop's account is swept. */
export const SWEEP_ADDRESS = b58(addressOf(COLD, 0));

export function addressOf({ key }: Party, subaddress: number): PublicAddress {
  return key.subaddress(BigInt(subaddress));
}

export function b58(address: PublicAddress): string {
  return encodePrintable({ kind: "publicAddress", address });
}
