import { publicAddressCodec } from "@mobilecoin-ts/account";
import { concat } from "@mobilecoin-ts/crypto";
import { f, message } from "@mobilecoin-ts/wire";
import { SdkError } from "../../error.ts";
import { migrateRecord, readVersion1State } from "../../migrations/payment-record.ts";
import type { AccountKeys } from "../../signing/account-keys.ts";
import { type PaymentTerms, PURPOSES } from "../model/terms.ts";
import type { Attempt, AttemptSummary } from "./attempt.ts";
import {
  attemptFactFields,
  decodeStored,
  FAILURES,
  outputCodec,
  readAttemptFacts,
  readOutput,
  requireOneOf,
  type StoredAttemptFacts,
  type StoredOutput,
  toStoredOutput,
} from "./record-fields.ts";
import { isCancelled, isOpen, type PaymentState, type PaymentSummary } from "./state.ts";

/** The current record version. Older records are converted when they are read. */
const VERSION = 3;
/**
 * The version of a record whose cancel request is not in the ledger. A reader that would ignore the request rejects it. The
 * record returns to `VERSION` once its payment is paid, cancelled or reopened. A key that is stopped before it has a payment
 * gets such a record with the state `new` and empty terms, which no index lists.
 */
const STOPPED_VERSION = 4;

const VOID_REASONS = [...FAILURES, "discarded", "keyReused", "interrupted"] as const;
const CANCEL_REQUESTS = ["stopped", "barred"] as const;
const PLAIN_STATES = ["new", "unsigned", "prepared", "abandoned", "undecided"] as const;

interface StoredAttempt
  extends StoredAttemptFacts,
    Pick<
      AttemptSummary,
      | "id"
      | "isSigned"
      | "fee"
      | "feeTokenId"
      | "tombstoneBlock"
      | "isDeleted"
      | "unsignedId"
      | "requestedTombstone"
      | "offerTombstone"
    > {
  /** The key images, or the inputs' public keys if the attempt is unsigned, concatenated. */
  readonly spends: Uint8Array;
  /** The position in `PaymentSummary.attempts`, counted from 1, or 0 if the attempt was replaced. */
  readonly position: number;
}

interface StoredRecord {
  readonly version: number;
  readonly id: string;
  readonly terms: Omit<PaymentTerms, "purpose"> & { readonly purpose: string };
  readonly refusal: string | undefined;
  readonly paidIn: bigint | undefined;
  readonly voidReason: string;
  readonly createdAt: bigint;
  readonly state: string;
  readonly revision: number;
  readonly sender: string | undefined;
  readonly ticket: string;
  readonly leaseEnd: bigint;
  readonly paidOutputs: readonly StoredOutput[];
  readonly generation: bigint | undefined;
  readonly hasCollided: boolean;
  readonly attempts: readonly StoredAttempt[];
  readonly keyImage: Uint8Array;
  readonly hasGeneratedId: boolean;
  readonly paidLock: Uint8Array;
  /** The fee that the lock records, or 0 if it is unknown. */
  readonly paidFee: bigint;
  readonly discards: number;
  readonly isWaitDiscarded: boolean;
  readonly isCancelled: boolean;
  readonly cancels: string | undefined;
  readonly cancelRequest: string | undefined;
}

/** Fields 4, 5, 10 and 13 are reserved for the formats that `migrateRecord` reads. */
const recordCodec = message<StoredRecord>("PaymentRecord", {
  version: f.uint32(1),
  id: f.string(2),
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
  refusal: f.string(6, { optional: true }),
  paidIn: f.uint64(7, { optional: true }),
  voidReason: f.string(8),
  createdAt: f.uint64(9),
  state: f.string(11),
  revision: f.uint32(12),
  sender: f.string(14, { optional: true }),
  leaseEnd: f.uint64(30),
  ticket: f.string(31),
  paidOutputs: f.repeated(15, outputCodec),
  generation: f.uint64(16, { optional: true }),
  hasCollided: f.bool(17),
  attempts: f.repeated(
    18,
    message<StoredAttempt>("PaymentAttempt", {
      id: f.string(1),
      isSigned: f.bool(2),
      ...attemptFactFields,
      fee: f.uint64(8),
      feeTokenId: f.uint64(9),
      tombstoneBlock: f.uint64(10),
      spends: f.bytes(11),
      position: f.uint32(12),
      isDeleted: f.bool(13),
      unsignedId: f.string(14, { optional: true }),
      requestedTombstone: f.uint64(30, { optional: true }),
      offerTombstone: f.uint64(31, { optional: true }),
    }),
  ),
  keyImage: f.bytes(19),
  hasGeneratedId: f.bool(20),
  paidLock: f.bytes(21),
  discards: f.uint32(22),
  isWaitDiscarded: f.bool(23),
  paidFee: f.uint64(24),
  isCancelled: f.bool(25),
  cancels: f.string(26, { optional: true }),
  cancelRequest: f.string(27, { optional: true }),
});

