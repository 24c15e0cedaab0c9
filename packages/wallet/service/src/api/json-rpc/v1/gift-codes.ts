import { AccountKey, encodePrintable, generateMnemonic, mnemonicEntropy } from "@mobilecoin-ts/account";
import { submitTransaction } from "../../../engine/payments/submit-transaction.ts";
import { requireClaimableGift } from "../../shared/proposals/claimable-gift.ts";
import * as about from "../../shared/values/descriptions.ts";
import { listFields } from "../../shared/values/json-schema.ts";
import {
  bool,
  constant,
  decimal,
  described,
  hex,
  integer,
  listOf,
  model,
  nullable,
  text,
} from "../../shared/values/results.ts";
import { RpcError } from "../error.ts";
import { method } from "../method.ts";
import { buildSigned } from "../methods/transactions.ts";
import * as take from "../values/parameters.ts";
import { claimGift } from "./claim-gift.ts";
import { giftLabel, openGift, readTransferCode, statusOfGift } from "./gift-status.ts";
import { GiftStore, type StoredGift } from "./gift-store.ts";
import { inMob } from "./mob.ts";
import { orderOfV1, orderParametersV1 } from "./payments-v1.ts";
import { txProposalV1Model, txProposalV1Parameter } from "./tx-proposal-v1.ts";

const NO_BYTES = new Uint8Array(0);

/** Serializes a gift code. Anyone who reads this object can claim the gift. */
const giftCodeModel = model(
  "GiftCode",
  {
    object: constant(text, "gift_code"),
    giftCodeB58: described(text, "The Base58 code. Anyone who has it can claim the gift."),
    rootEntropy: described(
      hex,
      "The gift's secret in hex if it is legacy root entropy, or else an empty string.",
    ),
    bip39Entropy: described(
      hex,
      "The gift's secret in hex if it is the entropy of a recovery phrase, or else an empty string.",
    ),
    valuePmob: described(decimal, "The gift's value in picoMOB, before the fee of its claim."),
    memo: described(text, "The message in the code, or an empty string."),
  },
  ({ code, value }: StoredGift) => {
    const { entropy, memo } = readTransferCode(code);
    return {
      giftCodeB58: code,
      rootEntropy: entropy.kind === "rootEntropy" ? entropy.bytes : NO_BYTES,
      bip39Entropy: entropy.kind === "bip39Entropy" ? entropy.bytes : NO_BYTES,
      valuePmob: value,
      memo,
    };
  },
);

// A gift code contains its memo, so it can be longer than other codes.
const giftCodeB58 = take.text.describe("The Base58 code that `build_gift_code` returned.");

async function findGift(book: GiftStore, wanted: string): Promise<StoredGift> {
  const found = (await book.list()).find(({ code }) => code === wanted);
  if (found !== undefined) return found;
  throw new RpcError(
    "GiftCodeNotFound",
    "this gift code was not submitted through this service, or has been removed",
  );
}

