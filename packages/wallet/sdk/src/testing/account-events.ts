import {
  type AccountKey,
  burnAddress,
  CHANGE_SUBADDRESS,
  GIFT_CODE_SUBADDRESS,
  type PublicAddress,
  shortAddressHash,
} from "@mobilecoin-ts/account";
import {
  type Amount,
  BurnRedemptionMemoBuilder,
  blockVersion,
  createTxOut,
  DefragmentationMemoBuilder,
  EmptyMemoBuilder,
  fakeFogHint,
  formatMemo,
  GiftCodeCancellationMemoBuilder,
  GiftCodeFundingMemoBuilder,
  GiftCodeSenderMemoBuilder,
  type MemoBuilder,
  RthMemoBuilder,
  reservedSubaddresses,
  type TxOut,
} from "@mobilecoin-ts/transaction";
import * as fc from "fast-check";
import type { WalletTxOut } from "../account/outputs/wallet-tx-out.ts";

/** An event in an account's history, for property tests. */
export type AccountEvent = { readonly tokenId: bigint; readonly value: bigint } & (
  | { readonly kind: "receive"; readonly subaddress: bigint }
  | {
      readonly kind: "pay";
      readonly to: "stranger" | "self" | "burn";
      readonly memos: "history" | "none" | "burn";
    }
  | { readonly kind: "swap" | "merge" | "fundGift" | "cancelGift" | "redeemGift" }
);

/** Returns a fast-check arbitrary that generates all kinds of events. Incoming funds go to the given subaddresses. */
export function accountEvents(subaddresses: readonly bigint[]): fc.Arbitrary<AccountEvent> {
  const common = { tokenId: fc.constantFrom(0n, 1n, 2n), value: fc.bigInt({ min: 0n, max: 40n }) };
  const receive = fc.record({
    kind: fc.constant("receive" as const),
    ...common,
    subaddress: fc.constantFrom(...subaddresses),
  });
  const pay = fc.record({
    kind: fc.constant("pay" as const),
    ...common,
    to: fc.constantFrom("stranger" as const, "self" as const, "burn" as const),
    memos: fc.constantFrom("history" as const, "none" as const, "burn" as const),
  });
  const kinds = ["swap", "merge", "fundGift", "cancelGift", "redeemGift"] as const;
  return fc.oneof(receive, receive, pay, fc.record({ kind: fc.constantFrom(...kinds), ...common }));
}

/** The outputs that a transaction creates and spends. */
interface Effect {
  readonly outputs: readonly TxOut[];
  readonly spent: readonly WalletTxOut[];
}

const FEE = 3n;
const FOG_HINT = fakeFogHint();
const NOTHING: Effect = { outputs: [], spent: [] };

/**
 * Returns the outputs that an event creates and spends, with the memos that a wallet would write. It creates no
 * signatures or proofs.
 *
 * @param unspent The unspent outputs that no other event in the block spends.
 * @param hintFor Creates the Fog hint (84 bytes) for an output to an address.
 */
