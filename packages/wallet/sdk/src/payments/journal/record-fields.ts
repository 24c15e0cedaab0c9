/** The parts of a stored payment record that all format versions share. */
import { type PublicAddress, publicAddressCodec } from "@mobilecoin-ts/account";
import { type Amount, TransactionError, type Tx, txCodec } from "@mobilecoin-ts/transaction";
import { decodeUnsignedTx, encodeUnsignedTx } from "@mobilecoin-ts/transaction/offline";
import { type Codec, f, message, WireError } from "@mobilecoin-ts/wire";
import { SdkError } from "../../error.ts";
import { type RecordedOutput, ROLES } from "../model/outputs.ts";
import type { PreparedPayment } from "../model/prepared-payment.ts";
import { inputsOf, type UnsignedPayment } from "../model/unsigned-payment.ts";
import type { BuiltTransaction } from "./attempt.ts";

export const FAILURES = ["expired", "inputSpent", "outputTaken"] as const;

export interface StoredTransaction {
  readonly signed: PreparedPayment | undefined;
  readonly unsigned: StoredUnsigned | undefined;
}

interface StoredUnsigned extends Omit<UnsignedPayment, "unsigned" | "inputs"> {
  readonly unsigned: Uint8Array;
}

export interface StoredOutput {
  readonly role: string;
  readonly publicKey: Uint8Array;
  readonly amount: Amount | undefined;
  readonly recipient: PublicAddress | undefined;
  /** The output's shared secret, or an empty array if it has none. */
  readonly sharedSecret: Uint8Array;
}

/** The facts about an attempt that cannot be derived from its transaction. */
export interface StoredAttemptFacts {
  readonly outputs: readonly StoredOutput[];
  readonly isExposed: boolean;
  readonly failure: string | undefined;
  readonly changeSubaddress: bigint | undefined;
  readonly isSignedOffline: boolean;
}

export const signedCodec: Codec<PreparedPayment> = message("SignedPayment", {
  tx: f.message<Tx>(1, txCodec),
  txHash: f.bytes(2),
  fee: f.uint64(3),
  tombstoneBlock: f.uint64(4),
  outputPublicKey: f.bytes(5),
  confirmationNumber: f.bytes(6),
});

export const unsignedCodec: Codec<StoredUnsigned> = message("UnsignedPayment", {
  unsigned: f.bytes(1),
  fee: f.uint64(2),
  tombstoneBlock: f.uint64(3),
  outputPublicKey: f.bytes(4),
  confirmationNumber: f.bytes(5),
});

export const outputCodec: Codec<StoredOutput> = message("PaymentOutput", {
  role: f.string(1),
  publicKey: f.bytes(2),
  amount: f.message(3, message<Amount>("Amount", { value: f.uint64(1), tokenId: f.uint64(2) }), {
    optional: true,
  }),
  recipient: f.message(4, publicAddressCodec, { optional: true }),
  sharedSecret: f.bytes(5),
});

export const transactionFields = {
  signed: f.message(1, signedCodec, { optional: true }),
  unsigned: f.message(2, unsignedCodec, { optional: true }),
};

export const attemptFactFields = {
  outputs: f.repeated(3, outputCodec),
  isExposed: f.bool(4),
  failure: f.string(5, { optional: true }),
  changeSubaddress: f.uint64(6, { optional: true }),
  isSignedOffline: f.bool(7),
};

const transactionCodec = message<StoredTransaction>("PaymentTransaction", transactionFields);

export function encodeTransaction(built: BuiltTransaction): Uint8Array {
  return transactionCodec.encode({
    signed: "tx" in built ? built : undefined,
    unsigned: "tx" in built ? undefined : { ...built, unsigned: encodeUnsignedTx(built.unsigned) },
  });
}

/** Decodes a stored transaction. @throws SdkError `StoreDamaged`. */
export function decodeTransaction(bytes: Uint8Array): BuiltTransaction {
  return readTransaction(decodeStored(transactionCodec, bytes));
}

export function readTransaction({ signed, unsigned: stored }: Partial<StoredTransaction>): BuiltTransaction {
  if (signed !== undefined) return signed;
  if (stored === undefined) throw damaged();
  try {
    const unsigned = decodeUnsignedTx(stored.unsigned);
    return { ...stored, unsigned, inputs: inputsOf(unsigned) };
  } catch (cause) {
    throw damaged(cause);
  }
}

export function readAttemptFacts(stored: StoredAttemptFacts) {
  const { outputs, isExposed, failure, changeSubaddress, isSignedOffline } = stored;
  return {
    outputs: outputs.map(readOutput),
    isExposed,
    failure: failure === undefined ? undefined : requireOneOf(FAILURES, failure),
    changeSubaddress,
    isSignedOffline,
  };
}

export function toStoredOutput(output: RecordedOutput): StoredOutput {
  return { ...output, sharedSecret: output.sharedSecret ?? new Uint8Array(0) };
}

export function readOutput({ role, sharedSecret, ...output }: StoredOutput): RecordedOutput {
  return {
    ...output,
    role: requireOneOf(ROLES, role),
    sharedSecret: sharedSecret.length === 0 ? undefined : sharedSecret,
  };
}

/** Decodes a stored message. @throws SdkError `StoreDamaged`. */
export function decodeStored<T>(codec: Codec<T>, bytes: Uint8Array): T {
  try {
    return codec.decode(bytes);
  } catch (cause) {
    throw cause instanceof WireError || cause instanceof TransactionError ? damaged(cause) : cause;
  }
}

export function requireOneOf<const Name extends string>(names: readonly Name[], value: string): Name {
  const name = names.find((one) => one === value);
  if (name === undefined) throw damaged();
  return name;
}

function damaged(cause?: unknown): SdkError {
  return new SdkError("StoreDamaged", "a stored payment cannot be decoded; restore the store from a backup", {
    cause,
  });
}
