import {
  AccountKey,
  CHANGE_SUBADDRESS,
  GIFT_CODE_SUBADDRESS,
  shortAddressHash,
} from "@mobilecoin-ts/account";
import { Point } from "@mobilecoin-ts/curve";
import { openWallet } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import {
  blockVersion,
  createSenderMemo,
  createTxOut,
  fakeFogHint,
  formatMemo,
  type Memo,
} from "@mobilecoin-ts/transaction";
import { syncTxos } from "@mobilecoin-ts/transaction/offline";
import { expect, test } from "vitest";
import type { ServiceAccount, WalletEngine } from "../../model/engine.ts";
import { ledgerOfStrangers, MOB, synced, testEngine } from "../../testing/test-engine.ts";

const owner = AccountKey.random();
const stranger = AccountKey.random();
const ADDRESSES = { nextSubaddressIndex: 5n };

/** A sender memo that names one of the owner's addresses or the stranger's, and is authenticated by `signer`. */
interface Sender {
  readonly names: bigint | "stranger";
  readonly signer: AccountKey;
}
type Output = readonly [subaddress: bigint, value: bigint, memo?: Memo | Sender];

const fromStranger: Sender = { names: "stranger", signer: stranger };
const from = (names: bigint, signer = owner): Sender => ({ names, signer });
const change = (totalOutlay: bigint, recipient = stranger.defaultSubaddress, recipientCount = 1): Memo => {
  const recipientHash = shortAddressHash(recipient);
  return { kind: "destination", recipientHash, recipientCount, fee: 1n, totalOutlay };
};
const merge: Memo = { kind: "defragmentation", fee: 1n, totalOutlay: 150n, defragId: 0n };
const gift: Memo = { kind: "giftCodeSender", fee: 1n, note: "" };

function txOutOf([subaddress, value, memo = { kind: "unused" }]: Output) {
  const recipient = owner.subaddress(subaddress);
  const payloadFor = ({ txPublicKey }: { readonly txPublicKey: Uint8Array }) => {
    if ("kind" in memo) return formatMemo(memo);
    const { names, signer } = memo;
    const credential = {
      addressHash: shortAddressHash(
        names === "stranger" ? stranger.defaultSubaddress : owner.subaddress(names),
      ),
      subaddressSpendPrivateKey: signer.subaddressSpendPrivateKey(names === "stranger" ? 0n : names),
    };
    const viewPublicKey = Point.decode(recipient.viewPublicKey);
    return createSenderMemo({ kind: "authenticatedSender" }, credential, viewPublicKey, txPublicKey);
  };
  const amount = { value, tokenId: 0n };
  return createTxOut({
    blockVersion: blockVersion(4),
    amount,
    recipient,
    eFogHint: fakeFogHint(),
    memo: payloadFor,
  }).txOut;
}

/** The outputs that the account holds before the block under test. Their values identify them. */
const FUNDS: readonly Output[] = [
  [2n, 100n, fromStranger],
  [2n, 50n, fromStranger],
  [4n, 70n, fromStranger],
  [GIFT_CODE_SUBADDRESS, 21n],
];

interface Scenario {
  readonly spends: readonly bigint[];
  readonly outputs: readonly Output[];
  readonly deposits: readonly bigint[];
  readonly uncertain?: readonly bigint[];
  /** The deposits that a view-only account lists before its key images are synced, if they differ from `deposits`. */
  readonly withoutKeyImages?: readonly bigint[];
}

