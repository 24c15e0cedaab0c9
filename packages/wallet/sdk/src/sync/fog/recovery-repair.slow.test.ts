import { AccountKey } from "@mobilecoin-ts/account";
import { blockVersion, createTxOut, type TxOut } from "@mobilecoin-ts/transaction";
import { beforeEach, describe, expect, test, vi } from "vitest";
import { SpentHistory } from "../../account/archive/spent-history.ts";
import {
  decodeStoredState,
  EMPTY_STATE,
  joinPieces,
  StateEncoder,
} from "../../account/state/stored-state.ts";
import { memoryStore } from "../../store/memory-store.ts";
import type { Store } from "../../store/store.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { FEE, MOB, QUICKLY } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";
import type { OpenWallet } from "../../wallet/opened-wallet.ts";
import { openSource } from "../open-source.ts";

const stranger = AccountKey.random().defaultSubaddress;

let network: MemoryFogNetwork;
let account: AccountKey;
let store: Store;

beforeEach(async () => {
  network = await MemoryFogNetwork.create();
  account = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://127.0.0.1:4"));
  store = memoryStore();
  network.fund(stranger, Array(30).fill(1n));
  network.fund(account.defaultSubaddress, [MOB]);
  // Archive every entry of a paged history.
  const { startPaging } = SpentHistory.prototype;
  const paging = vi.spyOn(SpentHistory.prototype, "startPaging").mockImplementation(function (
    this: SpentHistory,
    archive,
  ) {
    startPaging.call(this, archive, 1);
  });
  return () => paging.mockRestore();
});

const syncBalance = async (wallet: OpenWallet) => (await wallet.sync()).balance().total;

function createOutput(value: bigint, recipient = account.defaultSubaddress): TxOut {
  const amount = { value, tokenId: 0n };
  return createTxOut({
    blockVersion: blockVersion(4),
    amount,
    recipient,
    eFogHint: network.hintFor(recipient),
  }).txOut;
}

/** Appends a block with `actual`, for which Fog view records `recorded`. */
function appendWrongRecord(recorded: TxOut, actual = createOutput(1n, stranger)): void {
  const append = network.view.append.bind(network.view);
  vi.spyOn(network.view, "append").mockImplementationOnce((_, time) => append([recorded], time));
  network.append([actual]);
}

/** Reports every key image as spent in this block, or as unspent, until the result is disposed. */
function reportSpends(blockIndex: bigint | undefined) {
  const { client } = network.ledgerService;
  const check = client.checkKeyImages.bind(client);
  const spending = blockIndex === undefined ? undefined : { blockIndex, time: undefined };
  return vi.spyOn(client, "checkKeyImages").mockImplementation(async (...call) => {
    const reply = await check(...call);
    return { ...reply, spendings: new Map([...reply.spendings].map(([key]) => [key, spending])) };
  });
}

/** Replaces the account's output in block 1 with one of value 7, until the result is disposed. */
function alterFundingBlock() {
  const { client } = network.ledgerService;
  const blocks = client.blocks.bind(client);
  const outputs = [createOutput(7n)];
  return vi
    .spyOn(client, "blocks")
    .mockImplementation(async (...call) =>
      (await blocks(...call)).map((block) => (block.index === 1n ? { ...block, outputs } : block)),
    );
}

test.each(["full", "view-only"])(
  "a %s wallet's repeated recovery rereads blocks only on request",
  async (kind) => {
    const keys = kind === "full" ? account : account.viewAccountKey();
    const findStart = async (firstBlock?: bigint) => {
      network.append([]);
      await using wallet = await openWallet({ account: keys, network: network.fog, store });
      await wallet.sync();
      using reads = vi.spyOn(network.ledgerService.client, "blocks");
      const { total, unverified } = (await wallet.recover({ firstBlock })).balance();
      expect(total + unverified).toBe(MOB);
      return reads.mock.calls[0]?.[0][0]?.startBlock;
    };
    expect([await findStart(), await findStart(), await findStart(0n), await findStart()]).toEqual([
      0n,
      3n,
      0n,
      5n,
    ]);
  },
);

