import { AccountKey, CHANGE_SUBADDRESS, type PublicAddress, shortAddressHash } from "@mobilecoin-ts/account";
import { blockVersion, createTxOut, fakeFogHint, formatMemo, type TxOut } from "@mobilecoin-ts/transaction";
import { expect, test } from "vitest";
import { outputTo } from "../testing/forgery.ts";
import { readCheckedHistory, toMob } from "../testing/history.ts";
import { ledgerOfStrangers, walletOf } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";

const alice = AccountKey.random();
const bob = AccountKey.random().defaultSubaddress;
const ownChange = alice.subaddress(CHANGE_SUBADDRESS);
const FEE = 2n;

function outputWith(recipient: PublicAddress, value: bigint, memo: Parameters<typeof formatMemo>[0]): TxOut {
  const common = { blockVersion: blockVersion(4), eFogHint: fakeFogHint() };
  return createTxOut({ ...common, amount: toMob(value), recipient, memo: () => formatMemo(memo) }).txOut;
}

/** Returns an output whose memo says that it is the change of a payment of `paid`. */
const changeAt = (index: bigint, value: bigint, paid: bigint, to = bob) =>
  outputWith(alice.subaddress(index), value, {
    kind: "destination",
    recipientHash: shortAddressHash(to),
    recipientCount: 1,
    fee: FEE,
    totalOutlay: paid + FEE,
  });

/** Describes a block that spends 100 from subaddress 0 and creates `outputs`, as a wallet without the store lists it. */
async function describeBlock(outputs: readonly TxOut[], options: { readonly gapLimit?: bigint } = {}) {
  const network = ledgerOfStrangers(1);
  network.fund(alice.defaultSubaddress, [100n]);
  await using wallet = await openWallet({ account: alice, network, ...options });
  network.append(
    [...outputs, outputTo(bob, 1n)],
    (await wallet.sync()).unspent.map(({ keyImage }) => keyImage),
  );
  const entries = (await readCheckedHistory(wallet)).slice(0, -1);
  return entries
    .map(({ kind, amount, isIncomplete }) => `${kind} ${amount.value}${isIncomplete ? "?" : ""}`)
    .sort();
}