const SCENARIOS: Readonly<Record<string, Scenario>> = {
  "change that returns to the paying subaddress": {
    spends: [100n],
    outputs: [[2n, 89n, change(11n)]],
    deposits: [],
  },
  "change that goes to another subaddress": {
    spends: [100n],
    outputs: [[3n, 89n, change(11n)]],
    deposits: [],
  },
  "change without a memo": { spends: [100n], outputs: [[2n, 89n]], deposits: [], uncertain: [89n] },
  "change without a memo on the legacy change subaddress": {
    spends: [100n],
    outputs: [[1n, 89n]],
    deposits: [],
    uncertain: [89n],
  },
  "a merge with a memo": { spends: [100n, 50n], outputs: [[2n, 149n, merge]], deposits: [] },
  "a merge without a memo": { spends: [100n, 50n], outputs: [[2n, 149n]], deposits: [], uncertain: [149n] },
  "a zero-value output": { spends: [], outputs: [[3n, 0n, fromStranger]], deposits: [] },
  "a payment from an address to itself": {
    spends: [100n],
    outputs: [
      [2n, 30n, from(2n)],
      [2n, 69n, change(31n)],
    ],
    deposits: [],
  },
  "a payment from an address to itself, signed offline": {
    spends: [100n],
    outputs: [
      [2n, 30n],
      [2n, 69n, change(31n, owner.subaddress(2n))],
    ],
    deposits: [],
    uncertain: [30n],
  },
  "a batch that pays its own address, signed offline": {
    spends: [100n],
    outputs: [
      [2n, 30n],
      [2n, 64n, change(36n, stranger.defaultSubaddress, 2)],
    ],
    deposits: [],
    uncertain: [30n],
  },
  "change without a memo on another subaddress, in the block of a tiny deposit": {
    spends: [100n],
    outputs: [
      [1n, 89n],
      [2n, 1n],
    ],
    deposits: [],
    uncertain: [89n, 1n],
  },
  "change without a memo on another subaddress, in the block of another withdrawal": {
    spends: [100n, 70n],
    outputs: [
      [1n, 89n],
      [4n, 59n, change(11n)],
    ],
    deposits: [],
    uncertain: [89n, 59n],
  },
  "a transfer to another customer": {
    spends: [100n],
    outputs: [
      [3n, 30n, from(2n)],
      [2n, 69n, change(31n)],
    ],
    deposits: [30n],
  },
  "a transfer whose input happens to be the recipient's": {
    spends: [100n],
    outputs: [
      [2n, 30n, from(0n)],
      [CHANGE_SUBADDRESS, 69n, change(31n)],
    ],
    deposits: [30n],
  },
  "a transfer without memos": {
    spends: [100n],
    outputs: [
      [3n, 30n],
      [2n, 69n],
    ],
    deposits: [30n],
    uncertain: [69n],
  },
  "a transfer without memos whose only input is the recipient's": {
    spends: [100n],
    outputs: [
      [2n, 30n],
      [CHANGE_SUBADDRESS, 69n],
    ],
    deposits: [30n],
    withoutKeyImages: [],
  },
  "a deposit in the block of a withdrawal": {
    spends: [100n],
    outputs: [
      [2n, 95n, fromStranger],
      [2n, 89n, change(11n)],
    ],
    deposits: [95n],
  },
  "a deposit without a memo in the block of a withdrawal": {
    spends: [100n],
    outputs: [
      [2n, 5n],
      [2n, 89n, change(11n)],
    ],
    deposits: [5n],
    withoutKeyImages: [],
  },
  "a deposit without a memo": {
    spends: [],
    outputs: [
      [2n, 5n],
      [3n, 6n],
      [2n, 500n],
    ],
    deposits: [5n, 6n, 500n],
    withoutKeyImages: [6n, 500n],
  },
  "a deposit with a forged change memo": {
    spends: [],
    outputs: [[2n, 5n, change(95n)]],
    deposits: [5n],
    withoutKeyImages: [],
  },
  "a forged change memo in the block of a withdrawal": {
    spends: [100n],
    outputs: [
      [2n, 5n, change(2n)],
      [2n, 89n, change(11n)],
    ],
    deposits: [5n],
    withoutKeyImages: [],
  },
  "a forged change memo that matches the withdrawal's inputs": {
    spends: [100n],
    outputs: [
      [2n, 5n, change(95n)],
      [2n, 89n, change(11n)],
    ],
    deposits: [],
    uncertain: [5n, 89n],
  },
  "a forged change memo that would turn the real change into a deposit": {
    spends: [100n],
    outputs: [
      [2n, 1n, change(99n)],
      [2n, 89n],
    ],
    deposits: [],
    uncertain: [89n],
  },
  "a gift claimed to a customer's address": { spends: [], outputs: [[2n, 9n, gift]], deposits: [9n] },
  "a gift claimed to the change subaddress": {
    spends: [],
    outputs: [[CHANGE_SUBADDRESS, 40n, gift]],
    deposits: [40n],
  },
  "the account's own gift, claimed back": {
    spends: [21n],
    outputs: [[CHANGE_SUBADDRESS, 20n, gift]],
    deposits: [],
  },
};

async function ledgerOf({ spends, outputs }: Pick<Scenario, "spends" | "outputs">): Promise<MemoryLedger> {
  const network = new MemoryLedger();
  network.append(FUNDS.map(txOutOf));
  const inputs = FUNDS.map(([subaddress], i) => ({ subaddress, i })).filter(({ i }) =>
    spends.includes(FUNDS[i]![1]),
  );
  const proven = await network.provenTxOuts(inputs.map(({ i }) => BigInt(i)));
  const txos = inputs.map(({ subaddress }, i) => ({
    subaddress,
    txOutPublicKey: proven[i]!.txOut.publicKey,
  }));
  const keyImages = syncTxos(owner, { accountId: new Uint8Array(32), txos }).txos.map(
    ({ keyImage }) => keyImage,
  );
  network.append(outputs.map(txOutOf), keyImages);
  return network;
}

