import { burnAddress, type PublicAddress } from "@mobilecoin-ts/account";
import type { Amount } from "@mobilecoin-ts/transaction";
import type { OrderMemo, ServiceAccount, ServiceOrder, WalletEngine } from "../../../model/engine.ts";
import * as about from "../../shared/values/descriptions.ts";
import { RpcError } from "../error.ts";
import { plainText } from "../full-service-errors.ts";
import { amountParameter } from "../models/amounts.ts";
import { known } from "../values/known.ts";
import type { ValuesOf } from "../values/parameters.ts";
import * as take from "../values/parameters.ts";
import { findAssigned } from "./find-assigned.ts";
import { settled } from "./settled.ts";

/** The parameters that all payments share, regardless of their payees. */
export const orderParameters = {
  accountId: take.code.describe(about.payingAccountId),
  inputTxoIds: take.optional(take.listOf(take.code, 16)).describe(about.inputTxoIds),
  feeValue: take
    .optional(take.u64)
    .describe("The network fee, in smallest units. Default: the network's minimum."),
  feeTokenId: take
    .optional(take.u64)
    .describe("The fee's token. It must be the payment's token, which is the default."),
  tombstoneBlock: take.optional(take.u64).describe(about.tombstoneParameter),
  maxSpendableValue: take.optional(take.u64).describe(about.maxSpendableValue),
  blockVersion: take
    .optional(take.u64)
    .describe("The block version that you expect. The call fails if the network has another one."),
  spendSubaddress: take
    .optional(take.address)
    .describe(
      "An assigned Base58 address whose outputs alone fund the payment, and which receives the change. By default, the whole account funds it.",
    ),
  idempotencyKey: take.optional(take.code).describe(about.keyParameter),
};

export const payeeParameters = {
  addressesAndAmounts: take
    .withDefault(take.listOf(take.pairOf(take.address, amountParameter), 15), [])
    .describe("Up to 15 pairs of a Base58 address and an amount, to pay several payees in one transaction."),
  recipientPublicAddress: take.optional(take.address).describe(about.payeeAddress),
  amount: take
    .optional(amountParameter)
    .describe("The amount that `recipient_public_address` receives. The fee is charged in addition."),
};

export const paymentParameters = {
  ...orderParameters,
  ...payeeParameters,
  senderMemoCredentialSubaddressIndex: take
    .optional(take.u64)
    .describe(
      "The subaddress that the payee's memo names as the sender. Default: `spend_subaddress`, or else the main address.",
    ),
  paymentRequestId: take
    .optional(take.u64)
    .describe("A 64-bit number for the payee's memo, such as the id in a payment request. Default: none."),
};

export const withdrawalParameters = {
  ...paymentParameters,
  comment: take.optional(take.text).describe(about.commentParameter),
};

export const burnParameters = {
  ...orderParameters,
  amount: amountParameter.describe("The amount to destroy. The fee is charged in addition."),
  redemptionMemoHex: take
    .optional(take.bytes(64))
    .describe("Exactly 64 bytes in hex, for the party that redeems the burn. Default: zeros."),
};

export const sweepParameters = {
  accountId: take.code.describe(about.payingAccountId),
  recipientPublicAddress: take.address.describe(about.payeeAddress),
  idempotencyKey: take.code.describe(
    "The key that identifies the sweep. Repeating it resumes an interrupted sweep with its original amount, and pays at most once.",
  ),
  tokenId: take.withDefault(take.u64, 0n).describe("The token to sweep. Default: 0, which is MOB."),
  reserveValue: take
    .optional(take.u64)
    .describe("The balance that remains after all fees, in smallest units. Default: 0."),
  maxFeeValue: take
    .optional(take.u64)
    .describe("The highest fee for each transaction, in smallest units. Default: none."),
  comment: take.optional(take.text).describe(about.commentParameter),
};

type Payee = ServiceOrder["payees"][number];

export function payeesOf(params: ValuesOf<typeof payeeParameters>): readonly Payee[] {
  const { addressesAndAmounts, recipientPublicAddress: to, amount } = params;
  const payees = addressesAndAmounts.map(([to, amount]): Payee => ({ to, amount }));
  if (to !== undefined && amount !== undefined) payees.push({ to, amount });
  if (payees.length > 0) return payees;
  throw new RpcError(
    "InvalidParams",
    "specify addresses_and_amounts, or both recipient_public_address and amount",
    {
      fullService: {
        serverError: "TransactionBuilder(NoRecipient)",
        details: "Error building transaction: No recipient was specified",
      },
    },
  );
}