// A question mark stands for `isIncomplete`.
test.each<[string, TxOut[], string[]]>([
  ["change on another subaddress", [changeAt(7n, 87n, 11n)], ["sent 11"]],
  ["change beyond the gap limit", [changeAt(150n, 87n, 11n)], ["sent 11"]],
  ["two payments", [changeAt(7n, 47n, 11n), changeAt(0n, 33n, 5n)], ["sent 11", "sent 5"]],
  [
    "forged memos next to change on another subaddress",
    [changeAt(0n, 20n, 1n), changeAt(7n, 87n, 11n), changeAt(7n, 500n, 1n)],
    ["received 20?", "received 500?", "sent 11"],
  ],
  [
    "a forged memo on the spending subaddress",
    [changeAt(0n, 20n, 1n), changeAt(CHANGE_SUBADDRESS, 87n, 11n)],
    ["received 20?", "sent 11"],
  ],
  [
    "a forged memo that fits as well as the change",
    [changeAt(0n, 20n, 78n), changeAt(7n, 87n, 11n)],
    ["received 20?", "received 87?", "sent 100?"],
  ],
  [
    "a forged memo that offsets a spend without a memo",
    [changeAt(7n, 100n, 1n)],
    ["received 100?", "sent 100?"],
  ],
  [
    "large forged memos next to a spend without a memo",
    [changeAt(0n, 400n, 1n), changeAt(7n, 500n, 1n), outputTo(ownChange, 87n)],
    ["received 400?", "received 500?", "sent 13?"],
  ],
  [
    "forged memos next to change without a memo",
    [changeAt(3n, 400n, 1n), changeAt(5n, 20n, 1n), outputTo(alice.defaultSubaddress, 87n)],
    ["received 20?", "received 400?", "received 87", "sent 100?"],
  ],
  ...[20n, 400n].map((value): [string, TxOut[], string[]] => [
    `a forged memo on ${value} for the subaddress of a spend without a memo`,
    [changeAt(0n, value, 1n), outputTo(alice.defaultSubaddress, 87n)],
    [`received ${value}?`, "received 87", "sent 100?"],
  ]),
  ["change that needs an unseen input", [changeAt(7n, 95n, 12n)], ["received 95?", "sent 100?"]],
  [
    "a merge into an ordinary subaddress",
    [98n, 0n].map((value) => {
      const fee = value && FEE;
      const memo = { kind: "defragmentation", fee, totalOutlay: value + fee, defragId: 0n } as const;
      return outputWith(alice.subaddress(7n), value, memo);
    }),
    ["merge 98"],
  ],
  [
    "a payment of 0 to the change subaddress",
    [outputTo(ownChange, 0n), changeAt(CHANGE_SUBADDRESS, 98n, 0n, ownChange)],
    ["selfTransfer 0"],
  ],
  [
    "a payment to the change subaddress with its change elsewhere",
    [outputTo(ownChange, 5n), changeAt(7n, 93n, 5n, ownChange)],
    ["selfTransfer 5"],
  ],
  [
    "a deposit on the change subaddress that equals a payment",
    [outputTo(ownChange, 11n), changeAt(CHANGE_SUBADDRESS, 87n, 11n)],
    ["received 11", "sent 11"],
  ],
  [
    "a payment to an own subaddress with its change elsewhere",
    [changeAt(7n, 93n, 5n, alice.defaultSubaddress), outputTo(alice.defaultSubaddress, 5n)],
    ["selfTransfer 5"],
  ],
  [
    "a payment to an own subaddress next to an equal deposit",
    [
      outputTo(alice.defaultSubaddress, 5n),
      changeAt(CHANGE_SUBADDRESS, 93n, 5n, alice.defaultSubaddress),
      outputTo(alice.defaultSubaddress, 5n),
    ],
    ["received 5", "selfTransfer 5"],
  ],
  [
    "a payment to an own subaddress whose change equals the amount",
    [changeAt(0n, 49n, 49n, alice.defaultSubaddress), outputTo(alice.defaultSubaddress, 49n)],
    ["selfTransfer 49"],
  ],
  [
    "a deposit that equals a payment to another account",
    [outputTo(alice.defaultSubaddress, 11n), changeAt(CHANGE_SUBADDRESS, 87n, 11n)],
    ["received 11", "sent 11"],
  ],
])("the history reads %s", async (_, outputs, history) => {
  expect(await describeBlock(outputs)).toEqual(history);
});

test("an outflow is incomplete if its change may be on an untracked subaddress", async () => {
  expect(await describeBlock([changeAt(7n, 87n, 11n)], { gapLimit: 0n })).toEqual(["sent 100?"]);
});

test.for([CHANGE_SUBADDRESS, 0n, 7n])(
  "a payment to subaddress %i is the same self-transfer with and without the store",
  async (subaddressIndex) => {
    const ledger = ledgerOfStrangers(25);
    ledger.fund(alice.defaultSubaddress, [10n ** 12n]);
    await using wallet = await walletOf(alice, ledger);
    await wallet.pay({ to: alice.subaddress(subaddressIndex), amount: 1n }, { idempotencyKey: "order" });
    const { id, kind, amount, fee, balanceChanges, payeeCount } = (await readCheckedHistory(wallet))[0]!;
    await using restored = await walletOf(alice, ledger);
    expect(await readCheckedHistory(restored)).toMatchObject([
      { id, kind, amount, fee, balanceChanges, payeeCount, counterparties: [{ subaddressIndex }] },
      { kind: "received" },
    ]);
  },
);

test("a view-only wallet authenticates senders with the keys that the caller supplies", async () => {
  const payer = AccountKey.random();
  const network = ledgerOfStrangers(25);
  network.fund(payer.defaultSubaddress, [10n ** 12n]);
  await using sender = await walletOf(payer, network);
  await sender.pay({ to: alice.defaultSubaddress, amount: 1n });
  await using wallet = await openWallet({ account: alice.viewAccountKey(), network });
  await wallet.sync();
  const contacts = new Map([["Payer", payer.defaultSubaddress]]);
  const pages = [await wallet.history({ contacts }), await wallet.history({ contacts, keys: alice })];
  expect(pages.map(({ entries }) => entries[0]?.counterparties[0]?.contact)).toEqual([undefined, "Payer"]);
});