export const giftCodeMethods = [
  method("build_gift_code", "build", {
    spends: "order",
    summary:
      "Creates a gift code and builds the payment that funds it, for submit_gift_code. mobilecoin-ts wallets, full-service and mobilecoind can claim it, but the Android and iOS SDKs cannot.",
    differences: [
      "A gift that does not exceed the minimum fee is rejected, because it could not be claimed. The gift methods reject `idempotency_key`.",
    ],
    params: {
      ...orderParametersV1,
      valuePmob: take.u64.describe("The gift's value in picoMOB, from which its claim pays a fee."),
      memo: take.withDefault(take.text, "").describe("A message to include in the code. Default: empty."),
    },
    result: {
      txProposal: described(
        txProposalV1Model,
        "The signed payment that funds the gift, to pass to `submit_gift_code`.",
      ),
      giftCodeB58: described(
        text,
        "The new Base58 code. It has no funds until `submit_gift_code` has sent the payment.",
      ),
    },
    async run({ engine }, { valuePmob, memo, ...params }) {
      const mnemonic = generateMnemonic();
      const entropy = { kind: "bip39Entropy", bytes: mnemonicEntropy(mnemonic) } as const;
      const codeFor = (txOutPublicKey: Uint8Array) =>
        encodePrintable({ kind: "transferPayload", payload: { entropy, txOutPublicKey, memo } });
      // Reject a memo that does not fit into a code before any funds are reserved.
      codeFor(new Uint8Array(32));
      const payee = { to: AccountKey.fromMnemonic(mnemonic).defaultSubaddress, amount: inMob(valuePmob) };
      const { account, order } = await orderOfV1(engine, params, [payee]);
      requireClaimableGift(payee.amount, await engine.networkState());
      const txProposal = await buildSigned({ account, order: { ...order, isGift: true } });
      // The gift is the only payee.
      return { txProposal, giftCodeB58: codeFor(txProposal.outputs[0]!.txOut.publicKey) };
    },
  }),
  method("submit_gift_code", "submit", {
    spends: "existing",
    summary: "Submits the payment that funds a gift code, and stores the code until remove_gift_code.",
    differences: [
      "A code that does not match its proposal is rejected, and so is a gift that does not exceed the minimum fee.",
    ],
    params: {
      fromAccountId: take.code.describe(about.payingAccountId),
      giftCodeB58,
      txProposal: txProposalV1Parameter.describe(
        "The proposal that `build_gift_code` returned with this code.",
      ),
    },
    result: { giftCode: described(giftCodeModel, "The stored gift, whose payment may still be pending.") },
    async run({ engine }, { fromAccountId, giftCodeB58: code, txProposal }) {
      const { id: accountId } = engine.account(fromAccountId);
      const payload = readTransferCode(code);
      const { amount } = openGift(payload, txProposal.tx.prefix.outputs);
      const gift = { code, value: amount.value };
      const store = new GiftStore(engine);
      // A retry must not fail because the fee has risen since, as the gift may already be funded.
      const isRetry = (await store.list()).some((stored) => stored.code === code);
      if (!isRetry) requireClaimableGift(amount, await engine.networkState());
      // Store the code first, because the funds are lost without it.
      await store.add(gift);
      await submitTransaction(engine, { ...txProposal, accountId, comment: giftLabel(payload) });
      return { giftCode: gift };
    },
  }),
  method("get_gift_code", "export", {
    needsUnrestrictedKey: true,
    summary: "Returns a gift code that was submitted through this service.",
    params: { giftCodeB58 },
    result: { giftCode: described(giftCodeModel, "The stored gift, including its secret.") },
    run: async ({ engine }, { giftCodeB58 }) => ({
      giftCode: await findGift(new GiftStore(engine), giftCodeB58),
    }),
  }),
  method("get_all_gift_codes", "export", {
    needsUnrestrictedKey: true,
    summary: "Lists the gift codes that were submitted through this service.",
    params: {
      offset: take.withDefault(take.count, 0).describe(about.offset),
      limit: take.optional(take.count).describe(about.limit),
    },
    result: { giftCodes: described(listOf(giftCodeModel), "The stored gifts, including their secrets.") },
    listFilters: () => listFields(giftCodeModel.schema),
    async run({ engine }, { offset, limit }) {
      const gifts = await new GiftStore(engine).list();
      return { giftCodes: gifts.slice(offset, limit === undefined ? undefined : offset + limit) };
    },
  }),
  method("check_gift_code_status", "read", {
    summary: "Returns the status, value and memo of any gift code.",
    params: { giftCodeB58 },
    result: {
      giftCodeStatus: described(
        text,
        "`GiftCodeSubmittedPending`: its funds are not in the ledger. `GiftCodeAvailable`: it can be claimed. `GiftCodeClaimed`: its funds are spent.",
      ),
      giftCodeValue: described(
        nullable(integer),
        "The gift's value in smallest units, or null while it is pending.",
      ),
      giftCodeMemo: described(text, "The message in the code, or an empty string."),
    },
    async run({ engine }, { giftCodeB58 }) {
      const payload = readTransferCode(giftCodeB58);
      const { state, output } = await statusOfGift(engine.ledger, payload);
      return { giftCodeStatus: state, giftCodeValue: output?.amount.value, giftCodeMemo: payload.memo };
    },
  }),
  method("claim_gift_code", "submit", {
    spends: "claim",
    summary: "Pays a gift, less the fee, to any address, by default a newly assigned address of the account.",
    details: [
      "The method accepts a code from `build_gift_code`, the SDK's `gifts.create` or the web wallet. It pays any address, such as a phone's, in one transaction. An account that names its address indices needs `address`, and so does a restored account until you call `set_next_subaddress_index`.",
      "Repeat the call with the same parameters until its result is final. For a code from `build_gift_code`, at most one call succeeds:",
      [
        "| Result | Meaning |",
        "|---|---|",
        "| Success | The claim was paid. If the recipient is an account of this service, `txo_id` identifies the output in `get_txo` and in the deposit feed. |",
        "| An error whose `data.facts.outcome` is `unknown` | The claim may have been paid, or may still be paid. Repeat the call. |",
        "| An error whose `data.code` is `TransactionFailed` | The claim paid nothing. Repeat the call. |",
        "| `GiftCodeNotYetAvailable` | The gift is not funded yet, or this service is already claiming it. Repeat the call later. |",
        "| `GiftCodeClaimed` with the outcome `paid` | An earlier call with these parameters was paid. `data.facts` has the output's `txo_id` and `public_key`. |",
        "| `GiftCodeClaimed` with any other outcome, or none | No claim that the service has stored for these parameters was paid. |",
      ].join("\n"),
      "The service stores a claim only if it has the recipient's spend key. If any other claim has an unknown outcome, and its repeat reports `GiftCodeClaimed`, check the recipient's wallet.",
    ],
    differences: [
      "The call succeeds only once the claim is in the ledger, and waits up to 20 seconds for that. full-service returns as soon as it has submitted the claim, although a competing claim can still win.",
    ],
    params: {
      giftCodeB58,
      accountId: take.code.describe("The `id` of the account that claims the gift."),
      address: take
        .optional(take.address)
        .describe(
          "The Base58 address to pay. An address whose spend key the service lacks needs an unrestricted API key. Default: a newly assigned address of the account, or its main address for a code from `gifts.create`.",
        ),
    },
    result: { txoId: described(text, "The id of the output that the claim creates.") },
    run: async ({ engine }, { giftCodeB58, accountId, address }) => ({
      txoId: await claimGift(engine, engine.account(accountId), giftCodeB58, address),
    }),
  }),
  method("remove_gift_code", "export", {
    needsUnrestrictedKey: true,
    summary: "Deletes a stored gift code. Anyone who has the code can still claim it.",
    params: { giftCodeB58 },
    result: { removed: described(bool, about.removed) },
    async run({ engine }, { giftCodeB58 }) {
      const book = new GiftStore(engine);
      await findGift(book, giftCodeB58);
      await book.remove(giftCodeB58);
      return { removed: true };
    },
  }),
];
