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
import fc from "fast-check";
import type { WalletTxOut } from "../sync/wallet-tx-out.ts";

/** Something that happens to an account; numbers pick among what there is. */
export type AccountEvent = { readonly tokenId: bigint; readonly value: bigint } & (
  | { readonly kind: "receive"; readonly subaddress: bigint }
  | {
      readonly kind: "pay";
      readonly to: "stranger" | "self" | "burn";
      readonly memos: "history" | "none" | "burn";
    }
  | { readonly kind: "swap" | "merge" | "fundGift" | "cancelGift" | "redeemGift" }
);

/** Whatever can happen; money comes to these subaddresses. */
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

/** What a transaction adds to a block. */
interface Effect {
  readonly outputs: readonly TxOut[];
  readonly spent: readonly WalletTxOut[];
}

const FEE = 3n;
const FOG_HINT = fakeFogHint();
const NOTHING: Effect = { outputs: [], spent: [] };

/**
 * The outputs and key images that transactions of an account put into the ledger, with the memos that wallets write; no
 * signatures, no proofs.
 *
 * @param unspent that no other event of the block spends.
 * @param hintFor makes the Fog hint (84 bytes) of an output to an address.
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

  /** Spends the oldest funds that suffice. */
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
      // A swap writes no memos; what is received for the token is another.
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

/** A change output whose memo states a payment that never was. */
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
