import { AccountKey, CHANGE_SUBADDRESS, GIFT_CODE_SUBADDRESS, readPrintable } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { keyImagesOf, recoverOnetimePrivateKey, recoverSharedSecret } from "@mobilecoin-ts/transaction";
import { findGiftKey } from "@mobilecoin-ts/transaction/internal";
import { LocalRingSigner, signUnsignedTx, syncTxos } from "@mobilecoin-ts/transaction/offline";
import { f, message } from "@mobilecoin-ts/wire";
import { describe, expect, test } from "vitest";
import { decodeEntries, encodeEntries } from "../account/archive/history-chunk.ts";
import { findUnclaimedForm } from "../account/outputs/hashed-gift.ts";
import { ownedCodec } from "../account/outputs/output-record.ts";
import { isGift } from "../account/outputs/wallet-tx-out.ts";
import { decodeStoredState, EMPTY_STATE, joinPieces, StateEncoder } from "../account/state/stored-state.ts";
import { WalletState } from "../account/state/wallet-state.ts";
import { formatRandomKey } from "../payments/model/random-key.ts";
import { GIFT_WARNINGS } from "../signing/gift-warnings.ts";
import type { TransactionSigner } from "../signing/transaction-signer.ts";
import { formatViewKeys, parseViewKeys } from "../signing/view-keys.ts";
import { memoryStore } from "../store/memory-store.ts";
import { FogOutputs } from "../sync/fog/fog-outputs.ts";
import { outputTo } from "../testing/forgery.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { MemoryLedger } from "../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";

const alice = AccountKey.random();
const viewKeys = {
  viewPrivate: alice.viewPrivateKey.toBytes(),
  spendPublic: alice.viewAccountKey().spendPublicKey.encode(),
};
const named = { idempotencyKey: "gift-7", ...QUICKLY };
const random = { idempotencyKey: formatRandomKey(new Uint8Array(16).fill(7)), ...QUICKLY };
const signer: TransactionSigner = {
  sign: async (unsigned) => signUnsignedTx(unsigned, { signer: new LocalRingSigner(alice) }),
  keyImages: async (txos) =>
    syncTxos(alice, { accountId: new Uint8Array(32), txos }).txos.map(({ keyImage }) => keyImage),
};

function createLedger(): MemoryLedger {
  const ledger = ledgerOfStrangers();
  ledger.fund(alice.defaultSubaddress, [5n * MOB]);
  ledger.validates = true;
  return ledger;
}

/** Returns a ledger with a gift of 2 MOB that has its subaddress's one-time key. If it is forged, Alice spent nothing. */
async function createUnhashedGift(options: typeof named, { isForged = false } = {}): Promise<MemoryLedger> {
  const original = createLedger();
  const ledger = new MemoryLedger();
  for await (const { outputs } of original.blocks(0n, 2n)) ledger.append(outputs);
  await using wallet = await walletOf(alice, original);
  await wallet.gifts.create(2n * MOB, options);
  const { prefix, signature } = original.proposed[0]!;
  const outputs = prefix.outputs.map((txOut) => {
    if (findGiftKey(alice, txOut) === undefined) return txOut;
    const secret = recoverSharedSecret(alice.viewPrivateKey, Point.decode(txOut.publicKey));
    const key = recoverOnetimePrivateKey(secret, alice.subaddressSpendPrivateKey(GIFT_CODE_SUBADDRESS));
    return { ...txOut, targetKey: Point.multiplyBase(key).encode() };
  });
  ledger.append(outputs, isForged ? [] : keyImagesOf(signature));
  ledger.validates = true;
  return ledger;
}

async function createHashedGift(options: typeof named): Promise<MemoryLedger> {
  const ledger = createLedger();
  await using wallet = await walletOf(alice, ledger);
  await wallet.gifts.create(2n * MOB, options);
  ledger.proposed.length = 0;
  return ledger;
}

function revealsSpendKey(code: string): boolean {
  const content = readPrintable(code);
  if (content.kind !== "txOutGiftCode") throw new Error("expected a gift code");
  const { sharedSecret, onetimePrivateKey } = content.giftCode;
  const ordinary = recoverOnetimePrivateKey(
    sharedSecret,
    alice.subaddressSpendPrivateKey(GIFT_CODE_SUBADDRESS),
  );
  return equalBytes(ordinary.toBytes(), onetimePrivateKey.toBytes());
}

