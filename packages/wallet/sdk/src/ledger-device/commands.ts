/** The commands of the MobileCoin Ledger app, protocol version 1. All integers are little-endian. */
import type { PublicAddress } from "@mobilecoin-ts/account";
import { concat, u32le, u64le, utf8 } from "@mobilecoin-ts/crypto";
import type { Scalar } from "@mobilecoin-ts/curve";
import type {
  Amount,
  ReducedTxOut,
  TxInSummary,
  TxOutSummary,
  TxSummary,
  UnmaskedAmount,
} from "@mobilecoin-ts/transaction";
import type { DeviceMemo, TxOutSummaryUnblindingData, UnsyncedTxo } from "@mobilecoin-ts/transaction/offline";
import { sha512_256 } from "@noble/hashes/sha2.js";

const APP_CLASS = 0xab;
export const APP_NAME = "MobileCoin";
export const PROTOCOL_VERSION = 1;

export const Instruction = {
  appInfo: 0x00,
  accountKeys: 0x10,
  subaddressKeys: 0x11,
  keyImage: 0x12,
  start: 0x20,
  signMemo: 0x21,
  setMessage: 0x22,
  startSummary: 0x30,
  summaryOutput: 0x31,
  summaryUnblinding: 0x32,
  summaryInput: 0x33,
  finishSummary: 0x34,
  startRing: 0x40,
  ringBlindings: 0x41,
  ringMember: 0x42,
  signRing: 0x43,
  ringKeyImage: 0x44,
  ringResponse: 0x45,
  complete: 0x50,
  state: 0x51,
} as const;

/** The states of the app's transaction engine. */
export const State = {
  idle: 0x00,
  started: 0x01,
  summaryStarted: 0x03,
  summaryOutputs: 0x04,
  summaryInputs: 0x05,
  summaryLoaded: 0x06,
  pending: 0x10,
  approved: 0x20,
  ringStarted: 0x30,
  ringMembers: 0x31,
  ringLoaded: 0x32,
  ringSigned: 0x33,
  complete: 0x40,
  rejected: 0x41,
  failed: 0xff,
} as const;

export const StatusWord = {
  ok: 0x9000,
  locked: 0x5515,
  unexpectedCommand: 0x6d01,
  inputNotOwned: 0x6d07,
  approvalPending: 0x6d0c,
  invalidSummary: 0x6df0,
} as const;

/** The Fog services that the app knows. A service's id is its index plus one. */
export const FOG_URLS: readonly string[] = [
  "fog://fog.prod.mobilecoinww.com",
  "fog://fog.test.mobilecoin.com",
  "fog://fog-rpt-prd.namda.net",
  "fog://fog-rpt-stg.namda.net",
];

export interface Command {
  readonly instruction: number;
  readonly data: Uint8Array;
  /** The bytes that the command contributes to the running digest, if it changes the transaction. */
  readonly digested?: Uint8Array;
}

export function encodeCommand({ instruction, data }: Command): Uint8Array {
  return concat(bytes(APP_CLASS, instruction, 0, 0, data.length), data);
}

/** Returns the running digest after a command. The app reports it, so a lost or inserted command is detected. */
export function nextDigest(digest: Uint8Array, { digested }: Command): Uint8Array {
  return digested === undefined ? digest : sha512_256(concat(digest, sha512_256(digested)));
}

/** Returns the app's id for an address's Fog service, or 0 if the address has none or the app cannot represent it. */
export function fogIdOf({ fogReportUrl, fogReportId, fogAuthoritySig }: PublicAddress): number {
  return fogReportId === "" && fogAuthoritySig.length === 64 ? FOG_URLS.indexOf(fogReportUrl) + 1 : 0;
}

const bytes = (...values: number[]): Uint8Array => Uint8Array.from(values);
const zeros = (length: number): Uint8Array => new Uint8Array(length);
const NONE = zeros(0);

const query = (instruction: number, ...data: Uint8Array[]): Command => ({
  instruction,
  data: concat(...data),
});

function update(instruction: number, data: Uint8Array[], label: string, digested = data): Command {
  return { ...query(instruction, ...data), digested: concat(utf8(label), ...digested) };
}

const unmasked = ({ value, tokenId, blinding }: UnmaskedAmount): Uint8Array =>
  concat(u64le(value), u64le(tokenId), blinding.toBytes());

