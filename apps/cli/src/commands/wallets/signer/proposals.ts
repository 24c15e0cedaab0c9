/** The transaction proposals of the wallet service and full-service, in their JSON formats. */
import { bytesToHex, equalBytes, hexToBytes } from "@mobilecoin-ts/crypto";
import {
  type Document,
  formatJson,
  hexBytes,
  list,
  mapOf,
  readJson,
  refuseValue,
  type Shape,
  struct,
  text,
  wrapped,
} from "@mobilecoin-ts/documents";
import { UserError } from "@mobilecoin-ts/operations";
import {
  authenticateMemos,
  decodeTxBlueprint,
  decodeUnsignedTx,
  TransactionError,
  type TxBlueprint,
  type TxSignResponse,
  txCodec,
  txOutCodec,
  type UnsignedTx,
  unsignedTxFromBlueprint,
} from "@mobilecoin-ts/transaction";
import { WireError } from "@mobilecoin-ts/wire";
import type { KeyHolder } from "./key-holder.ts";
import { type MemoPlan, memoPlan } from "./memo-plan.ts";

export type Fields = ReadonlyMap<string, Document>;

/** Returns a read-only schema for a protobuf message in hex. */
function protobuf<T>(decode: (bytes: Uint8Array) => T): Shape<T> {
  return {
    read(value) {
      const digits = text.read(value);
      if (digits.length % 2 !== 0 || /[^0-9a-f]/i.test(digits)) throw refuseValue("is not hexadecimal");
      try {
        return decode(hexToBytes(digits));
      } catch (error) {
        if (!(error instanceof WireError || error instanceof TransactionError)) throw error;
        throw refuseValue(`cannot be decoded: ${error.message}`);
      }
    },
    write: () => null,
  };
}

/**
 * The schema of an object that is copied to the response unchanged. Such objects need no validation, because the
 * summary shown to the user is verified against the transaction itself.
 */
const verbatim: Shape<Fields> = { read: mapOf, write: (fields) => fields };

/** An input or output, whose fields are copied to the response unchanged. */
interface ListedTxo {
  readonly publicKey: Uint8Array;
  readonly fields: Fields;
}

function listedTxos(readPublicKey: (value: Document | undefined) => Uint8Array): Shape<readonly ListedTxo[]> {
  return list({
    read: (value) => ({ publicKey: readPublicKey(value), fields: mapOf(value) }),
    write: ({ fields }) => fields,
  });
}

const inputOutput = wrapped(
  "tx_out_proto",
  protobuf((bytes) => txOutCodec.decode(bytes)),
);
const unsignedInputs = listedTxos((value) => inputOutput.read(value).publicKey);
const outputContexts = listedTxos(wrapped("tx_out_public_key", hexBytes(32)).read);

export interface UnsignedProposal {
  readonly unsigned: UnsignedTx;
  readonly inputs: readonly ListedTxo[];
  readonly payloads: readonly Fields[];
  readonly change: readonly Fields[];
}

const unsignedProposal = struct<UnsignedProposal>({
  unsigned: ["unsigned_tx_proto_bytes_hex", protobuf(decodeUnsignedTx)],
  inputs: ["unsigned_input_txos", unsignedInputs],
  payloads: ["payload_txos", list(verbatim)],
  change: ["change_txos", list(verbatim)],
});

interface BlueprintProposal {
  readonly blueprint: TxBlueprint;
  readonly memo: MemoPlan;
  readonly inputs: readonly ListedTxo[];
  readonly payloads: readonly ListedTxo[];
  readonly change: readonly ListedTxo[];
}

const blueprintProposal = struct<BlueprintProposal>({
  blueprint: ["tx_blueprint_proto_bytes_hex", protobuf(decodeTxBlueprint)],
  memo: ["memo", memoPlan],
  inputs: ["unsigned_input_txos", unsignedInputs],
  payloads: ["payload_txo_contexts", outputContexts],
  change: ["change_txo_contexts", outputContexts],
});

/** Reads an `UnsignedTxProposal`. @param name The file, for error messages. @throws DocumentError */
export function readUnsignedProposal(document: Document, name: string): UnsignedProposal {
  return readJson(formatJson(document), unsignedProposal, { name: `unsigned_tx_proposal in ${name}` });
}

/**
 * Reads full-service's `TxBlueprintProposal`, and writes its memos, which the key holder authenticates.
 *
 * @param name The file, for error messages.
 * @throws DocumentError, TransactionError, or UserError if the proposal lists an output that its blueprint does not have.
 */
export async function readBlueprintProposal(
  document: Document,
  name: string,
  keys: KeyHolder,
): Promise<UnsignedProposal> {
  const { blueprint, memo, inputs, payloads, change } = readJson(formatJson(document), blueprintProposal, {
    name: `tx_blueprint_proposal in ${name}`,
  });
  const unsigned = await authenticateMemos(
    unsignedTxFromBlueprint(blueprint, memo.builder),
    memo.sender,
    keys.memoMac,
  );
  const withTxOut = ({ publicKey, fields }: ListedTxo): Fields => {
    const txOut = unsigned.txPrefix.outputs.find((output) => equalBytes(output.publicKey, publicKey));
    if (txOut !== undefined)
      return new Map([...fields, ["tx_out_proto", bytesToHex(txOutCodec.encode(txOut))]]);
    throw new UserError(`the blueprint in ${name} does not have the listed output ${bytesToHex(publicKey)}`, {
      advice: "nothing was signed; build the blueprint again",
    });
  };
  return { unsigned, inputs, payloads: payloads.map(withTxOut), change: change.map(withTxOut) };
}

/** Returns full-service's `TxProposal`. @throws UserError if the proposal lists an input that its transaction does not spend. */
export function signedProposal(
  { inputs, payloads, change }: UnsignedProposal,
  { tx, txos }: TxSignResponse,
  name: string,
): Fields {
  const inputTxos = inputs.map(({ publicKey, fields }, index) => {
    const spent = txos.find(({ txOutPublicKey }) => equalBytes(txOutPublicKey, publicKey));
    if (spent !== undefined) return new Map([...fields, ["key_image", bytesToHex(spent.keyImage)]]);
    throw new UserError(`the transaction in ${name} does not spend unsigned_input_txos[${index}]`, {
      advice: "nothing was written; build the transaction again",
    });
  });
  const { fee, feeTokenId, tombstoneBlock } = tx.prefix;
  return new Map<string, Document>([
    ["input_txos", inputTxos],
    ["payload_txos", payloads],
    ["change_txos", change],
    ["fee_amount", new Map(Object.entries({ value: `${fee}`, token_id: `${feeTokenId}` }))],
    ["tombstone_block_index", `${tombstoneBlock}`],
    ["tx_proto", bytesToHex(txCodec.encode(tx))],
  ]);
}