describe.each([
  ["a hashed key", createHashedGift, false],
  ["its subaddress's key", createUnhashedGift, true],
])("a gift with %s", (_, create, isDangerous) => {
  test.each([named, random])(
    "is funded once, and cancelled without a store ($idempotencyKey)",
    async (options) => {
      const network = await create(options);
      await using wallet = await openWallet({ account: alice, network, history: "paged" });
      const gift = await wallet.gifts.create(2n * MOB, options);
      expect([gift.createdIn, network.proposed, revealsSpendKey(gift.code)]).toEqual([2n, [], isDangerous]);
      expect(wallet.snapshot.balance()).toMatchObject({ total: 5n * MOB - FEE, spendable: 3n * MOB - FEE });
      await (await wallet.gifts.cancel(gift)).confirmed(QUICKLY);
      expect(await wallet.gifts.list()).toMatchObject([{ state: "cancelled" }]);
      expect(wallet.snapshot.balance().spendable).toBe(5n * MOB - 2n * FEE);
    },
  );

  test("is not part of a view-only wallet's funds", async () => {
    const network = await create(named);
    await using blind = await openWallet({ account: viewKeys, network });
    expect((await blind.sync()).balance().unverified).toBe(8n * MOB - FEE);
    await using wallet = await openWallet({ account: viewKeys, network, signer });
    const rest = 3n * MOB - FEE;
    expect((await wallet.sync()).balance()).toEqual({ total: rest, spendable: rest, unverified: 0n });
    expect([blind.snapshot.untrackedSubaddresses, wallet.snapshot.untrackedSubaddresses]).toEqual([[], []]);
    expect((await wallet.history({ limit: 1 })).entries).toMatchObject([
      { kind: "giftFunded", amount: { value: 2n * MOB } },
    ]);
    await expect(wallet.gifts.create(MOB, random)).rejects.toMatchObject({ code: "SpendKeyNeeded" });

    await using owner = await walletOf(alice, network);
    const [gift] = await owner.gifts.list();
    await (await wallet.gifts.cancel(gift!.code)).confirmed(QUICKLY);
    expect(await owner.gifts.list()).toMatchObject([{ state: "cancelled" }]);
  });

  test("determines the warning in the view keys file", async () => {
    await using wallet = await walletOf(alice, await create(named));
    expect(JSON.parse(wallet.viewKeysFile()).warning).toBe(GIFT_WARNINGS.possible);
    await wallet.sync();
    const file = wallet.viewKeysFile();
    expect(JSON.parse(file).warning).toBe(isDangerous ? GIFT_WARNINGS.certain : GIFT_WARNINGS.possible);
    expect(JSON.parse(formatViewKeys(parseViewKeys(file))).warning).toBe(GIFT_WARNINGS.possible);
  });
});

test.each([named, random])(
  "a forged gift does not yield a dangerous code ($idempotencyKey)",
  async (options) => {
    await using wallet = await walletOf(alice, await createUnhashedGift(options, { isForged: true }));
    const gift = await wallet.gifts.create(2n * MOB, options);
    expect([gift.createdIn, revealsSpendKey(gift.code)]).toEqual([3n, false]);
  },
);