/** Returns the order of a payment with transaction history memos. Throws the same errors as `orderOf`. */
export function readPaymentOrder(engine: WalletEngine, params: ValuesOf<typeof paymentParameters>) {
  const { senderMemoCredentialSubaddressIndex: senderSubaddress, paymentRequestId } = params;
  const memo: OrderMemo = { kind: "history", ...known({ senderSubaddress, paymentRequestId }) };
  return orderOf(engine, params, payeesOf(params), memo);
}

/** Returns the order of a burn. @throws RpcError `InvalidParams` if the memo is not 64 bytes long; see also `orderOf` */
export function readBurnOrder(engine: WalletEngine, params: ValuesOf<typeof burnParameters>) {
  const { amount, redemptionMemoHex: redemptionMemo = new Uint8Array(64) } = params;
  if (redemptionMemo.length !== 64) {
    const message = `Invalid redemption memo length: ${2 * redemptionMemo.length}. Must be 128 characters (64 bytes).`;
    throw new RpcError("InvalidParams", message, { fullService: plainText(message) });
  }
  return orderOf(engine, params, [{ to: burnAddress(), amount }], { kind: "burn", redemptionMemo });
}

type OrderValues = ValuesOf<typeof orderParameters>;

export interface AccountOrder {
  readonly account: ServiceAccount;
  readonly order: ServiceOrder;
}

/**
 * Converts request parameters to a payment order, and looks up the paying account.
 *
 * @throws RpcError `InvalidParams`, `Resyncing`; WalletServiceError `AccountNotFound`, `AddressNotFound`
 */
export async function orderOf(
  engine: WalletEngine,
  params: Pick<OrderValues, "accountId"> & Partial<OrderValues>,
  payees: readonly Payee[],
  memo: OrderMemo,
): Promise<AccountOrder> {
  const { inputTxoIds: inputs, tombstoneBlock, maxSpendableValue, idempotencyKey } = params;
  const account = settled(engine, params.accountId);
  const read = async () => {
    await requireBlockVersion(engine, params.blockVersion);
    const spendSubaddress = await spendSubaddressOf(engine, account, params.spendSubaddress);
    return { spendSubaddress, fee: await feeOf(engine, params, payees) };
  };
  // The reads can wait for the network, and the payment may be cancelled in the meantime.
  const { spendSubaddress, fee } = await (idempotencyKey === undefined
    ? read()
    : account.unlessStopped(idempotencyKey, read));
  return {
    account,
    order: {
      ...{ payees, memo },
      ...known({ fee, inputs, spendSubaddress, maxSpendableValue, idempotencyKey }),
      // A value of 0 selects the default.
      ...known({ tombstoneBlock: tombstoneBlock || undefined }),
    },
  };
}

/** Checks that the requested block version is the current version, because nodes reject transactions for any other. */
async function requireBlockVersion(engine: WalletEngine, wanted: bigint | undefined): Promise<void> {
  if (wanted === undefined) return;
  const { blockVersion } = await engine.networkState();
  if (wanted === BigInt(blockVersion)) return;
  throw new RpcError(
    "InvalidParams",
    `block_version must be the network's version, ${blockVersion}, but is ${wanted}`,
  );
}

/** Returns the index of an account's address. @throws RpcError `InvalidParams`; WalletServiceError `AddressNotFound` */
export async function spendSubaddressOf(
  engine: WalletEngine,
  account: ServiceAccount,
  address: PublicAddress | undefined,
): Promise<bigint | undefined> {
  if (address === undefined) return undefined;
  const assigned = await findAssigned(engine, address);
  if (assigned.accountId === account.id) return assigned.subaddressIndex;
  throw new RpcError("InvalidParams", "spend_subaddress belongs to another account");
}

/**
 * Returns the requested fee. The fee token defaults to the payment's token. Returns undefined if the network's minimum
 * fee should be used.
 */
async function feeOf(
  engine: WalletEngine,
  { feeValue, feeTokenId }: Partial<OrderValues>,
  payees: readonly Payee[],
): Promise<Amount | undefined> {
  if (feeValue === undefined && feeTokenId === undefined) return undefined;
  const tokenId = feeTokenId ?? payees.at(-1)?.amount.tokenId ?? 0n;
  const value = feeValue ?? (await engine.networkState()).minimumFees.get(tokenId);
  if (value !== undefined) return { value, tokenId };
  throw new RpcError("InvalidParams", "the network does not accept fees in this token", {
    fullService: {
      serverError: `DefaultFeeNotFoundForToken(TokenId(${tokenId}))`,
      details: `No default fee found for token id: ${tokenId}`,
    },
  });
}
