/** Outputs from which each run assembles its first blocks. They are created once and shared by all runs. */
import { Scalar } from "@mobilecoin-ts/curve";
import { blockVersion, createTxOut, fakeFogHint, type TxOut } from "@mobilecoin-ts/transaction";
import { FuzzRandom } from "../../fuzz/random.ts";
import { fogUserOf, hintFor } from "./fog-hints.ts";
import {
  ADVERSARY,
  CHAT_ACCOUNTS,
  CHAT_HOLDERS,
  type Holder,
  isOwn,
  MAIN,
  PARTNER,
  SAVINGS,
  UNTRACKED,
} from "./parties.ts";

export const BLOCK_VERSION = blockVersion(4);
export const COIN_VALUE = 1_000_000n;
/**
 * The random bytes from which a reused transaction private key is derived. If the partner uses this key in an offer,
 * the offer's outputs duplicate existing outputs that were created with the same key.
 */
export const REPEATED_ENTROPY = new Uint8Array(64).fill(5);

const stream = new FuzzRandom(0, 0);
const random = (length: number) => stream.bytes(length);

function coin(holder: Holder, tokenId: bigint, how: { isRepeated?: true; isHidden?: true } = {}): TxOut {
  const usesFog = isOwn(holder) || CHAT_HOLDERS.includes(holder);
  return createTxOut({
    blockVersion: BLOCK_VERSION,
    amount: { value: COIN_VALUE, tokenId },
    recipient: holder.address,
    eFogHint: usesFog && !how.isHidden ? hintFor(holder, random) : fakeFogHint(random),
    txPrivateKey: how.isRepeated && Scalar.random(() => REPEATED_ENTROPY.slice()),
    random,
  }).txOut;
}

const coins = (count: number, holder: Holder, tokenId: bigint) =>
  Array.from({ length: count }, () => coin(holder, tokenId));

/** The adversaries' funds, which also serve as ring decoys. */
export const ADVERSARY_COINS = [...coins(24, ADVERSARY, 0n), ...coins(8, ADVERSARY, 1n)];
export const MAIN_COINS = [coin(MAIN, 0n, { isRepeated: true }), ...coins(2, MAIN, 0n)];
export const SECOND_TOKEN_COINS = coins(2, MAIN, 1n);
export const SAVINGS_COINS = [coin(SAVINGS, 0n)];
/** Funds that were received by a non-Fog wallet and that Fog therefore cannot find. */
export const NON_FOG_COINS = [coin(MAIN, 0n, { isHidden: true })];
export const PARTNER_COINS = [coin(PARTNER, 0n, { isRepeated: true }), ...coins(2, PARTNER, 1n)];
/** Funds that are deposited at the end of a run if the account cannot afford its remaining payments. */
export const TOP_UP_COINS = [coin(MAIN, 0n), coin(MAIN, 1n)];
export const CHAT_COINS = CHAT_ACCOUNTS.flatMap(({ main }) => coins(3, main, 0n));
/** More outputs than one transaction can spend on this small ledger. */
export const FRAGMENTED_COINS = coins(18, MAIN, 0n);
/** With the adversaries' funds, the ledger has 44 outputs, so that a transaction has four inputs throughout a round of merges. */
export const ROUND_COINS = FRAGMENTED_COINS.slice(0, 12);
export const CHAT_SECOND_TOKEN_COINS = CHAT_ACCOUNTS.flatMap(({ main }) => coins(1, main, 1n));
/** Enough outputs for the first chat account to make two payments that each need a merge. */
export const CHAT_MERGE_COINS = CHAT_ACCOUNTS.slice(0, 1).flatMap(({ main }) => coins(34, main, 0n));
/** A payment that is only in forged blocks. */
export const COUNTERFEIT_COIN = coin(MAIN, 0n);
/** A deposit whose record Fog view may delay or withhold. */
export const UNRELIABLE_COIN = coin(MAIN, 0n);
/** Payments that arrive while wallets follow blocks. */
export const DEPOSITS = [
  ...coins(2, MAIN, 0n),
  UNRELIABLE_COIN,
  coin(MAIN, 0n, { isHidden: true }),
  coin(UNTRACKED, 0n),
];
/** A payment without a Fog hint, which arrives shortly before a crash or another process's save. */
export const FOLLOWED_COIN = coin(MAIN, 0n, { isHidden: true });

/** Returns whether every Fog wallet that tracks an output's subaddress must receive its record. */
export function isAlwaysDelivered(txOut: TxOut): boolean {
  return txOut !== UNRELIABLE_COIN && fogUserOf(txOut) !== undefined;
}