describe.each(["full", "paged"] as const)("with %s history, a view-only wallet's recovery", (history) => {
  const open = () => openWallet({ account: account.viewAccountKey(), network: network.fog, store, history });

  async function syncKeyImages(wallet: OpenWallet): Promise<bigint> {
    await using signer = await openWallet({ account, network });
    await wallet.sync();
    await wallet.acceptKeyImages(signer.fulfillSignerRequest((await wallet.keyImageRequest())!));
    return await syncBalance(wallet);
  }

  test.each([true, false])("replaces a wrong block (key images known: %s)", async (hasKeyImages) => {
    {
      await using wallet = await open();
      {
        using _ = alterFundingBlock();
        await (hasKeyImages ? syncKeyImages(wallet) : wallet.sync());
      }
      expect((await wallet.recover()).balance()).toMatchObject({ total: 0n, unverified: MOB });
    }
    await using reopened = await open();
    expect(await syncKeyImages(reopened)).toBe(MOB);
  });

  test("undoes a false spend without the signer, and another tab does not restore it", async () => {
    network.append([]);
    {
      using _ = reportSpends(2n);
      await using wallet = await open();
      expect(await syncKeyImages(wallet)).toBe(0n);
    }
    {
      await using stale = await open();
      await using wallet = await open();
      expect((await wallet.recover()).balance().total).toBe(MOB);
      network.append([]);
      await stale.sync();
    }
    await using reopened = await open();
    expect(await syncBalance(reopened)).toBe(MOB);
  });

  test("keeps the spends in a lock's block", async () => {
    await using device = await openWallet({ account, network });
    await device.pay({ to: stranger, amount: 1n }, { idempotencyKey: "order" });
    await using wallet = await open();
    await syncKeyImages(wallet);
    using _ = reportSpends(undefined);
    expect((await wallet.recover()).balance()).toMatchObject({ total: MOB - FEE - 1n, unverified: 0n });
  });

  test("resumes after a restart", async () => {
    for (let block = 0; block < 150; block++) network.append([]);
    {
      await using wallet = await open();
      await wallet.sync();
      const stop = new AbortController();
      await expect(wallet.recover({ signal: stop.signal, onProgress: () => stop.abort() })).rejects.toThrow();
    }
    await using wallet = await open();
    await wallet.sync();
    using reads = vi.spyOn(network.ledgerService.client, "blocks");
    expect((await wallet.recover({ firstBlock: 0n })).balance().unverified).toBe(MOB);
    expect(reads.mock.calls[0]?.[0][0]?.startBlock).toBeGreaterThan(0n);
  });
});

describe.each(["full", "paged"] as const)("with %s history, a recovery", (history) => {
  const open = () => openWallet({ account, network: network.fog, store, history });

  test.each([true, false])("drops an invented record (already synced: %s)", async (isSynced) => {
    appendWrongRecord(createOutput(5n));
    {
      await using wallet = await open();
      if (isSynced) expect(await syncBalance(wallet)).toBe(MOB + 5n);
      expect((await wallet.recover()).balance().total).toBe(MOB);
    }
    await using reopened = await open();
    expect(await syncBalance(reopened)).toBe(MOB);
  });

  test("replaces a record that has a real public key", async () => {
    const actual = createOutput(5n);
    appendWrongRecord({ ...actual, eMemo: new Uint8Array(66) }, actual);
    await using wallet = await open();
    expect((await wallet.sync()).unspent[1]?.txOut.eMemo).toEqual(new Uint8Array(66));
    expect((await wallet.recover()).unspent[1]?.txOut.eMemo).toEqual(actual.eMemo);
  });

  test.each([0n, 2n])(
    "from block %s undoes a false spend, which another tab does not restore",
    async (firstBlock) => {
      network.append([]);
      {
        using _ = reportSpends(2n);
        await using wallet = await open();
        expect((await wallet.recover({ firstBlock })).balance().total).toBe(0n);
      }
      {
        await using stale = await open();
        await using wallet = await open();
        expect((await wallet.recover()).balance().total).toBe(MOB);
        network.append([]);
        await stale.sync();
      }
      await using reopened = await open();
      expect(await syncBalance(reopened)).toBe(MOB);
    },
  );

  test("undoes a recovery that read wrong blocks", async () => {
    await using wallet = await open();
    await wallet.sync();
    {
      using _ = alterFundingBlock();
      expect((await wallet.recover()).balance().total).toBe(7n);
    }
    expect((await wallet.recover()).balance().total).toBe(MOB);
  });

  test("forgets an inflated block count", async () => {
    await using wallet = await open();
    const { client } = network.ledgerService;
    const check = client.checkKeyImages.bind(client);
    {
      using _ = vi
        .spyOn(client, "checkKeyImages")
        .mockImplementation(async (...call) => ({ ...(await check(...call)), blockCount: 999n }));
      expect((await wallet.sync()).freshness.known).toBe(999n);
    }
    expect((await wallet.recover()).freshness.known).toBe(2n);
  });

  test("keeps a paid payment's spends", async () => {
    await using wallet = await open();
    await (await wallet.pay({ to: stranger, amount: 1n })).confirmed(QUICKLY);
    await wallet.sync();
    await wallet.save();
    using _ = reportSpends(undefined);
    expect((await wallet.recover()).balance().total).toBe(MOB - FEE - 1n);
  });
});

test("a recovery continues a scan that an earlier release completed, and keeps its outputs", async () => {
  const recover = async (stored: Uint8Array | undefined) => {
    const source = openSource(network.fog, { account, subaddresses: [], gapLimit: undefined, stored });
    await source.recover?.({});
    await source.sync({});
    return source;
  };
  const view = account.viewAccountKey();
  const state = decodeStoredState(view, joinPieces((await recover(undefined)).storedPieces()));
  const recovery = new StateEncoder(view).piecesOf({ ...EMPTY_STATE, blockCount: 2n, firstBlock: 0n });
  const released = joinPieces(
    new StateEncoder(view).piecesOf({ ...state, recovery, recoveryCount: undefined, continuesAt: undefined }),
  );
  const reads = vi.spyOn(network.ledgerService.client, "blocks");
  expect((await recover(released)).outputs.balances().get(0n)).toBe(MOB);
  expect(reads).not.toHaveBeenCalled();
});