export function effectOf(
  account: AccountKey,
  stranger: PublicAddress,
  event: AccountEvent,
  unspent: readonly WalletTxOut[],
  hintFor: (recipient: PublicAddress) => Uint8Array = () => FOG_HINT,
): Effect {
  const { tokenId, value } = event;
  const funds = unspent.filter(
    ({ amount, subaddressIndex }) => amount.tokenId === tokenId && subaddressIndex !== GIFT_CODE_SUBADDRESS,
  );
  const outputOf = (
    recipient: PublicAddress,
    amount: Amount,
    memo?: Parameters<typeof createTxOut>[0]["memo"],
  ) =>
    createTxOut({ blockVersion: blockVersion(4), amount, recipient, eFogHint: hintFor(recipient), memo })
      .txOut;
  const change = reservedSubaddresses(account);

  /** Spends the oldest outputs that cover the amount and the fee. */
  const paying = (
    builder: MemoBuilder,
    to: PublicAddress,
    paid: bigint,
    extra: readonly TxOut[] = [],
  ): Effect => {
    const spent: WalletTxOut[] = [];
    let sum = 0n;
    for (const output of funds) {
      if (sum >= paid + FEE) break;
      spent.push(output);
      sum += output.amount.value;
    }
    if (sum < paid + FEE) return NOTHING;
    builder.setFee({ value: FEE, tokenId });
    const amount = { value: paid, tokenId };
    const rest = { value: sum - paid - FEE, tokenId };
    const outputs = [
      outputOf(to, amount, (context) => builder.memoForOutput(amount, to, context)),
      outputOf(change.changeSubaddress, rest, (context) => builder.memoForChange(rest, change, context)),
    ];
    return { outputs: [...outputs, ...extra], spent };
  };

  switch (event.kind) {
    case "receive":
      return { outputs: [outputOf(account.subaddress(event.subaddress), { value, tokenId })], spent: [] };
    case "pay": {
      const to = { stranger, self: account.defaultSubaddress, burn: burnAddress() }[event.to];
      const senderCredential = {
        addressHash: shortAddressHash(account.defaultSubaddress),
        subaddressSpendPrivateKey: account.subaddressSpendPrivateKey(0n),
      };
      const builder =
        event.memos === "none"
          ? new EmptyMemoBuilder()
          : event.memos === "burn" && event.to === "burn"
            ? new BurnRedemptionMemoBuilder(new Uint8Array(64), { destinationMemo: true })
            : new RthMemoBuilder({ senderCredential, destinationMemo: true });
      return paying(builder, to, value);
    }
    case "swap":
      // A swap has no memos, and the account receives a different token in return.
      return paying(new EmptyMemoBuilder(), stranger, value, [
        outputOf(account.defaultSubaddress, { value: value + 1n, tokenId: tokenId + 1n }),
      ]);
    case "merge": {
      const sum = funds.reduce((total, { amount }) => total + amount.value, 0n);
      if (sum <= FEE) return NOTHING;
      return paying(new DefragmentationMemoBuilder(), change.changeSubaddress, sum - FEE);
    }
    case "fundGift":
      return paying(new GiftCodeFundingMemoBuilder("well done"), change.giftCodeSubaddress, value);
    case "cancelGift": {
      const gift = unspent.find(
        ({ amount, subaddressIndex }) =>
          subaddressIndex === GIFT_CODE_SUBADDRESS && amount.tokenId === tokenId && amount.value >= FEE,
      );
      if (gift === undefined) return NOTHING;
      const builder = new GiftCodeCancellationMemoBuilder(gift.globalIndex);
      builder.setFee({ value: FEE, tokenId });
      const amount = { value: gift.amount.value - FEE, tokenId };
      return {
        outputs: [outputOf(change.changeSubaddress, amount, () => builder.memoForChange(amount))],
        spent: [gift],
      };
    }
    case "redeemGift": {
      const builder = new GiftCodeSenderMemoBuilder("thank you");
      builder.setFee({ value: FEE, tokenId });
      const amount = { value, tokenId };
      return {
        outputs: [
          outputOf(account.subaddress(CHANGE_SUBADDRESS), amount, () => builder.memoForChange(amount)),
        ],
        spent: [],
      };
    }
  }
}

/** Returns a change output whose memo describes a payment that never happened. */
export function boast(account: AccountKey, value: bigint): TxOut {
  const recipientHash = new Uint8Array(16);
  const memo = formatMemo({
    kind: "destination",
    recipientHash,
    recipientCount: 1,
    fee: 1n,
    totalOutlay: 10n ** 9n,
  });
  const recipient = account.subaddress(CHANGE_SUBADDRESS);
  const amount = { value, tokenId: 0n };
  return createTxOut({
    blockVersion: blockVersion(4),
    amount,
    recipient,
    eFogHint: FOG_HINT,
    memo: () => memo,
  }).txOut;
}