async function verdictsOf(engine: WalletEngine) {
  const deposits = (await engine.reads.deposits()).filter(({ blockIndex }) => blockIndex > 0n);
  return {
    deposits: deposits.map(({ amount }) => amount.value).sort((a, b) => Number(a - b)),
    uncertain: (await engine.reads.uncertainDeposits()).map(({ amount }) => amount.value),
  };
}

function syncKeyImages(account: ServiceAccount): Promise<void> {
  return account.acceptKeyImages(
    syncTxos(owner, { accountId: new Uint8Array(32), txos: account.unsyncedTxos() }).txos,
  );
}

test.each(Object.entries(SCENARIOS))("classifies %s", async (name, scenario) => {
  const { deposits, uncertain = [], withoutKeyImages = deposits } = scenario;
  const network = await ledgerOf(scenario);
  await using full = await testEngine({ network });
  await full.importAccount({ accountKey: owner }, ADDRESSES);
  await synced(full, network);
  expect(await verdictsOf(full)).toEqual({ deposits, uncertain });

  await using viewOnly = await testEngine({ network });
  const account = await viewOnly.importAccount({ viewAccountKey: owner.viewAccountKey() }, ADDRESSES);
  await synced(viewOnly, network);
  expect((await verdictsOf(viewOnly)).deposits).toEqual(withoutKeyImages);
  await syncKeyImages(account);
  await synced(viewOnly, network);
  // View keys cannot authenticate a sender memo.
  const alsoUncertain = name === "a payment from an address to itself" ? [30n] : [];
  expect(await verdictsOf(viewOnly)).toEqual({ deposits, uncertain: [...uncertain, ...alsoUncertain] });
});

test("a forged sender memo that names the receiving address does not hide a deposit", async () => {
  const network = await ledgerOf({
    spends: [100n],
    outputs: [
      [2n, 5n, from(2n, stranger)],
      [2n, 89n, change(11n)],
    ],
  });
  await using engine = await testEngine({ network });
  await engine.importAccount({ accountKey: owner }, ADDRESSES);
  await synced(engine, network);
  expect(await verdictsOf(engine)).toEqual({ deposits: [5n], uncertain: [] });
});

test("change is not a deposit if its inputs are before the first block or on an unassigned address", async () => {
  const network = await ledgerOf({ spends: [70n], outputs: [[2n, 59n, change(11n)]] });
  await using engine = await testEngine({ network });
  const late = await engine.importAccount({ accountKey: owner }, { ...ADDRESSES, firstBlockIndex: 1n });
  await synced(engine, network);
  expect(await verdictsOf(engine)).toEqual({ deposits: [], uncertain: [59n] });

  await using other = await testEngine({ network });
  const account = await other.importAccount({ accountKey: owner }, { nextSubaddressIndex: 4n });
  await synced(other, network);
  expect(await other.reads.uncertainDeposits()).toMatchObject([
    { accountId: late.id, reason: "unknownSpends" },
  ]);
  await account.setNextSubaddressIndex(5n);
  await synced(other, network);
  expect(await verdictsOf(other)).toEqual({ deposits: [], uncertain: [] });
});

test("another wallet's payments, locks, merges and gifts add only its transfer to a customer", async () => {
  const network = ledgerOfStrangers(80);
  network.fund(owner.subaddress(2n), [5n * MOB, 6n * MOB, 7n * MOB]);
  await using wallet = await openWallet({ account: owner, network });
  const quickly = { pollInterval: 1 };
  const payment = { to: stranger.defaultSubaddress, amount: MOB };
  await (await wallet.pay(payment, { from: 2n, changeTo: 2n, idempotencyKey: "withdrawal" })).confirmed(
    quickly,
  );
  await (await wallet.pay({ to: owner.subaddress(3n), amount: 2n * MOB })).confirmed(quickly);
  for await (const step of wallet.merge({ amount: 12n * MOB, outputs: 1 }, quickly)) await step.approve();
  await wallet.gifts.create(MOB, quickly);

  await using engine = await testEngine({ network });
  await engine.importAccount({ accountKey: owner }, ADDRESSES);
  await synced(engine, network);
  expect(await verdictsOf(engine)).toEqual({
    deposits: [2n, 5n, 6n, 7n].map((mob) => mob * MOB),
    uncertain: [],
  });
});

test("change without a memo is not a deposit while some of its inputs are on an unassigned address", async () => {
  const network = await ledgerOf({ spends: [50n, 70n], outputs: [[2n, 110n]] });
  await using engine = await testEngine({ network });
  await engine.importAccount({ accountKey: owner }, { nextSubaddressIndex: 4n });
  await synced(engine, network);
  expect(await verdictsOf(engine)).toEqual({ deposits: [], uncertain: [110n] });
});
