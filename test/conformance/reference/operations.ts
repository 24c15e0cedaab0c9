/** The operations that the reference's 8.0 ran on malformed inputs, as this project implements them. */
import { publicAddressCodec } from "@mobilecoin-ts/account";
import {
  bytesToHex,
  checkEd25519PublicKey,
  concat,
  ed25519VerifyStrict,
  hexToBytes,
  schnorrkelVerify,
} from "@mobilecoin-ts/crypto";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import {
  blockCodec,
  blockContentsCodec,
  blockContentsHash,
  blockDataCodec,
  blockFromApi,
  blockMetadataCodec,
  blockSignatureCodec,
  decodeArchiveBlock,
} from "@mobilecoin-ts/ledger";
import { CodedError } from "@mobilecoin-ts/runtime";
import {
  blockVersion,
  decodePackedTx,
  membershipProofCodec,
  mintConfigCodec,
  mintConfigTxCodec,
  mintConfigTxFromApi,
  mintTxCodec,
  mintTxFromApi,
  signedContingentInputCodec,
  signerSetCodec,
  txCodec,
  txHash,
  txOutCodec,
  txOutFromApi,
  txOutHash,
  validateMintConfigTx,
  validateMintTx,
  validateSignedContingentInput,
  validateTransaction,
} from "@mobilecoin-ts/transaction";
import { type Codec, decodeApiMessage } from "@mobilecoin-ts/wire";
import { BlockSchema } from "@mobilecoin-ts/wire/gen/blockchain_pb";
import { MintConfigTxSchema, MintTxSchema, TxOutSchema } from "@mobilecoin-ts/wire/gen/external_pb";
import { codesOf } from "./verdict.ts";

/** Rejects its inputs by throwing or by returning false. If it returns bytes, they are its output. */
type Operation = (...inputs: Uint8Array[]) => unknown;

/** Creates an operation that decodes a message, and returns its new encoding followed by its hash. */
function createRewriter<T>(
  { decode, encode }: Pick<Codec<T>, "decode" | "encode">,
  hash: (value: T) => Uint8Array = () => new Uint8Array(0),
): Operation {
  return (bytes) => {
    const value = decode(bytes);
    return concat(encode(value), hash(value));
  };
}

function readInteger(bigEndian: Uint8Array): bigint {
  return BigInt(`0x${bytesToHex(bigEndian)}`);
}

function readContext(index: Uint8Array, version: Uint8Array) {
  return { blockIndex: readInteger(index), blockVersion: blockVersion(Number(readInteger(version))) };
}

const OPERATIONS: Readonly<Record<string, Operation>> = {
  RistrettoPublic: (bytes) => Point.decode(bytes).encode(),
  RistrettoPrivate: (bytes) => Point.multiplyBase(Scalar.fromBytes(bytes)).encode(),
  CurveScalar: (bytes) => Scalar.fromBytesModOrder(bytes).toBytes(),
  Ed25519Public: (bytes) => {
    checkEd25519PublicKey(bytes);
    return bytes;
  },
  "ed25519.verify": ed25519VerifyStrict,
  "schnorrkel.verify": (key, message, signature) => schnorrkelVerify(key, "context", message, signature),

  // The enclave decodes transactions with `decodePackedTx`.
  Tx: createRewriter({ decode: (bytes) => decodePackedTx(bytes, {}), encode: txCodec.encode }, txHash),
  TxOut: createRewriter(txOutCodec, txOutHash),
  MintTx: createRewriter(mintTxCodec),
  MintConfigTx: createRewriter(mintConfigTxCodec),
  SignedContingentInput: createRewriter(signedContingentInputCodec),
  PublicAddress: createRewriter(publicAddressCodec),
  Block: createRewriter(blockCodec),
  BlockContents: createRewriter(blockContentsCodec, blockContentsHash),
  BlockSignature: createRewriter(blockSignatureCodec),
  BlockMetadata: createRewriter(blockMetadataCodec),
  BlockData: createRewriter(blockDataCodec),

  "api.TxOut": (bytes) => txOutCodec.encode(txOutFromApi(decodeApiMessage(TxOutSchema, bytes))),
  "api.MintTx": (bytes) => mintTxCodec.encode(mintTxFromApi(decodeApiMessage(MintTxSchema, bytes))),
  "api.MintConfigTx": (bytes) =>
    mintConfigTxCodec.encode(mintConfigTxFromApi(decodeApiMessage(MintConfigTxSchema, bytes))),
  "api.Block": (bytes) => blockCodec.encode(blockFromApi(decodeApiMessage(BlockSchema, bytes))),
  "api.ArchiveBlock": (bytes) => blockDataCodec.encode(decodeArchiveBlock(bytes)),

  "validate.Tx": (tx, index, version, minimumFee, ...proofs) =>
    validateTransaction(decodePackedTx(tx, {}), {
      ...readContext(index, version),
      minimumFee: readInteger(minimumFee),
      rootProofs: proofs.map((proof) => membershipProofCodec.decode(proof)),
    }),
  "validate.MintTx": (tx, index, version, config) =>
    validateMintTx(mintTxCodec.decode(tx), mintConfigCodec.decode(config), readContext(index, version)),
  "validate.MintConfigTx": (tx, index, version, governors) =>
    validateMintConfigTx(
      mintConfigTxCodec.decode(tx),
      signerSetCodec.decode(governors),
      readContext(index, version),
    ),
  "validate.SignedContingentInput": (offer) =>
    validateSignedContingentInput(signedContingentInputCodec.decode(offer)),
};

interface Outcome {
  /** The operation's output in hex, or null if it rejected its inputs. */
  readonly output: string | null;
  /** The codes of the error and its causes, outermost first. */
  readonly errors: readonly string[];
}

/** Runs an operation on inputs in hex. Throws if the operation is unknown, or fails with an error that has no code. */
export function runOperation(name: string, inputs: readonly string[]): Outcome {
  const operation = OPERATIONS[name];
  if (operation === undefined) throw new Error(`unknown operation ${name}`);
  try {
    const result = operation(...inputs.map((input) => hexToBytes(input)));
    if (result === false) return { output: null, errors: [] };
    return { output: result instanceof Uint8Array ? bytesToHex(result) : "", errors: [] };
  } catch (error) {
    if (!(error instanceof CodedError)) throw error;
    return { output: null, errors: codesOf(error) };
  }
}
