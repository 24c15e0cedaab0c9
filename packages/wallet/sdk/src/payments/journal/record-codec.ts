import { type PublicAddress, publicAddressCodec } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { type Amount, TransactionError, type Tx, txCodec } from "@mobilecoin-ts/transaction";
import { decodeUnsignedTx, encodeUnsignedTx } from "@mobilecoin-ts/transaction/offline";
import { type Codec, f, message, WireError } from "@mobilecoin-ts/wire";
import { SdkError } from "../../error.ts";
import type { AccountKeys } from "../../signing/account-keys.ts";
import { PaymentKeys } from "../lock.ts";
import { keyedLeg, openOutput, otherOutput, type RecordedOutput, ROLES } from "../outputs.ts";
import type { PreparedPayment } from "../prepared-payment.ts";
import { legsOf, type NamedTerms, type PaymentTerms, PURPOSES } from "../terms.ts";
import { inputsOf, type UnsignedPayment } from "../unsigned-payment.ts";
import { type Attempt, type BuiltTransaction, newAttempt, prefixOf } from "./attempt.ts";
import type { PaymentRecord, PaymentState } from "./state.ts";

/** The current record version. Release 0.2 wrote version 1, which is converted when it is read. */
const VERSION = 2;

const FAILURES = ["expired", "inputSpent", "outputTaken"] as const;
const VOID_REASONS = [...FAILURES, "discarded", "keyReused"] as const;
const PLAIN_STATES = ["unsigned", "prepared", "abandoned", "undecided"] as const;

interface StoredUnsigned extends Omit<UnsignedPayment, "unsigned" | "inputs"> {
  readonly unsigned: Uint8Array;
}

interface StoredOutput {
  readonly role: string;
  readonly publicKey: Uint8Array;
  readonly amount: Amount | undefined;
  readonly recipient: PublicAddress | undefined;
  /** The output's shared secret, or an empty array if it has none. */
  readonly sharedSecret: Uint8Array;
}

interface StoredAttempt {
  readonly signed: PreparedPayment | undefined;
  readonly unsigned: StoredUnsigned | undefined;
  readonly outputs: readonly StoredOutput[];
  readonly isExposed: boolean;
  readonly failure: string | undefined;
  readonly changeSubaddress: bigint | undefined;
  readonly isSignedOffline: boolean;
}

/** The fields that can be read without decoding any transaction. */
interface StoredSummary {
  readonly version: number;
  readonly id: string;
  readonly paidIn: bigint | undefined;
  readonly voidReason: string;
  readonly createdAt: bigint;
  readonly state: string;
  readonly revision: number;
}

interface StoredRecord extends StoredSummary {
  readonly terms: Omit<PaymentTerms, "purpose"> & { readonly purpose: string };
  readonly refusal: string | undefined;
  readonly attempts: readonly StoredAttempt[];
  readonly sender: string | undefined;
  readonly paidOutputs: readonly StoredOutput[];
  readonly generation: bigint | undefined;
  readonly hasCollided: boolean;
  readonly v1Attempts: readonly PreparedPayment[];
  readonly v1IsSent: boolean;
  readonly v1Unsigned: StoredUnsigned | undefined;
}

const signedCodec: Codec<PreparedPayment> = message("SignedPayment", {
  tx: f.message<Tx>(1, txCodec),
  txHash: f.bytes(2),
  fee: f.uint64(3),
  tombstoneBlock: f.uint64(4),
  outputPublicKey: f.bytes(5),
  confirmationNumber: f.bytes(6),
});

const unsignedCodec: Codec<StoredUnsigned> = message("UnsignedPayment", {
  unsigned: f.bytes(1),
  fee: f.uint64(2),
  tombstoneBlock: f.uint64(3),
  outputPublicKey: f.bytes(4),
  confirmationNumber: f.bytes(5),
});

const outputCodec: Codec<StoredOutput> = message("PaymentOutput", {
  role: f.string(1),
  publicKey: f.bytes(2),
  amount: f.message(3, message<Amount>("Amount", { value: f.uint64(1), tokenId: f.uint64(2) }), {
    optional: true,
  }),
  recipient: f.message(4, publicAddressCodec, { optional: true }),
  sharedSecret: f.bytes(5),
});

