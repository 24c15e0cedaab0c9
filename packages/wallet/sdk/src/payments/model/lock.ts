/**
 * Derives the keys that tie a payment's outputs to its idempotency key.
 *
 * A lock is an output whose public key depends only on the account and the idempotency key. The ledger accepts each
 * output public key only once, so two transactions with the same lock cannot both be confirmed. If a third party takes
 * a lock's key, the payment uses the next key in a sequence, called the next generation. See docs/internals/adr/0009.
 */
import {
  AccountKey,
  CHANGE_SUBADDRESS,
  type PaymentRequest,
  type ViewAccountKey,
} from "@mobilecoin-ts/account";
import { bytesToHex, concat, equalBytes, hkdfSha512, utf8 } from "@mobilecoin-ts/crypto";
import { type Point, Scalar } from "@mobilecoin-ts/curve";
import type { Tx } from "@mobilecoin-ts/transaction";
import { type AccountKeys, viewKeyOf } from "../../signing/account-keys.ts";
import { formatRandomKey } from "./random-key.ts";
import { canonicalLeg, canonicalTerms, type Leg, lockNameOf, type NamedTerms } from "./terms.ts";

const DOMAIN = "mobilecoin-ts payment lock";
/** The domain separator for the lock key of generation 0, and for the keys of `legacyLegKey`. */
const LEGACY_DOMAIN = "mobilecoin-ts payment made once";

/**
 * The length of a lock's memo in bytes. The constants below are offsets into it. Unused memos and destination memos
 * leave the last 24 bytes free for the `Stamp`.
 */
const MEMO_LENGTH = 66;
const FEE_AT = 34;
const TERMS_AT = 42;
const VARIANT_AT = 50;
const MAC_AT = 58;
export const TAG_LENGTH = 8;

/** The payment metadata stored in the last 24 bytes of a lock output's memo. */
export interface Stamp {
  readonly hasSameTerms: boolean;
  /** The bytes used to derive the keys for the payment's required outputs. See `PaymentKeys.variantOf`. */
  readonly variant: Uint8Array;
  /**
   * The payment's fee. It is meaningful only for a dedicated lock output, not for a change output that serves as the
   * lock.
   */
  readonly fee: bigint;
  /** Whether this memo was authenticated with the spend key. Always false for a view-only wallet. */
  readonly isAuthentic: boolean;
}

/** The transaction private key of a lock output, and its 32-byte public key. */
export interface LockKeyPair {
  readonly privateKey: Scalar;
  readonly publicKey: Uint8Array;
}

/** Derives the output keys and the lock memo of one payment. */
export class PaymentKeys {
  readonly #account: AccountKeys;
  readonly #id: string;
  readonly #termsTag: Uint8Array;
  readonly #changeSpendKey: Point;

  constructor(account: AccountKeys, payment: NamedTerms) {
    const { terms } = payment;
    const id = lockNameOf(payment);
    this.#account = account;
    this.#id = id;
    this.#termsTag = this.#derive(TAG_LENGTH, "terms", canonicalTerms(terms));
    this.#changeSpendKey = changeSpendKeyOf(account);
  }

