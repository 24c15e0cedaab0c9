import {
  AccountKey,
  encodePrintable,
  generateMnemonic,
  mnemonicEntropy,
  type TransferPayload,
} from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { MOB_TOKEN_ID } from "@mobilecoin-ts/transaction";
import { RpcError } from "../error.ts";
import { method } from "../method.ts";
import { findAssigned } from "../methods/addresses.ts";
import { orderOf } from "../methods/orders.ts";
import { buildSigned } from "../methods/transactions.ts";
import * as take from "../values/parameters.ts";
import { bool, decimal, hex, integer, listOf, model, nullable, text } from "../values/results.ts";
import { GiftBook, type KeptGift } from "./gift-book.ts";
import { readTransferCode, statusOfGift } from "./gift-status.ts";
import { txProposalV1Model, txProposalV1Parameter } from "./tx-proposal-v1.ts";

const NO_BYTES = new Uint8Array(0);

/** As secret as the money in it. */
const giftCodeModel = model(
  "GiftCode",
  { object: text, giftCodeB58: text, rootEntropy: hex, bip39Entropy: hex, valuePmob: decimal, memo: text },
  ({ code, value }: KeptGift) => {
    const { entropy, memo } = readTransferCode(code);
    return {
      object: "gift_code",
      giftCodeB58: code,
      rootEntropy: entropy.kind === "rootEntropy" ? entropy.bytes : NO_BYTES,
      bip39Entropy: entropy.kind === "bip39Entropy" ? entropy.bytes : NO_BYTES,
      valuePmob: value,
      memo,
    };
  },
);

/** A log's comment, as programs look for it. */
const commentOf = ({ memo }: TransferPayload) => JSON.stringify({ gift_code_memo: memo });

async function findGift(book: GiftBook, wanted: string): Promise<KeptGift> {
  const found = (await book.list()).find(({ code }) => code === wanted);
  if (found !== undefined) return found;
  throw new RpcError("GiftCodeNotFound", "this service has made no such gift code, or has forgotten it");
}

export const giftCodeMethods = [
  method("build_gift_code", {
    summary: "Builds the payment that makes a gift code, which submit_gift_code sends.",
    params: {
      accountId: take.code,
      valuePmob: take.u64,
      memo: take.withDefault(take.text, ""),
      inputTxoIds: take.optional(take.listOf(take.code, 16)),
      fee: take.optional(take.u64),
      tombstoneBlock: take.optional(take.u64),
      maxSpendableValue: take.optional(take.u64),
    },
    result: { txProposal: txProposalV1Model, giftCodeB58: text },
    async run({ engine }, { valuePmob: value, memo, fee, ...params }) {
      const mnemonic = generateMnemonic();
      const payee = {
        to: AccountKey.fromMnemonic(mnemonic).defaultSubaddress,
        amount: { value, tokenId: MOB_TOKEN_ID },
      };
      const { account, order } = await orderOf(engine, { ...params, feeValue: fee }, [payee], {
        kind: "history",
      });
      const txProposal = await buildSigned({ account, order: { ...order, isGift: true } });
      const payload: TransferPayload = {
        entropy: { kind: "bip39Entropy", bytes: mnemonicEntropy(mnemonic) },
        // It pays the gift alone.
        txOutPublicKey: txProposal.outputs[0]!.txOut.publicKey,
        memo,
      };
      return { txProposal, giftCodeB58: encodePrintable({ kind: "transferPayload", payload }) };
    },
  }),
  method("submit_gift_code", {
    summary: "Pays for a gift code, and keeps it until remove_gift_code.",
    params: { fromAccountId: take.code, giftCodeB58: take.code, txProposal: txProposalV1Parameter },
    result: { giftCode: giftCodeModel },
    async run({ engine }, { fromAccountId, giftCodeB58: code }) {
      const account = engine.account(fromAccountId);
      const payload = readTransferCode(code);
      const { id, values } = engine.transactionLog(bytesToHex(payload.txOutPublicKey));
      const gift = { code, value: values.get(MOB_TOKEN_ID) ?? 0n };
      // Kept before it is paid for: without its code the money would be lost.
      await new GiftBook(engine).add(gift);
      await account.submit(id, { comment: commentOf(payload) });
      return { giftCode: gift };
    },
  }),
  method("get_gift_code", {
    summary: "Tells a gift code that was made here.",
    params: { giftCodeB58: take.code },
    result: { giftCode: giftCodeModel },
    run: async ({ engine }, { giftCodeB58 }) => ({
      giftCode: await findGift(new GiftBook(engine), giftCodeB58),
    }),
  }),
  method("get_all_gift_codes", {
    summary: "Lists the gift codes that were made here.",
    params: { offset: take.withDefault(take.count, 0), limit: take.optional(take.count) },
    result: { giftCodes: listOf(giftCodeModel) },
    async run({ engine }, { offset, limit }) {
      const gifts = await new GiftBook(engine).list();
      return { giftCodes: gifts.slice(offset, limit === undefined ? undefined : offset + limit) };
    },
  }),
  method("check_gift_code_status", {
    summary: "Tells whether a gift code can be claimed, whosoever it is.",
    params: { giftCodeB58: take.code },
    result: { giftCodeStatus: text, giftCodeValue: nullable(integer), giftCodeMemo: text },
    async run({ engine }, { giftCodeB58 }) {
      const payload = readTransferCode(giftCodeB58);
      const { state, value } = await statusOfGift(engine.ledger, payload);
      return { giftCodeStatus: state, giftCodeValue: value, giftCodeMemo: payload.memo };
    },
  }),
  method("claim_gift_code", {
    summary: "Takes the money of a gift code, less the fee; as often as one likes, it is taken once.",
    params: { giftCodeB58: take.code, accountId: take.code, address: take.optional(take.address) },
    result: { txoId: text },
    async run({ engine }, { giftCodeB58, accountId, address }) {
      const account = engine.account(accountId);
      if (address !== undefined && findAssigned(engine, address).accountId !== account.id) {
        throw new RpcError("InvalidParams", "address is not one of the account that claims");
      }
      const { outputs, change } = await account.claimGift(giftCodeB58);
      return { txoId: [...outputs, ...change][0]?.txoId ?? "" };
    },
  }),
  method("remove_gift_code", {
    summary: "Forgets a gift code; its money stays with whoever has the code.",
    params: { giftCodeB58: take.code },
    result: { removed: bool },
    async run({ engine }, { giftCodeB58 }) {
      const book = new GiftBook(engine);
      await findGift(book, giftCodeB58);
      await book.remove(giftCodeB58);
      return { removed: true };
    },
  }),
];