export const commands = {
  appInfo: () => query(Instruction.appInfo),
  accountKeys: (account: number) => query(Instruction.accountKeys, u32le(account)),
  subaddressKeys: (account: number, index: bigint) =>
    query(Instruction.subaddressKeys, u32le(account), u64le(index)),
  keyImage: (account: number, { subaddress, txOutPublicKey }: UnsyncedTxo) =>
    query(Instruction.keyImage, u32le(account), u64le(subaddress), txOutPublicKey),

  /** Discards any previous transaction, and sets the running digest to a random value. */
  start: (account: number, rings: number) => query(Instruction.start, bytes(rings, 0, 0, 0), u32le(account)),

  signMemo({ senderSubaddress, txOutPublicKey, recipientViewPublicKey, memoType, memoData }: DeviceMemo) {
    const parties = concat(u64le(senderSubaddress), txOutPublicKey, recipientViewPublicKey);
    const data = [memoType, bytes(memoData.length, 0), parties, memoData];
    return update(Instruction.signMemo, data, "sign_memo", [parties, memoType, memoData]);
  },

  setMessage: (message: Uint8Array) =>
    update(Instruction.setMessage, [bytes(message.length, 0, 0, 0), message], "set_message", [message]),

  startSummary(extendedDigest: Uint8Array, blockVersion: number, inputs: number, outputs: number) {
    const head = concat(extendedDigest, u32le(blockVersion));
    const data = [head, u32le(inputs), u32le(outputs)];
    return update(Instruction.startSummary, data, "tx_summary_init", [head, u32le(outputs), u32le(inputs)]);
  },

  summaryOutput(index: number, { maskedAmount, targetKey, publicKey, associatedToInputRules }: TxOutSummary) {
    const flags = (maskedAmount ? 1 : 0) | (associatedToInputRules ? 2 : 0);
    const masked = maskedAmount && concat(u64le(maskedAmount.maskedValue), maskedAmount.maskedTokenId);
    const commitment = maskedAmount?.commitment;
    const keys = concat(targetKey, publicKey);
    return update(
      Instruction.summaryOutput,
      [bytes(flags, index, 0, 0), masked ?? zeros(16), commitment ?? zeros(32), keys],
      "tx_summary_add_output",
      [
        commitment ?? NONE,
        masked ?? NONE,
        keys,
        utf8(associatedToInputRules ? "associated_to_input_rules" : ""),
      ],
    );
  },

  summaryUnblinding(index: number, { unmaskedAmount, address, txPrivateKey }: TxOutSummaryUnblindingData) {
    const fogId = address === undefined ? 0 : fogIdOf(address);
    const fogSignature = fogId === 0 ? undefined : address?.fogAuthoritySig;
    const flags = (txPrivateKey ? 1 : 0) | (address ? 2 : 0) | (fogSignature ? 4 : 0);
    const amount = unmasked(unmaskedAmount);
    const key = txPrivateKey?.toBytes();
    const spendAndView = address ? concat(address.spendPublicKey, address.viewPublicKey) : zeros(64);
    const viewAndSpend = address ? concat(address.viewPublicKey, address.spendPublicKey) : NONE;
    return update(
      Instruction.summaryUnblinding,
      [bytes(flags, index, fogId, 0), amount, spendAndView, key ?? zeros(32), fogSignature ?? zeros(64)],
      "tx_summary_add_output_unblinding",
      [amount, viewAndSpend, key ?? NONE, fogSignature ?? NONE],
    );
  },

  summaryInput(index: number, input: TxInSummary, amount: UnmaskedAmount) {
    const { pseudoOutputCommitment: commitment, inputRulesDigest: rules } = input;
    const hasRules = rules.length > 0;
    return update(
      Instruction.summaryInput,
      [bytes(hasRules ? 1 : 0, index, 0, 0), commitment, unmasked(amount), hasRules ? rules : zeros(32)],
      "",
      [commitment, rules, unmasked(amount)],
    );
  },

  finishSummary: ({ fee, feeTokenId, tombstoneBlock }: Omit<TxSummary, "inputs" | "outputs">) =>
    update(Instruction.finishSummary, [fee, feeTokenId, tombstoneBlock].map(u64le), "tx_summary_build"),

  startRing(size: number, realIndex: number, subaddress: bigint, { value, tokenId }: Amount) {
    const input = concat(u64le(subaddress), u64le(value), u64le(tokenId));
    // The last field is for a one-time private key, which the app accepts but does not sign with.
    const data = [bytes(size, realIndex, 0, 0), input, zeros(32)];
    return update(Instruction.startRing, data, "ring_init", [bytes(size, realIndex), input]);
  },

  ringBlindings: (input: Scalar, pseudoOutput: Scalar) =>
    update(Instruction.ringBlindings, [input.toBytes(), pseudoOutput.toBytes()], "set_blinding"),

  ringMember(index: number, { publicKey, targetKey, commitment }: ReducedTxOut) {
    const member = concat(publicKey, targetKey, commitment);
    return update(Instruction.ringMember, [bytes(index, 0, 0, 0), member], "add_txout", [
      bytes(index),
      member,
    ]);
  },

  signRing: () => update(Instruction.signRing, [], "sign"),
  ringKeyImage: () => query(Instruction.ringKeyImage),
  ringResponse: (index: number) => query(Instruction.ringResponse, bytes(index, 0, 0, 0)),
  complete: () => query(Instruction.complete),
  state: () => query(Instruction.state),
};