  /**
   * Returns the transaction private key for a lock output. `generation` is the key's position in the payment's sequence
   * of lock keys. Generation 0 is the key of the change output in the legacy layout.
   */
  lockKey(generation: number): Scalar {
    return deriveLockKey(this.#account, this.#id, generation);
  }

  /** Returns the public key of a lock, which is the same for every subaddress that may receive the output. */
  lockPublicKey(generation: number): Uint8Array {
    return this.#changeSpendKey.multiply(this.lockKey(generation)).encode();
  }

  /**
   * Derives the variant from a memo fingerprint. The variant is an input to `legKeys`, so different memos produce
   * different output keys. As a result, two different memos are never encrypted with the same keystream.
   */
  variantOf(fingerprint: string): Uint8Array {
    return this.#derive(TAG_LENGTH, "variant", fingerprint);
  }

  /**
   * Returns a transaction private key for each required output (leg). The keys do not depend on the order of the legs.
   */
  legKeys(legs: readonly Leg[], variant: Uint8Array): readonly Scalar[] {
    const names = legs.map(canonicalLeg);
    const context = bytesToHex(concat(this.#termsTag, variant));
    return names.map((name, i) => {
      const repetition = names.slice(0, i).filter((earlier) => earlier === name).length;
      return Scalar.fromBytesWide(this.#derive(64, "leg", context, name, repetition));
    });
  }

  /**
   * Returns the key of a required output (leg) if the lock has no `Stamp` to state a variant in. That is the case at
   * block version 0, for a gift whose change is the lock, and for every payment in the legacy layout.
   */
  legacyLegKey({ recipient, amount }: Leg, position: number): Scalar {
    const terms = utf8(` ${position} ${amount.value} ${amount.tokenId}`);
    return deriveLegacyKey(
      this.#account,
      this.#id,
      utf8("output"),
      recipient.viewPublicKey,
      recipient.spendPublicKey,
      terms,
    );
  }

  /**
   * Returns the memo for a dedicated lock output, meaning one that is not also the change. The memo contains only
   * pseudorandom bytes and the fee, which is public.
   */
  lockMemo(variant: Uint8Array, fee: bigint): Uint8Array {
    const memo = new Uint8Array(MEMO_LENGTH);
    new DataView(memo.buffer).setBigUint64(FEE_AT, fee);
    return this.stamp(memo, variant);
  }

  /**
   * Returns a copy of `memo` with a `Stamp` in its last 24 bytes. `memo` must be an unused memo or a destination memo.
   */
  stamp(memo: Uint8Array, variant: Uint8Array): Uint8Array {
    const signed = concat(memo.subarray(0, TERMS_AT), this.#termsTag, variant);
    return concat(signed, this.#mac(signed));
  }

  /** Returns whether the terms tag of a `Stamp` belongs to this payment. */
  hasTermsTag(tag: Uint8Array): boolean {
    return equalBytes(tag, this.#termsTag);
  }

  /** Reads the `Stamp` from an unused memo or a destination memo. Returns undefined if there is none. */
  readStamp(memo: Uint8Array): Stamp | undefined {
    if (memo.subarray(TERMS_AT).every((byte) => byte === 0)) return undefined;
    const hasMac = equalBytes(memo.subarray(MAC_AT), this.#mac(memo.subarray(0, MAC_AT)));
    return {
      hasSameTerms: this.hasTermsTag(memo.subarray(TERMS_AT, VARIANT_AT)),
      variant: memo.slice(VARIANT_AT, MAC_AT),
      fee: new DataView(memo.buffer, memo.byteOffset).getBigUint64(FEE_AT),
      isAuthentic: hasMac && this.#account instanceof AccountKey,
    };
  }

  /**
   * Computes a MAC with the spend key. A view-only wallet uses its view key instead. Its MAC does not authenticate the
   * message, but the bytes are still pseudorandom.
   */
  #mac(message: Uint8Array): Uint8Array {
    const account = this.#account;
    const key = account instanceof AccountKey ? account.spendPrivateKey : account.viewPrivateKey;
    const info = concat(utf8("mac"), message, utf8(this.#id));
    return hkdfSha512({ salt: DOMAIN, key: key.toBytes(), info, length: TAG_LENGTH });
  }

  #derive(length: number, ...parts: readonly (string | number)[]): Uint8Array {
    return derive(this.#account, length, ...parts, this.#id);
  }
}

/**
 * Returns whether a transaction has the output that ties it to an idempotency key of an account. The check needs no
 * journal, and covers the first eight public keys that this output can have. It does not validate the transaction.
 */
export function hasIdempotencyKey(tx: Tx, account: AccountKey | ViewAccountKey, key: string): boolean {
  for (const lock of listLocks(account, key))
    if (tx.prefix.outputs.some(({ publicKey }) => equalBytes(publicKey, lock))) return true;
  return false;
}

/** Yields the first eight public keys that the lock of an idempotency key can have. */
export function* listLocks(account: AccountKeys, key: string): Generator<Uint8Array> {
  for (let generation = 0; generation < 8; generation++)
    yield changeSpendKeyOf(account)
      .multiply(deriveLockKey(account, key, generation))
      .encode();
}

/** Returns the keys of the lock at a position in a series (see `SeriesLocks`). */
export function deriveSeriesLock(account: AccountKeys, name: string, position: number): LockKeyPair {
  const privateKey = Scalar.fromBytesWide(derive(account, 64, "series", position, name));
  return { privateKey, publicKey: changeSpendKeyOf(account).multiply(privateKey).encode() };
}

/**
 * Returns the idempotency key with which an account pays a payment request. The key has the random format, so the change
 * is its lock. It covers all terms, so a requester cannot cause builds with different terms under one key.
 */
export function deriveRequestKey(account: AccountKeys, request: PaymentRequest): string {
  const leg = canonicalLeg({ recipient: request.address, amount: request });
  return formatRandomKey(derive(account, 16, "request", leg, String(request.paymentId)));
}

/** Returns the transaction private key of a lock. See `PaymentKeys.lockKey`. */
export function deriveLockKey(account: AccountKeys, id: string, generation: number): Scalar {
  return generation === 0
    ? deriveLegacyKey(account, id, utf8("change"))
    : Scalar.fromBytesWide(derive(account, 64, "lock", generation, id));
}

function derive(account: AccountKeys, length: number, ...parts: readonly (string | number)[]): Uint8Array {
  const info = utf8(JSON.stringify(parts));
  return hkdfSha512({ salt: DOMAIN, key: account.viewPrivateKey.toBytes(), info, length });
}

function deriveLegacyKey(account: AccountKeys, id: string, ...parts: readonly Uint8Array[]): Scalar {
  const info = concat(...parts, utf8(` ${id}`));
  const key = account.viewPrivateKey.toBytes();
  return Scalar.fromBytesWide(hkdfSha512({ salt: LEGACY_DOMAIN, key, info, length: 64 }));
}

const changeSpendKeys = new WeakMap<AccountKeys, Point>();

function changeSpendKeyOf(account: AccountKeys): Point {
  const key = changeSpendKeys.get(account) ?? viewKeyOf(account).subaddressSpendPublicKey(CHANGE_SUBADDRESS);
  changeSpendKeys.set(account, key);
  return key;
}
