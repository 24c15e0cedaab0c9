import { type PublicAddress, publicAddressCodec } from "@mobilecoin-ts/account";
import type { Scalar } from "@mobilecoin-ts/curve";
import { type Codec, type DecodeLimits, f, fixedBytes, message } from "@mobilecoin-ts/wire";
import { TransactionError } from "../error.ts";
import type { RingMLSAG } from "../proofs/ring-mlsag.ts";
import { ringMLSAGCodec } from "../proofs/ring-mlsag-codec.ts";
import type { InputRing, InputSecret, OnetimeKeyDeriveData, OutputSecret } from "../tx/input-ring.ts";
import type { ReducedTxOut } from "../tx/reduced-tx-out.ts";
import { type TxPrefix, txPrefixCodec } from "../tx/tx.ts";
import { type Amount, amountCodec, type UnmaskedAmount, unmaskedAmountCodec } from "../tx-out/amount.ts";
import { compressedRistrettoCodec, ristrettoPrivateCodec } from "../tx-out/key-codecs.ts";
import { canonicalScalar } from "./signing-data-codec.ts";
import type { TxOutSummaryUnblindingData, TxSummaryUnblindingData } from "./unblinding-data.ts";
import { knownBlockVersion, type UnsignedTx } from "./unsigned-tx.ts";

/**
 * The wire encoding of `UnsignedTx` (02 section 2.20). Messages are first decoded without validation. Missing and
 * invalid fields are rejected when the messages are converted to records (02 section 2.22).
 */

/** The codec for a scalar that has not yet been checked to be canonical. */
const scalarBytesCodec = fixedBytes("CurveScalar", 32);

type KeyDeriveMessage =
  | { readonly case: "onetimePrivateKey"; readonly value: Scalar }
  | { readonly case: "subaddressIndex"; readonly value: bigint };

interface InputSecretMessage {
  readonly onetimeKeyDeriveData: KeyDeriveMessage | undefined;
  readonly amount: Amount | undefined;
  readonly blinding: Uint8Array | undefined;
}

interface OutputSecretMessage {
  readonly amount: Amount | undefined;
  readonly blinding: Uint8Array | undefined;
}

interface SignableRingMessage {
  readonly members: readonly ReducedTxOut[];
  readonly realInputIndex: number;
  readonly inputSecret: InputSecretMessage | undefined;
}

interface PresignedRingMessage {
  readonly mlsag: RingMLSAG | undefined;
  readonly pseudoOutputSecret: OutputSecretMessage | undefined;
}

type RingMessage =
  | { readonly case: "signable"; readonly value: SignableRingMessage }
  | { readonly case: "presigned"; readonly value: PresignedRingMessage };

export interface InputRingMessage {
  readonly ring: RingMessage | undefined;
}

interface UnblindingMessage {
  readonly unmaskedAmount: UnmaskedAmount | undefined;
  readonly address: PublicAddress | undefined;
  readonly txPrivateKey: Scalar | undefined;
}

interface UnsignedTxMessage {
  readonly txPrefix: TxPrefix | undefined;
  readonly rings: readonly InputRingMessage[];
  readonly blockVersion: number;
  readonly txOutUnblindingData: readonly UnblindingMessage[];
}

const inputSecretCodec: Codec<InputSecretMessage> = message<InputSecretMessage>("InputSecret", {
  onetimeKeyDeriveData: f.union({
    onetimePrivateKey: f.message(1, ristrettoPrivateCodec, { optional: true }),
    subaddressIndex: f.fixed64(2, { optional: true }),
  }),
  amount: f.message(3, amountCodec, { optional: true }),
  blinding: f.message(4, scalarBytesCodec, { optional: true }),
});

const outputSecretCodec: Codec<OutputSecretMessage> = message<OutputSecretMessage>("OutputSecret", {
  amount: f.message(1, amountCodec, { optional: true }),
  blinding: f.message(2, scalarBytesCodec, { optional: true }),
});

const reducedTxOutCodec: Codec<ReducedTxOut> = message<ReducedTxOut>("ReducedTxOut", {
  publicKey: f.message(1, compressedRistrettoCodec),
  targetKey: f.message(2, compressedRistrettoCodec),
  commitment: f.message(3, compressedRistrettoCodec),
});

const signableRingCodec: Codec<SignableRingMessage> = message<SignableRingMessage>("SignableInputRing", {
  members: f.repeated(1, reducedTxOutCodec),
  realInputIndex: f.uint32(2),
  inputSecret: f.message(3, inputSecretCodec, { optional: true }),
});

const presignedRingCodec: Codec<PresignedRingMessage> = message<PresignedRingMessage>("PresignedInputRing", {
  mlsag: f.message(1, ringMLSAGCodec, { optional: true }),
  pseudoOutputSecret: f.message(2, outputSecretCodec, { optional: true }),
});

export const inputRingCodec: Codec<InputRingMessage> = message<InputRingMessage>("InputRing", {
  ring: f.union({
    signable: f.message(1, signableRingCodec, { optional: true }),
    presigned: f.message(2, presignedRingCodec, { optional: true }),
  }),
});

const unblindingCodec: Codec<UnblindingMessage> = message<UnblindingMessage>("TxOutSummaryUnblindingData", {
  unmaskedAmount: f.message(1, unmaskedAmountCodec, { optional: true }),
  address: f.message(2, publicAddressCodec, { optional: true }),
  txPrivateKey: f.message(3, ristrettoPrivateCodec, { optional: true }),
});

