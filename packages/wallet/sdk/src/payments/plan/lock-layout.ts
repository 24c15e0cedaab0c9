import { AccountKey, type PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { Point, type RandomBytes, type Scalar } from "@mobilecoin-ts/curve";
import { blockVersion, type MemoBuilder, supports, type TxOut } from "@mobilecoin-ts/transaction";
import { writeChangeIndex } from "@mobilecoin-ts/transaction/internal";
import type { UnsignedTx } from "@mobilecoin-ts/transaction/offline";
import type { AccountKeys } from "../../signing/account-keys.ts";
import type { TransactionSigner } from "../../signing/transaction-signer.ts";
import { legacyLockOf } from "../model/legacy-lock.ts";
import { type LockKeyPair, PaymentKeys, TAG_LENGTH } from "../model/lock.ts";
import { isRandomKey } from "../model/random-key.ts";
import { canonicalLeg, type Leg, lockNameOf } from "../model/terms.ts";
import type { PaymentPlan } from "./planner.ts";

export interface LockChoice {
  /**
   * The third-party outputs that have taken this payment's first lock keys, one per lock generation. The list's length
   * is therefore the first free generation.
   */
  readonly skipped: readonly TxOut[];
  readonly isLegacyLockFree: boolean;
  /**
   * Whether a third party has already used the keys derived for the payment's required outputs (legs). If so, those
   * outputs need random keys.
   */
  readonly hasCollided: boolean;
  /** The first free lock of the payment's series, if it has one. */
  readonly series: LockKeyPair | undefined;
}

/** The output keys and memos for a transaction with a lock, which is the output that enforces the idempotency key. */
export interface LockLayout {
  /** Whether the change is the lock. Otherwise, the lock is an additional output of value 0. */
  readonly isChange: boolean;
  readonly privateKey: Scalar;
  readonly publicKey: Uint8Array;
  /**
   * The keys for a second lock that conflicts with the legacy layout (see `legacyLockOf`). They are set only if the
   * payment needs this lock and the transaction has room for it.
   */
  readonly legacy: LockKeyPair | undefined;
  readonly legKeys: readonly Scalar[];
  /** The memo builder. It writes the intent's memos and adds a `Stamp` to the lock output's memo. */
  readonly memoBuilder: MemoBuilder;
}

interface Payer {
  readonly account: AccountKeys;
  readonly signer: TransactionSigner | undefined;
  readonly random: RandomBytes;
}

/**
 * Returns the output keys and memos for a transaction with a lock, which is the output that enforces the idempotency
 * key. The change is the lock if the key is random, so that the transaction has the usual number of outputs.
 *
 * @param room The number of outputs that can be added after the change. If it is 0, the change serves as the lock.
 */
export function lockLayoutOf(
  payer: Payer,
  plan: PaymentPlan,
  legs: readonly Leg[],
  { skipped, isLegacyLockFree, hasCollided, series }: LockChoice,
  room: number,
): LockLayout {
  const { intent, fee, network } = plan;
  const keys = new PaymentKeys(payer.account, intent);
  const generation = skipped.length;
  const publicKey = keys.lockPublicKey(generation);
  // Payees keep the same outputs when a payment is rebuilt, so that previously issued receipts stay valid.
  const isStable = intent.terms.purpose === "pay" && !hasCollided;
  const variant = isStable ? keys.variantOf(memoFingerprint(payer, plan, legs)) : payer.random(TAG_LENGTH);
  // A gift's change memo has no room for a stamp, and only a stamp can select new keys after a collision.
  const isGift = intent.terms.purpose === "fundGift";
  const isChange = room <= 0 || (isRandomKey(lockNameOf(intent)) && !(isGift && hasCollided));
  const hasStamp = supports(blockVersion(network.blockVersion), "encryptedMemos") && !(isGift && isChange);
  const legacyKey =
    isLegacyLockFree && !isChange && room > 1 ? legacyLockOf(payer.account, keys, intent.terms) : undefined;
  const memos = intent.memoBuilder();
  return {
    isChange,
    legacy: legacyKey && { privateKey: keys.lockKey(0), publicKey: legacyKey },
    privateKey: keys.lockKey(generation),
    publicKey,
    legKeys:
      hasStamp || hasCollided ? keys.legKeys(legs, variant) : legs.map((leg, i) => keys.legacyLegKey(leg, i)),
    memoBuilder: {
      setFee: (amount) => memos.setFee(amount),
      memoForOutput: (amount, recipient, context) => memos.memoForOutput(amount, recipient, context),
      memoForChange(amount, addresses, context) {
        const hasKey = (key: Uint8Array | undefined) =>
          key !== undefined && equalBytes(context.txPublicKey, key);
        if ([isChange ? undefined : publicKey, legacyKey, series?.publicKey].some(hasKey))
          return keys.lockMemo(variant, fee);
        const memo = memos.memoForChange(amount, addresses, context);
        if (!hasKey(publicKey) || !hasStamp) return memo;
        return writeChangeIndex(keys.stamp(memo, variant), intent.terms.changeSubaddress);
      },
    },
  };
}

/**
 * Returns a fingerprint that changes whenever the payees' memos would change. The fingerprint is computed from a sample
 * memo for one payee.
 */
function memoFingerprint(
  { account, signer }: Payer,
  { intent, fee }: PaymentPlan,
  legs: readonly Leg[],
): string {
  const { amount, recipient } = legs.reduce((a, b) => (canonicalLeg(a) <= canonicalLeg(b) ? a : b));
  const memos = intent.memoBuilder();
  memos.setFee({ value: fee, tokenId: amount.tokenId });
  const sample = memos.memoForOutput(amount, recipient, { txPublicKey: new Uint8Array(32) });
  // A view-only wallet blanks its sender memos unless a signer can authenticate them.
  return `${bytesToHex(sample)} ${account instanceof AccountKey || signer?.memoMac !== undefined}`;
}

/**
 * Redirects an output to another of the account's subaddresses, keeping its public key. The amount and the memo stay
 * readable, because the shared secret depends only on the public key and the account's view key.
 */
export function redirectOutput(
  unsigned: UnsignedTx,
  publicKey: Uint8Array,
  from: PublicAddress,
  to: PublicAddress,
): UnsignedTx {
  const offset = Point.decode(to.spendPublicKey).subtract(Point.decode(from.spendPublicKey));
  return replaceTargetKey(unsigned, publicKey, to, (targetKey) =>
    Point.decode(targetKey).add(offset).encode(),
  );
}

/**
 * Replaces the target key of an output.
 *
 * @param address The address that can spend the output afterwards, if there is one.
 */
export function replaceTargetKey(
  unsigned: UnsignedTx,
  publicKey: Uint8Array,
  address: PublicAddress | undefined,
  replace: (targetKey: Uint8Array) => Uint8Array,
): UnsignedTx {
  const { txPrefix, txOutUnblindingData } = unsigned;
  const at = txPrefix.outputs.findIndex((txOut) => equalBytes(txOut.publicKey, publicKey));
  const txOut = txPrefix.outputs[at]!;
  const targetKey = replace(txOut.targetKey);
  return {
    ...unsigned,
    txPrefix: { ...txPrefix, outputs: txPrefix.outputs.with(at, { ...txOut, targetKey }) },
    txOutUnblindingData: txOutUnblindingData.with(at, {
      ...txOutUnblindingData[at]!,
      address,
      txPrivateKey: undefined,
    }),
  };
}