export function encodeRecord(record: PaymentSummary): Uint8Array {
  const { state, attempts, generation, cancelRequest } = record;
  return recordCodec.encode({
    ...record,
    version: cancelRequest === undefined || isCancelled(record) ? VERSION : STOPPED_VERSION,
    state: state.kind,
    generation: generation === undefined ? undefined : BigInt(generation),
    sender: "sender" in state ? state.sender : undefined,
    ticket: state.kind === "waiting" ? state.ticket : "",
    leaseEnd: state.kind === "waiting" ? state.leaseEnd : 0n,
    refusal: state.kind === "refused" ? state.result : undefined,
    voidReason: state.kind === "void" ? state.reason : "",
    paidIn: state.kind === "paid" ? state.blockIndex : undefined,
    paidOutputs: state.kind === "paid" ? state.outputs.map(toStoredOutput) : [],
    paidLock: (state.kind === "paid" && state.lock) || new Uint8Array(0),
    paidFee: (state.kind === "paid" && state.fee) || 0n,
    attempts: record.allAttempts.map((attempt) => ({
      ...attempt,
      outputs: attempt.outputs.map(toStoredOutput),
      changeSubaddress: attempt.changeSubaddress,
      isSignedOffline: attempt.isSignedOffline ?? false,
      spends: concat(...attempt.keyImages, ...attempt.inputs),
      position: attempts.findIndex(({ id }) => id === attempt.id) + 1,
    })),
    keyImage: record.keyImage ?? new Uint8Array(0),
    hasGeneratedId: record.hasGeneratedId ?? false,
    isCancelled: isCancelled(record),
    cancels: record.cancels,
    cancelRequest,
  });
}

/**
 * Decodes a payment record. If it has an older format, `embedded` lists the transactions that it contains.
 *
 * @throws SdkError `StoreTooNew` or `StoreDamaged`.
 */
export function decodeRecord(
  account: AccountKeys,
  bytes: Uint8Array,
): { readonly summary: PaymentSummary; readonly embedded?: readonly Attempt[] } {
  const stored = decodeSupported(bytes);
  const { id, createdAt, revision, hasCollided, hasGeneratedId, discards, isWaitDiscarded, cancels } = stored;
  const summary = {
    id,
    terms: { ...stored.terms, purpose: requireOneOf(PURPOSES, stored.terms.purpose) },
    keyImage: splitKeys(stored.keyImage)[0],
    hasGeneratedId,
    state: readState(stored),
    attempts: stored.attempts
      .filter(({ position }) => position > 0)
      .sort((a, b) => a.position - b.position)
      .map(readAttempt),
    allAttempts: stored.attempts.map(readAttempt),
    generation: stored.generation === undefined ? undefined : Number(stored.generation),
    hasCollided,
    discards,
    isWaitDiscarded,
    cancels,
    cancelRequest:
      stored.cancelRequest === undefined ? undefined : requireOneOf(CANCEL_REQUESTS, stored.cancelRequest),
    createdAt,
    revision,
  };
  if (stored.version >= VERSION) return { summary };
  const record = migrateRecord(account, summary, bytes);
  return { summary: record, embedded: record.attempts };
}

/** Decodes the fields of a record that the journal's index needs. Throws the same errors as `decodeRecord`. */
export function decodeHeader(bytes: Uint8Array) {
  const stored = decodeSupported(bytes);
  const { id, createdAt, revision } = stored;
  const state = readState(stored);
  return { id, createdAt, revision, isOpen: isOpen({ state }), isPayment: state.kind !== "new" };
}

function readState(stored: StoredRecord): PaymentState {
  const { state, paidIn, voidReason, refusal, sender } = stored;
  const migrated = readVersion1State(stored);
  if (migrated !== undefined) return migrated;
  if (paidIn !== undefined)
    return {
      kind: "paid",
      blockIndex: paidIn,
      outputs: stored.paidOutputs.map(readOutput),
      lock: splitKeys(stored.paidLock)[0],
      fee: stored.paidFee || undefined,
    };
  if (stored.isCancelled) return { kind: "void", reason: "keyReused", isCancelled: true };
  if (voidReason !== "") return { kind: "void", reason: requireOneOf(VOID_REASONS, voidReason) };
  if (refusal !== undefined) return { kind: "refused", result: refusal };
  if (state === "waiting") return { kind: state, ticket: stored.ticket, leaseEnd: stored.leaseEnd };
  return state === "pending" ? { kind: state, sender } : { kind: requireOneOf(PLAIN_STATES, state) };
}

function readAttempt({ spends, position: _, ...stored }: StoredAttempt): AttemptSummary {
  const keys = splitKeys(spends);
  return {
    ...stored,
    ...readAttemptFacts(stored),
    keyImages: stored.isSigned ? keys : [],
    inputs: stored.isSigned ? [] : keys,
  };
}

function splitKeys(bytes: Uint8Array): readonly Uint8Array[] {
  return Array.from({ length: bytes.length / 32 }, (_, i) => bytes.slice(i * 32, (i + 1) * 32));
}

function decodeSupported(bytes: Uint8Array): StoredRecord {
  const stored = decodeStored(recordCodec, bytes);
  if (stored.version <= STOPPED_VERSION) return stored;
  throw new SdkError(
    "StoreTooNew",
    `a payment is stored in format ${stored.version}, but this release reads formats up to ${STOPPED_VERSION}; update the SDK`,
  );
}
