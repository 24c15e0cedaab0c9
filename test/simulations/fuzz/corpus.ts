import type { DescMessage } from "@bufbuild/protobuf";
import { ed25519PublicKey, hexToBytes } from "@mobilecoin-ts/crypto";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import type { Codec, FieldOrder } from "@mobilecoin-ts/wire";
import { type SampleChoices, sampleMessage } from "../../../packages/base/wire/src/testing/sample-message.ts";
import { referenceVectors } from "../../conformance/vector-sets.ts";
import { FuzzRandom } from "./random.ts";

// Samples use a fixed seed, so that an input index identifies the same input in every run.
const random = new FuzzRandom(0x5eed, 0);

export const scalars: readonly Uint8Array[] = [
  Scalar.ZERO.toBytes(),
  Scalar.ONE.toBytes(),
  Scalar.ONE.negate().toBytes(),
  ...Array.from({ length: 20 }, () => Scalar.fromBytesWide(random.bytes(64)).toBytes()),
];

export const points: readonly Uint8Array[] = [
  Point.IDENTITY.encode(),
  Point.BASE.encode(),
  ...Array.from({ length: 20 }, () => Point.fromUniformBytes(random.bytes(64)).encode()),
];

export const ed25519Keys: readonly Uint8Array[] = Array.from({ length: 6 }, () =>
  ed25519PublicKey(random.bytes(32)),
);

/**
 * The constraints on byte fields, keyed by message or field name. Each entry is either a list of valid values or a
 * required length.
 */
const CONTENTS: Readonly<Record<string, readonly Uint8Array[] | number>> = {
  RistrettoPrivate: scalars,
  CurveScalar: scalars,
  CompressedRistretto: points,
  KeyImage: points,
  Ed25519Public: ed25519Keys,
  Ed25519Signature: 64,
  RootEntropy: 32,
  TxOutMembershipHash: 32,
  TxOutConfirmationNumber: 32,
  TxHash: 32,
  EncryptedFogHint: 84,
  EncryptedMemo: 66,
  BlockID: 32,
  BlockContentsHash: 32,
  "RevealedTxOut.amount_shared_secret": 32,
  "MintTxPrefix.nonce": 64,
  "MintConfigTxPrefix.nonce": 64,
  "MaskedAmount.masked_token_id": 8,
};

const choices: SampleChoices = {
  below: (limit) => random.below(limit),
  bytes: (length) => random.bytes(length),
  content(message, field) {
    const rule = CONTENTS[`${message}.${field}`] ?? CONTENTS[message];
    if (rule === undefined) return undefined;
    return typeof rule === "number" ? random.bytes(rule) : random.pick(rule);
  },
};

/**
 * Returns random messages of a generated type, encoded in API form. Only messages that `decode` accepts are included.
 */
export function samplesOf(
  schema: DescMessage,
  decode: (bytes: Uint8Array) => unknown,
  count = 24,
): Uint8Array[] {
  const samples: Uint8Array[] = [];
  for (let tries = 0; samples.length < count && tries < 50 * count; tries++) {
    const bytes = sampleMessage(schema, choices);
    try {
      decode(bytes);
    } catch {
      continue;
    }
    samples.push(bytes);
  }
  if (samples.length < count)
    throw new TypeError(`the decoder accepted too few samples of ${schema.typeName}`);
  return samples;
}

/** Returns random messages of a generated type, re-encoded with `codec` in the requested form. */
export function recordSamplesOf<T>(
  schema: DescMessage,
  codec: Codec<T>,
  form: FieldOrder = "store",
  count = 24,
): Uint8Array[] {
  const decode = (bytes: Uint8Array) => codec.decode(bytes, { form: "wire" });
  return samplesOf(schema, decode, count).map((bytes) => codec.encode(decode(bytes), form));
}

/** Returns the string values of `field` from a file of the reference's vectors. Throws if there are none. */
export function vectorTexts(path: string, field: string): string[] {
  const values = referenceVectors
    .rows(path)
    .map((row) => row[field])
    .filter((value) => typeof value === "string");
  if (values.length === 0) throw new Error(`no row of ${path} has a string field named ${field}`);
  return values;
}

/** Returns the hex-decoded values of `field` from a test vector file. */
export function vectorBytes(path: string, field: string): Uint8Array[] {
  return vectorTexts(path, field).map(hexToBytes);
}

/** Returns the samples that `decode` accepts. */
export function acceptedBy<Input>(decode: (input: Input) => unknown, samples: readonly Input[]): Input[] {
  return samples.filter((sample) => {
    try {
      decode(sample);
      return true;
    } catch {
      return false;
    }
  });
}

export function randomBytes(length: number): Uint8Array {
  return random.bytes(length);
}