const unsignedTxCodec: Codec<UnsignedTxMessage> = message<UnsignedTxMessage>("UnsignedTx", {
  txPrefix: f.message(1, txPrefixCodec, { optional: true }),
  rings: f.repeated(2, inputRingCodec),
  blockVersion: f.uint32(4),
  txOutUnblindingData: f.repeated(5, unblindingCodec),
});

const unblindingDataCodec: Codec<TxOutSummaryUnblindingData> = message<TxOutSummaryUnblindingData>(
  "TxOutSummaryUnblindingData",
  {
    unmaskedAmount: f.message(1, unmaskedAmountCodec),
    address: f.message(2, publicAddressCodec, { optional: true }),
    txPrivateKey: f.message(3, ristrettoPrivateCodec, { optional: true }),
  },
);

/** The codec for `TxSummaryUnblindingData`, which is sent to a device along with a summary (02 section 2.20). */
export const txSummaryUnblindingDataCodec: Codec<TxSummaryUnblindingData> = message<TxSummaryUnblindingData>(
  "TxSummaryUnblindingData",
  {
    blockVersion: f.uint32(1),
    outputs: f.repeated(2, unblindingDataCodec),
    inputs: f.repeated(3, unmaskedAmountCodec),
  },
);

/** Encodes an unsigned transaction. This message has only an API encoding. */
export function encodeUnsignedTx(unsigned: UnsignedTx): Uint8Array {
  const rings = unsigned.rings.map((ring) => ({ ring: ringMessage(ring) }));
  return unsignedTxCodec.encode({ ...unsigned, rings }, "wire");
}

/**
 * Decodes an unsigned transaction from an untrusted source.
 *
 * @throws WireError if the bytes are not a valid `UnsignedTx` message.
 * @throws TransactionError in area `unsignedTx`: `MissingField` (with the field's name), `InvalidContents` if a
 * blinding factor is not canonical, or `BlockVersion`.
 */
export function decodeUnsignedTx(bytes: Uint8Array, limits?: Partial<DecodeLimits>): UnsignedTx {
  const unsigned = unsignedTxCodec.decode(bytes, { ...limits, form: "wire" });
  knownBlockVersion(unsigned.blockVersion);
  return {
    txPrefix: present(unsigned.txPrefix, "tx_prefix"),
    rings: unsigned.rings.map(({ ring }, index) => ringRecord(ring, `rings[${index}]`)),
    txOutUnblindingData: unsigned.txOutUnblindingData.map((data, index) => ({
      ...data,
      unmaskedAmount: present(data.unmaskedAmount, `tx_out_unblinding_data[${index}].unmasked_amount`),
    })),
    blockVersion: unsigned.blockVersion,
  };
}

export function ringMessage(ring: InputRing): RingMessage {
  if (ring.kind === "presigned") {
    const { mlsag, pseudoOutputSecret } = ring.ring;
    return { case: "presigned", value: { mlsag, pseudoOutputSecret: secretMessage(pseudoOutputSecret) } };
  }
  const { inputSecret, ...rest } = ring.ring;
  const onetimeKeyDeriveData = keyDeriveMessage(inputSecret.onetimeKeyDeriveData);
  return {
    case: "signable",
    value: { ...rest, inputSecret: { ...secretMessage(inputSecret), onetimeKeyDeriveData } },
  };
}

function keyDeriveMessage(data: OnetimeKeyDeriveData): KeyDeriveMessage {
  return data.kind === "onetimeKey"
    ? { case: "onetimePrivateKey", value: data.privateKey }
    : { case: "subaddressIndex", value: data.index };
}

function secretMessage({ amount, blinding }: OutputSecret): OutputSecretMessage {
  return { amount, blinding: blinding.toBytes() };
}

export function ringRecord(message: RingMessage | undefined, path: string): InputRing {
  const ring = present(message, path);
  const ringPath = `${path}.${ring.case}`;
  if (ring.case === "presigned") {
    const secret = present(ring.value.pseudoOutputSecret, `${ringPath}.pseudo_output_secret`);
    return {
      kind: "presigned",
      ring: {
        mlsag: present(ring.value.mlsag, `${ringPath}.mlsag`),
        pseudoOutputSecret: secretRecord(secret, `${ringPath}.pseudo_output_secret`),
      },
    };
  }
  const { members, realInputIndex } = ring.value;
  const secretPath = `${ringPath}.input_secret`;
  const secret = present(ring.value.inputSecret, secretPath);
  const keyData = present(secret.onetimeKeyDeriveData, `${secretPath}.onetime_key_derive_data`);
  const inputSecret: InputSecret = {
    onetimeKeyDeriveData:
      keyData.case === "onetimePrivateKey"
        ? { kind: "onetimeKey", privateKey: keyData.value }
        : { kind: "subaddressIndex", index: keyData.value },
    ...secretRecord(secret, secretPath),
  };
  return { kind: "signable", ring: { members, realInputIndex, inputSecret } };
}

function secretRecord({ amount, blinding }: OutputSecretMessage, path: string): OutputSecret {
  return {
    amount: present(amount, `${path}.amount`),
    blinding: canonicalScalar(present(blinding, `${path}.blinding`), `${path}.blinding`),
  };
}

export function present<T>(value: T | undefined, field: string): T {
  if (value !== undefined) return value;
  throw new TransactionError("unsignedTx", "MissingField", `${field} is missing`, { data: { field } });
}