describe("the stored form of a gift", () => {
  const view = alice.viewAccountKey();
  /** The fields of a state that release 0.11 reads as owned outputs, and its unclaimed outputs. */
  const earlierState = message("StoredState", {
    owned: f.repeated(6, ownedCodec),
    unclaimed: f.repeatedBytes(7),
    spent: f.repeated(12, ownedCodec),
  });

  async function scan(ledger: MemoryLedger, state = new WalletState(alice)): Promise<WalletState> {
    for await (const block of ledger.blocks(state.blockCount, 10n)) state.apply(block);
    return state;
  }

  test.each([
    [createHashedGift, 0, 1],
    [createUnhashedGift, 1, 0],
  ])("is owned for an earlier release only without a hashed key (%#)", async (create, owned, unclaimed) => {
    const state = await scan(await create(named));
    const earlier = earlierState.decode(state.store());
    expect(earlier.owned.filter(({ output }) => output.value === 2n * MOB)).toHaveLength(owned);
    expect(earlier.unclaimed).toHaveLength(unclaimed);
    expect(decodeStoredState(view, state.store()).unclaimed).toEqual([]);
    expect(new WalletState(alice, [], undefined, state.store()).outputs).toEqual(state.outputs);
  });

  test("is change with another public key once the gift is spent", async () => {
    const ledger = await createHashedGift(named);
    await using wallet = await walletOf(alice, ledger);
    await (await wallet.gifts.cancel((await wallet.gifts.list())[0]!)).confirmed(QUICKLY);
    const state = await scan(ledger);
    const gift = state.outputs.find(isGift)!;
    const chunk = message("History", { spent: f.repeated(1, ownedCodec) });
    for (const { spent } of [
      earlierState.decode(state.store()),
      chunk.decode(encodeEntries({ spent: [gift], locks: [] })),
    ]) {
      const record = spent.find(({ keyImage }) => equalBytes(keyImage, gift.keyImage))!;
      expect(record.subaddressIndex).toBe(CHANGE_SUBADDRESS);
      expect(Point.tryDecode(record.output.txOut.publicKey)).toBeUndefined();
      const { targetKey } = gift.txOut;
      expect(record.output.txOut.targetKey).toEqual(targetKey.with(31, targetKey[31]! | 0x80));
    }
    // A paged history encodes the entries that it has decoded, so they must keep `hasHashedKey`.
    expect(decodeEntries(encodeEntries({ spent: [gift], locks: [] })).spent).toEqual([gift]);
    expect(new WalletState(alice, [], undefined, state.store()).outputs).toEqual(state.outputs);

    // A recovery scan of release 0.11 does not recognize the record, and adds the output as unclaimed.
    const copy = findUnclaimedForm(view, gift, GIFT_CODE_SUBADDRESS)!;
    const { publicKey } = outputTo(alice.defaultSubaddress, 1n);
    const other = { ...copy, blockIndex: 9n, txOut: { ...copy.txOut, publicKey } };
    const stored = { ...decodeStoredState(view, state.store()), unclaimed: [copy, other] };
    const upgraded = new FogOutputs(view, stored, 0n);
    await upgraded.dropGiftCopies();
    expect([upgraded.listUnclaimed(), upgraded.maySpendIn(4n)]).toEqual([[other], false]);
  });

  test("is unclaimed while the gift's spend check is pending", async () => {
    const state = await scan(await createHashedGift(named), new WalletState(view));
    const unverified = state
      .listUnclaimed()
      .map((found) => ({ found, subaddressIndex: GIFT_CODE_SUBADDRESS }));
    const stored = joinPieces(new StateEncoder(view).piecesOf({ ...EMPTY_STATE, unverified }));
    expect(decodeStoredState(view, stored)).toMatchObject({
      unverified: [],
      unclaimed: [{ blockIndex: 2n }],
    });
  });
});

test("the spend key finds the gifts that a view-only wallet has stored as unclaimed", async () => {
  const network = await createHashedGift(named);
  await using owner = await walletOf(alice, network);
  await (await owner.gifts.cancel(await owner.gifts.create(MOB, random))).confirmed(QUICKLY);
  const store = memoryStore();
  for (let run = 0; run < 2; run++) {
    const options = {
      account: viewKeys,
      network,
      store,
      signer,
      history: "paged",
      historyChunkSize: 1,
    } as const;
    await using watcher = await openWallet(options);
    expect((await watcher.sync()).untrackedSubaddresses).toEqual([]);
  }
  await using wallet = await openWallet({ account: alice, network, store, history: "paged" });
  expect(await wallet.gifts.list()).toMatchObject([{ state: "claimable" }, { state: "cancelled" }]);
  expect(wallet.snapshot.balance()).toEqual((await owner.sync()).balance());
});

test.each(["Fog view", "a recovery"])("%s finds a gift, which can then be cancelled", async (finder) => {
  const network = await MemoryFogNetwork.create();
  network.fund(AccountKey.random().defaultSubaddress, Array<bigint>(26).fill(1n));
  const account = alice.withFog(network.reports.fogAt("insecure-fog://localhost"));
  const funder = finder === "Fog view" ? account : alice;
  network.fund(funder.defaultSubaddress, [5n * MOB]);
  await using giver = await walletOf(funder, network);
  const { code } = await giver.gifts.create(2n * MOB, named);
  await using wallet = await openWallet({ account, network: network.fog });
  if (finder === "a recovery") await wallet.recover();
  expect((await wallet.gifts.list()).map((gift) => gift.code)).toEqual([code]);
  expect((await wallet.gifts.create(2n * MOB, named)).code).toBe(code);
  await (await wallet.gifts.cancel(code)).confirmed(QUICKLY);
  expect((await wallet.sync()).balance().spendable).toBe(5n * MOB - 2n * FEE);
  expect(wallet.snapshot.untrackedSubaddresses).toEqual([]);
});
