/** Reads the payment records of release 0.2 (format 1) and release 0.3 (format 2), which contain their transactions. */
import { equalBytes, hexToBytes } from "@mobilecoin-ts/crypto";
import { f, message } from "@mobilecoin-ts/wire";
import { type Attempt, type BuiltTransaction, newAttempt, prefixOf } from "../payments/journal/attempt.ts";
import {
  attemptFactFields,
  decodeStored,
  readAttemptFacts,
  readTransaction,
  type StoredAttemptFacts,
  type StoredTransaction,
  signedCodec,
  transactionFields,
  unsignedCodec,
} from "../payments/journal/record-fields.ts";
import type { PaymentRecord, PaymentState, PaymentSummary } from "../payments/journal/state.ts";
import { PaymentKeys } from "../payments/model/lock.ts";
import { keyedLeg, openOutput, otherOutput } from "../payments/model/outputs.ts";
import type { PreparedPayment } from "../payments/model/prepared-payment.ts";
import { dependsOnKey, legsOf } from "../payments/model/terms.ts";
import type { AccountKeys } from "../signing/account-keys.ts";

interface RetiredFields {
  readonly version: number;
  readonly v1Attempts: readonly PreparedPayment[];
  readonly v1IsSent: boolean;
  readonly v1Unsigned: StoredTransaction["unsigned"];
  readonly v2Attempts: readonly (StoredTransaction & StoredAttemptFacts)[];
}

const retiredCodec = message<RetiredFields>("PaymentRecord", {
  version: f.uint32(1),
  v1Attempts: f.repeated(4, signedCodec),
  v1IsSent: f.bool(5),
  v1Unsigned: f.message(10, unsignedCodec, { optional: true }),
  v2Attempts: f.repeated(
    13,
    message<StoredTransaction & StoredAttemptFacts>("PaymentAttempt", {
      ...transactionFields,
      ...attemptFactFields,
    }),
  ),
});

/**
 * Returns the current form of an older record.
 *
 * @param common The fields that the older formats share with the current one.
 * @throws SdkError `StoreDamaged`.
 */
export function migrateRecord(
  account: AccountKeys,
  common: PaymentSummary,
  bytes: Uint8Array,
): PaymentRecord {
  const stored = decodeStored(retiredCodec, bytes);
  const attempts = stored.v2Attempts.map((attempt) => ({
    ...newAttempt(readTransaction(attempt), []),
    ...readAttemptFacts(attempt),
  }));
  const record = stored.version < 2 ? migrateVersion1(account, common, stored) : { ...common, attempts };
  // These formats recorded a payment's kind only in its id.
  const { id, terms } = common;
  const isCallersId = dependsOnKey(terms) || terms.purpose === "adopted";
  const keyImage = isCallersId ? undefined : /^\w+ ([0-9a-f]{64})/.exec(id)?.[1];
  const { state, generation = 0 } = record;
  const isPaidElsewhere = state.kind === "paid" && record.attempts.length === 0;
  return {
    ...record,
    state: isPaidElsewhere
      ? { ...state, lock: new PaymentKeys(account, record).lockPublicKey(generation) }
      : state,
    allAttempts: record.attempts,
    keyImage: keyImage === undefined ? undefined : hexToBytes(keyImage),
    hasGeneratedId: /^generated-.{32}$/.test(id),
  };
}

/**
 * Returns the state that a version 1 record's header implies, or undefined if the header means the same as today. That
 * version marked a discarded payment as void even if its transaction had left the wallet, and did not name open states.
 */
export function readVersion1State({
  version,
  voidReason,
  paidIn,
  refusal,
}: {
  version: number;
  voidReason: string;
  paidIn: bigint | undefined;
  refusal: string | undefined;
}): PaymentState | undefined {
  if (version >= 2 || paidIn !== undefined) return undefined;
  if (voidReason === "discarded") return { kind: "abandoned" };
  // `migrateRecord` determines which open state it is.
  return voidReason === "" && refusal === undefined ? { kind: "prepared" } : undefined;
}

/**
 * Migrates a version 1 record. That version derived output keys from the terms instead of storing the outputs, and did
 * not record who had seen a transaction.
 */
function migrateVersion1(
  account: AccountKeys,
  payment: PaymentSummary,
  stored: RetiredFields,
): PaymentRecord {
  const { v1Attempts, v1IsSent, v1Unsigned } = stored;
  const { purpose, changeSubaddress } = payment.terms;
  const keys = new PaymentKeys(account, payment);
  const deriveLegs = (fee: bigint) =>
    legsOf(account, payment.terms, fee).map((leg, i) => keyedLeg(leg, keys.legacyLegKey(leg, i)));
  const toAttempt = (built: BuiltTransaction): Attempt => {
    const txOuts = prefixOf(built).outputs;
    const legs = deriveLegs(built.fee).filter((leg) =>
      txOuts.some((out) => equalBytes(out.publicKey, leg.publicKey)),
    );
    const others = txOuts
      .filter(({ publicKey }) => !legs.some((leg) => equalBytes(leg.publicKey, publicKey)))
      .map((txOut) => {
        if (purpose === "adopted") return otherOutput("unknown", txOut.publicKey);
        const amount = openOutput(txOut, account.viewPrivateKey)?.amount;
        const ownRole = legs.length === 0 ? "proceeds" : "change";
        return otherOutput(amount === undefined ? "swapLeg" : ownRole, txOut.publicKey, amount);
      });
    return { ...newAttempt(built, [...legs, ...others], true), changeSubaddress, isSignedOffline: false };
  };
  const unsigned = v1Unsigned === undefined ? [] : [readTransaction({ unsigned: v1Unsigned })];
  const attempts = [...v1Attempts, ...unsigned].map(toAttempt);
  let { state } = payment;
  if (state.kind === "paid") {
    state = {
      ...state,
      outputs: attempts.at(-1)?.outputs ?? (dependsOnKey(payment.terms) ? deriveLegs(0n) : []),
    };
  } else if (state.kind === "prepared") {
    if (v1IsSent) state = { kind: "pending", sender: undefined };
    else if (v1Unsigned !== undefined) state = { kind: "unsigned" };
  }
  return { ...payment, state, attempts, generation: purpose === "adopted" ? undefined : 0 };
}