const summaryFields = {
  version: f.uint32(1),
  id: f.string(2),
  paidIn: f.uint64(7, { optional: true }),
  voidReason: f.string(8),
  createdAt: f.uint64(9),
  state: f.string(11),
  revision: f.uint32(12),
};

const summaryCodec = message<StoredSummary>("PaymentRecord", summaryFields);

const recordCodec = message<StoredRecord>("PaymentRecord", {
  ...summaryFields,
  terms: f.message(
    3,
    message<StoredRecord["terms"]>("PaymentTerms", {
      purpose: f.string(1),
      tokenId: f.uint64(2),
      amount: f.uint64(3),
      recipients: f.repeated(4, publicAddressCodec),
      detail: f.string(5),
      changeSubaddress: f.uint64(6, { optional: true }),
    }),
  ),
  v1Attempts: f.repeated(4, signedCodec),
  v1IsSent: f.bool(5),
  refusal: f.string(6, { optional: true }),
  v1Unsigned: f.message(10, unsignedCodec, { optional: true }),
  attempts: f.repeated(
    13,
    message<StoredAttempt>("PaymentAttempt", {
      signed: f.message(1, signedCodec, { optional: true }),
      unsigned: f.message(2, unsignedCodec, { optional: true }),
      outputs: f.repeated(3, outputCodec),
      isExposed: f.bool(4),
      failure: f.string(5, { optional: true }),
      changeSubaddress: f.uint64(6, { optional: true }),
      isSignedOffline: f.bool(7),
    }),
  ),
  sender: f.string(14, { optional: true }),
  paidOutputs: f.repeated(15, outputCodec),
  generation: f.uint64(16, { optional: true }),
  hasCollided: f.bool(17),
});

export function encodeRecord({ state, attempts, generation, ...record }: PaymentRecord): Uint8Array {
  return recordCodec.encode({
    ...record,
    ...{ version: VERSION, state: state.kind, v1Attempts: [], v1IsSent: false, v1Unsigned: undefined },
    generation: generation === undefined ? undefined : BigInt(generation),
    sender: state.kind === "pending" ? state.sender : undefined,
    refusal: state.kind === "refused" ? state.result : undefined,
    voidReason: state.kind === "void" ? state.reason : "",
    paidIn: state.kind === "paid" ? state.blockIndex : undefined,
    paidOutputs: state.kind === "paid" ? state.outputs.map(storedOutput) : [],
    attempts: attempts.map(
      ({ built, outputs, isExposed, failure, changeSubaddress, isSignedOffline = false }) => ({
        signed: "tx" in built ? built : undefined,
        unsigned: "tx" in built ? undefined : { ...built, unsigned: encodeUnsignedTx(built.unsigned) },
        ...{ outputs: outputs.map(storedOutput), isExposed, failure, changeSubaddress, isSignedOffline },
      }),
    ),
  });
}

/** Decodes a payment record. @throws SdkError `StoreTooNew` or `StoreDamaged`. */
export function decodeRecord(account: AccountKeys, bytes: Uint8Array): PaymentRecord {
  const stored = decoding(recordCodec, bytes);
  const { id, createdAt, revision, hasCollided } = stored;
  const terms = { ...stored.terms, purpose: oneOf(PURPOSES, stored.terms.purpose) };
  const common = { id, terms, createdAt, revision, hasCollided };
  if (stored.version < VERSION) return { ...common, ...migrate(account, common, stored) };
  return {
    ...common,
    state: stateOf(stored, stored.paidOutputs.map(outputOf)),
    generation: stored.generation === undefined ? undefined : Number(stored.generation),
    attempts: stored.attempts.map(({ signed, unsigned, outputs, isExposed, failure, ...rest }) => ({
      ...rest,
      ...newAttempt(signed ?? unsignedOf(unsigned), outputs.map(outputOf), isExposed),
      failure: failure === undefined ? undefined : oneOf(FAILURES, failure),
    })),
  };
}

/** Decodes the fields of a record that the journal's index needs. Throws the same errors as `decodeRecord`. */
export function decodeSummary(bytes: Uint8Array) {
  const summary = decoding(summaryCodec, bytes);
  const { id, createdAt, revision, paidIn, voidReason, state } = summary;
  return {
    id,
    createdAt,
    revision,
    isOpen: paidIn === undefined && (voidReason === "" || mayStillLand(summary)) && state !== "undecided",
  };
}

