import { type PublicAddress, publicAddressCodec } from "@mobilecoin-ts/account";
import type { Scalar } from "@mobilecoin-ts/curve";
import { type Codec, type DecodeLimits, f, message } from "@mobilecoin-ts/wire";
import { type TxIn, txInCodec } from "../tx/tx.ts";
import { type Amount, amountCodec, type UnmaskedAmount, unmaskedAmountCodec } from "../tx-out/amount.ts";
import { ristrettoPrivateCodec } from "../tx-out/key-codecs.ts";
import { encryptedFogHintCodec, type TxOut, txOutCodec } from "../tx-out/tx-out.ts";
import type { PlannedOutput, TxBlueprint, TxBlueprintOutput } from "./tx-blueprint.ts";
import { knownBlockVersion } from "./unsigned-tx.ts";
import {
  type InputRingMessage,
  inputRingCodec,
  present,
  ringMessage,
  ringRecord,
} from "./unsigned-tx-codec.ts";

/** The encoding of `TxBlueprint` (02 section 2.20). As in `UnsignedTx`, missing fields are rejected after decoding. */

const OPTIONAL = { optional: true } as const;

interface PlannedMessage {
  readonly amount: Amount | undefined;
  readonly eFogHint: Uint8Array | undefined;
  readonly txPrivateKey: Scalar | undefined;
}

interface RecipientMessage extends PlannedMessage {
  readonly recipient: PublicAddress | undefined;
}

interface ReservedMessage {
  readonly primaryAddress: PublicAddress | undefined;
  readonly changeSubaddress: PublicAddress | undefined;
  readonly giftCodeSubaddress: PublicAddress | undefined;
}

interface ChangeMessage extends PlannedMessage {
  readonly changeDestination: ReservedMessage | undefined;
}

interface SciMessage {
  readonly output: TxOut | undefined;
  readonly unmaskedAmount: UnmaskedAmount | undefined;
}

interface OutputMessage {
  readonly output:
    | { readonly case: "recipient"; readonly value: RecipientMessage }
    | { readonly case: "change"; readonly value: ChangeMessage }
    | { readonly case: "sci"; readonly value: SciMessage }
    | undefined;
}

interface BlueprintMessage {
  readonly inputs: readonly TxIn[];
  readonly rings: readonly InputRingMessage[];
  readonly outputs: readonly OutputMessage[];
  readonly fee: Amount | undefined;
  readonly tombstoneBlock: bigint;
  readonly blockVersion: number;
}

const plannedFields = {
  amount: f.message(2, amountCodec, OPTIONAL),
  eFogHint: f.message(3, encryptedFogHintCodec, OPTIONAL),
  txPrivateKey: f.message(4, ristrettoPrivateCodec, OPTIONAL),
};

const recipientCodec: Codec<RecipientMessage> = message<RecipientMessage>("TxBlueprintOutputRecipient", {
  recipient: f.message(1, publicAddressCodec, OPTIONAL),
  ...plannedFields,
});

const reservedCodec: Codec<ReservedMessage> = message<ReservedMessage>("ReservedSubaddresses", {
  primaryAddress: f.message(1, publicAddressCodec, OPTIONAL),
  changeSubaddress: f.message(2, publicAddressCodec, OPTIONAL),
  giftCodeSubaddress: f.message(3, publicAddressCodec, OPTIONAL),
});

const changeCodec: Codec<ChangeMessage> = message<ChangeMessage>("TxBlueprintOutputChange", {
  changeDestination: f.message(1, reservedCodec, OPTIONAL),
  ...plannedFields,
});

const sciCodec: Codec<SciMessage> = message<SciMessage>("TxBlueprintOutputSci", {
  output: f.message(1, txOutCodec, OPTIONAL),
  unmaskedAmount: f.message(2, unmaskedAmountCodec, OPTIONAL),
});

const outputCodec: Codec<OutputMessage> = message<OutputMessage>("TxBlueprintOutput", {
  output: f.union({
    recipient: f.message(1, recipientCodec, OPTIONAL),
    change: f.message(2, changeCodec, OPTIONAL),
    sci: f.message(3, sciCodec, OPTIONAL),
  }),
});

const blueprintCodec: Codec<BlueprintMessage> = message<BlueprintMessage>("TxBlueprint", {
  inputs: f.repeated(1, txInCodec),
  rings: f.repeated(2, inputRingCodec),
  outputs: f.repeated(3, outputCodec),
  fee: f.message(4, amountCodec, OPTIONAL),
  tombstoneBlock: f.uint64(5),
  blockVersion: f.uint32(6),
});

/** Encodes a blueprint. The result contains private keys of outputs and possibly of inputs, so keep it secret. */
export function encodeTxBlueprint(blueprint: TxBlueprint): Uint8Array {
  const rings = blueprint.rings.map((ring) => ({ ring: ringMessage(ring) }));
  const outputs = blueprint.outputs.map((output) => ({ output }));
  return blueprintCodec.encode({ ...blueprint, rings, outputs }, "wire");
}

/**
 * Decodes a blueprint from an untrusted source.
 *
 * @throws WireError if the bytes are not a valid `TxBlueprint` message.
 * @throws TransactionError in area `unsignedTx`: `MissingField` (with the field's name), `InvalidContents` if a
 * blinding factor is not canonical, or `BlockVersion`.
 */
export function decodeTxBlueprint(bytes: Uint8Array, limits?: Partial<DecodeLimits>): TxBlueprint {
  const blueprint = blueprintCodec.decode(bytes, { ...limits, form: "wire" });
  knownBlockVersion(blueprint.blockVersion);
  return {
    ...blueprint,
    rings: blueprint.rings.map(({ ring }, index) => ringRecord(ring, `rings[${index}]`)),
    outputs: blueprint.outputs.map((output, index) => outputRecord(output, `outputs[${index}]`)),
    fee: present(blueprint.fee, "fee"),
  };
}

function outputRecord(outputMessage: OutputMessage, outputPath: string): TxBlueprintOutput {
  const output = present(outputMessage.output, outputPath);
  const path = `${outputPath}.${output.case}`;
  switch (output.case) {
    case "recipient": {
      const recipient = present(output.value.recipient, `${path}.recipient`);
      return { case: "recipient", value: { recipient, ...plannedRecord(output.value, path) } };
    }
    case "change": {
      const reservedPath = `${path}.change_destination`;
      const reserved = present(output.value.changeDestination, reservedPath);
      const changeDestination = {
        primaryAddress: present(reserved.primaryAddress, `${reservedPath}.primary_address`),
        changeSubaddress: present(reserved.changeSubaddress, `${reservedPath}.change_subaddress`),
        giftCodeSubaddress: present(reserved.giftCodeSubaddress, `${reservedPath}.gift_code_subaddress`),
      };
      return { case: "change", value: { changeDestination, ...plannedRecord(output.value, path) } };
    }
    case "sci": {
      const txOut = present(output.value.output, `${path}.output`);
      const unmaskedAmount = present(output.value.unmaskedAmount, `${path}.unmasked_amount`);
      return { case: "sci", value: { output: txOut, unmaskedAmount } };
    }
  }
}

function plannedRecord({ amount, eFogHint, txPrivateKey }: PlannedMessage, path: string): PlannedOutput {
  return {
    amount: present(amount, `${path}.amount`),
    eFogHint: present(eFogHint, `${path}.e_fog_hint`),
    txPrivateKey: present(txPrivateKey, `${path}.tx_private_key`),
  };
}
