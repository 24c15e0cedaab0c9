/**
 * Derives the idempotency keys of a payout's rows. The ledger records these keys, so the derivation must never change:
 * a rerun would pay every row again. It depends only on the view key, the run name and the row's identity.
 */
import { bytesToHex, hkdfSha512, utf8 } from "@mobilecoin-ts/crypto";
import type { AccountKeys } from "../../signing/account-keys.ts";

const DOMAIN = "mobilecoin-ts payout";
/** A key starts with the 16 hex digits of its payment intent id. */
const KEY = /^payout-([0-9a-f]{16})[0-9a-f]{24}$/;

/** The identifiers of one row's payment. */
export interface PayoutKey {
  readonly idempotencyKey: string;
  /** The id for the payment's memos. Its upper half identifies the run, and its lower half the row. */
  readonly paymentIntentId: bigint;
}

/** The keys of one run of one account. */
export class PayoutKeys {
  /** The name of the series that orders the run's payments. */
  readonly series: string;
  readonly #secret: Uint8Array;
  readonly #run: string;
  readonly #runTag: string;

  constructor(account: AccountKeys, run: string) {
    this.#secret = account.viewPrivateKey.toBytes();
    this.#run = run.toLowerCase();
    this.series = `payout ${this.#run}`;
    this.#runTag = this.#derive(4, "run");
  }

  /** Returns the keys of the row with this identity. */
  deriveRowKey(identity: string): PayoutKey {
    const digits = this.#runTag + this.#derive(16, "row", identity);
    return { idempotencyKey: `payout-${digits}`, paymentIntentId: BigInt(`0x${digits.slice(0, 16)}`) };
  }

  /** Returns whether a payment intent id belongs to this run. */
  includes(paymentIntentId: bigint): boolean {
    return paymentIntentId >> 32n === BigInt(`0x${this.#runTag}`);
  }

  #derive(length: number, ...parts: readonly string[]): string {
    const info = utf8(JSON.stringify([this.#run, ...parts]));
    return bytesToHex(hkdfSha512({ salt: DOMAIN, key: this.#secret, info, length }));
  }
}

export function isPayoutKey(idempotencyKey: string): boolean {
  return KEY.test(idempotencyKey);
}

/** Returns the payment intent id of a row's idempotency key, or undefined for any other key. */
export function readIntentId(idempotencyKey: string): bigint | undefined {
  const digits = KEY.exec(idempotencyKey)?.[1];
  return digits === undefined ? undefined : BigInt(`0x${digits}`);
}