function stateOf(stored: StoredRecord, outputs: readonly RecordedOutput[]): PaymentState {
  const { state, paidIn, voidReason, refusal, sender } = stored;
  if (paidIn !== undefined) return { kind: "paid", blockIndex: paidIn, outputs };
  if (voidReason !== "") return { kind: "void", reason: oneOf(VOID_REASONS, voidReason) };
  if (refusal !== undefined) return { kind: "refused", result: refusal };
  return state === "pending" ? { kind: state, sender } : { kind: oneOf(PLAIN_STATES, state) };
}

/**
 * Migrates a version 1 record. That version derived output keys from the terms instead of storing the outputs, and did
 * not record who had seen a transaction.
 */
function migrate(account: AccountKeys, payment: NamedTerms, stored: StoredRecord) {
  const { v1Attempts, v1IsSent, v1Unsigned } = stored;
  const { purpose } = payment.terms;
  const keys = new PaymentKeys(account, payment);
  const legsWith = (fee: bigint) =>
    legsOf(account, payment.terms, fee).map((leg, i) => keyedLeg(leg, keys.legacyLegKey(leg, i)));
  const attemptOf = (built: BuiltTransaction): Attempt => {
    const txOuts = prefixOf(built).outputs;
    const legs = legsWith(built.fee).filter((leg) =>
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
    const { changeSubaddress } = payment.terms;
    return { ...newAttempt(built, [...legs, ...others], true), changeSubaddress, isSignedOffline: false };
  };
  const attempts = [...v1Attempts, ...(v1Unsigned === undefined ? [] : [unsignedOf(v1Unsigned)])].map(
    attemptOf,
  );
  const open = v1IsSent ? "pending" : v1Unsigned === undefined ? "prepared" : "unsigned";
  const outputs =
    attempts.at(-1)?.outputs ?? (purpose === "pay" || purpose === "fundGift" ? legsWith(0n) : []);
  const state: PaymentState = mayStillLand(stored)
    ? { kind: "abandoned" }
    : stateOf({ ...stored, state: open }, outputs);
  return { state, attempts, generation: purpose === "adopted" ? undefined : 0 };
}

/**
 * Returns whether a payment that is stored as void could still be confirmed. Version 1 records marked a discarded
 * payment as void even if its transaction had left the wallet.
 */
function mayStillLand({ version, voidReason }: StoredSummary): boolean {
  return version < VERSION && voidReason === "discarded";
}

function unsignedOf(stored: StoredUnsigned | undefined): UnsignedPayment {
  if (stored === undefined) throw damaged();
  try {
    const unsigned = decodeUnsignedTx(stored.unsigned);
    return { ...stored, unsigned, inputs: inputsOf(unsigned) };
  } catch (cause) {
    throw damaged(cause);
  }
}

function storedOutput(output: RecordedOutput): StoredOutput {
  return { ...output, sharedSecret: output.sharedSecret ?? new Uint8Array(0) };
}

function outputOf({ role, sharedSecret, ...output }: StoredOutput): RecordedOutput {
  return {
    ...output,
    role: oneOf(ROLES, role),
    sharedSecret: sharedSecret.length === 0 ? undefined : sharedSecret,
  };
}

function decoding<T extends StoredSummary>(codec: Codec<T>, bytes: Uint8Array): T {
  let stored: T;
  try {
    stored = codec.decode(bytes);
  } catch (cause) {
    throw cause instanceof WireError || cause instanceof TransactionError ? damaged(cause) : cause;
  }
  if (stored.version <= VERSION) return stored;
  throw new SdkError(
    "StoreTooNew",
    `a payment is stored in format ${stored.version}, but this release reads formats up to ${VERSION}; update the SDK`,
  );
}

function oneOf<const Name extends string>(names: readonly Name[], value: string): Name {
  const name = names.find((one) => one === value);
  if (name === undefined) throw damaged();
  return name;
}

function damaged(cause?: unknown): SdkError {
  return new SdkError("StoreDamaged", "a stored payment cannot be decoded; restore the store from a backup", {
    cause,
  });
}
