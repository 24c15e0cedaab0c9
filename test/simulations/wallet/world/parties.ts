/** The keys of all parties. They are the same in every run, so that derived values can be cached across seeds. */
import {
  AccountKey,
  BURN_VIEW_PRIVATE_KEY,
  burnAddress,
  CHANGE_SUBADDRESS,
  GIFT_CODE_SUBADDRESS,
  type PublicAddress,
} from "@mobilecoin-ts/account";
import { Point, type Scalar } from "@mobilecoin-ts/curve";
import { AUTHORITY_SPKI } from "./report-signers.ts";

/** An address that can hold outputs, with the view key that opens them. */
export interface Holder {
  readonly name: string;
  readonly address: PublicAddress;
  readonly viewKey: Scalar;
  /** The subaddress index, if the address belongs to the account under test. */
  readonly subaddress?: bigint;
}

const keysFrom = (byte: number) => AccountKey.fromRootEntropy(new Uint8Array(32).fill(byte));

/** The account under test. */
export const ACCOUNT = keysFrom(1);
const FOG = { reportUrl: "fog://fog.test", reportId: "", authoritySpki: AUTHORITY_SPKI };
export const FOG_ACCOUNT = ACCOUNT.withFog(FOG);
/** The counterparty of gifts and swaps. */
export const PARTNER_KEYS = keysFrom(2);
/**
 * The keys of a single account whose subaddresses serve as payees and adversaries. The subaddresses look unrelated to
 * each other. Because they share one account, the oracle has fewer view keys to try.
 */
export const STRANGER_KEYS = keysFrom(3);

function holder(name: string, keys: AccountKey, index: bigint): Holder {
  const base = { name, address: keys.subaddress(index), viewKey: keys.viewPrivateKey };
  return keys === ACCOUNT ? { ...base, subaddress: index } : base;
}

/** Returns an address that has the same spend key as `owner`, but whose outputs open with `viewKey`. */
function lookalike(name: string, owner: Holder, viewKey: Scalar): Holder {
  const viewPublicKey = Point.decode(owner.address.spendPublicKey).multiply(viewKey).encode();
  return { name, address: { ...owner.address, viewPublicKey }, viewKey };
}

/** The index of a subaddress that all of the account's wallets track. */
export const SAVINGS_INDEX = 1n;
/** The index of a subaddress that a wallet tracks only after the app has issued it or specified it in `changeTo`. */
export const UNTRACKED_INDEX = 2n ** 40n;

export const MAIN = holder("main", ACCOUNT, 0n);
export const SAVINGS = holder("savings", ACCOUNT, SAVINGS_INDEX);
export const UNTRACKED = holder("untracked", ACCOUNT, UNTRACKED_INDEX);
export const CHANGE = holder("change", ACCOUNT, CHANGE_SUBADDRESS);
export const GIFT = holder("gift", ACCOUNT, GIFT_CODE_SUBADDRESS);
export const PARTNER = holder("partner", PARTNER_KEYS, 0n);
export const ADVERSARY = holder("adversary", STRANGER_KEYS, 0n);
export const PAYEES = ["ann", "ben", "cat"].map((name, i) => holder(name, STRANGER_KEYS, BigInt(i + 1)));
export const BURN: Holder = { name: "burn", address: burnAddress(), viewKey: BURN_VIEW_PRIVATE_KEY };
export const VIEW_LOOKALIKE = lookalike("view-lookalike", ADVERSARY, ACCOUNT.viewPrivateKey);
/** Addresses that share one key with the account, but whose outputs the account cannot spend. */
export const LOOKALIKES = [VIEW_LOOKALIKE, lookalike("spend-lookalike", MAIN, STRANGER_KEYS.viewPrivateKey)];

/** An account of a user in the chat simulation. */
export interface ChatAccount {
  readonly user: string;
  readonly name: string;
  readonly keys: AccountKey;
  readonly fogKeys: AccountKey;
  readonly main: Holder;
  readonly change: Holder;
}

export const CHAT_USERS = ["alice", "bob", "carol"];
/** Each user has a first account, and a second one that can replace it. */
export const CHAT_ACCOUNTS: readonly ChatAccount[] = [1, 2].flatMap((generation) =>
  CHAT_USERS.map((user, i) => {
    const name = `${user}#${generation}`;
    const keys = keysFrom(10 * generation + i);
    const change = holder(`${name}-change`, keys, CHANGE_SUBADDRESS);
    return { user, name, keys, fogKeys: keys.withFog(FOG), main: holder(name, keys, 0n), change };
  }),
);
export const CHAT_HOLDERS = CHAT_ACCOUNTS.flatMap(({ main, change }) => [main, change]);

const PARTNER_GIFT = holder("partner-gift", PARTNER_KEYS, GIFT_CODE_SUBADDRESS);

/** The accounts from whose spend keys the gift holders' one-time keys are hashed. */
export const GIFT_KEYS: ReadonlyMap<Holder, AccountKey> = new Map([
  [GIFT, ACCOUNT],
  [PARTNER_GIFT, PARTNER_KEYS],
]);

export const HOLDERS: readonly Holder[] = [
  ...[MAIN, SAVINGS, UNTRACKED, CHANGE, GIFT, ADVERSARY, ...PAYEES, ...LOOKALIKES, PARTNER, BURN],
  holder("partner-change", PARTNER_KEYS, CHANGE_SUBADDRESS),
  PARTNER_GIFT,
  ...CHAT_HOLDERS,
];

export function isOwn(candidate: Holder | undefined): boolean {
  return candidate?.subaddress !== undefined;
}
