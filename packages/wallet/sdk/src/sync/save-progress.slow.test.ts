import { AccountKey } from "@mobilecoin-ts/account";
import { beforeEach, expect, test, vi } from "vitest";
import { memoryStore } from "../store/memory-store.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { type OpenWalletOptions, openWallet } from "../wallet/open-wallet.ts";

let network: MemoryFogNetwork;
let account: AccountKey;

beforeEach(async () => {
  network = await MemoryFogNetwork.create();
  account = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
});

const ENDINGS = ["save", "close", "abort and close"] as const;

/** Starts a sync, and stores its state once it has reached `stall`, where it never continues. */
async function interrupt(
  options: OpenWalletOptions,
  ending: (typeof ENDINGS)[number],
  prepare: (stall: () => Promise<never>) => Partial<OpenWalletOptions>,
): Promise<bigint> {
  const stalled = Promise.withResolvers<void>();
  const stall = () => {
    stalled.resolve();
    return new Promise<never>(() => {});
  };
  const wallet = await openWallet({ ...options, ...prepare(stall) });
  const stop = new AbortController();
  const sync = wallet.sync({ signal: stop.signal }).catch(() => {});
  await stalled.promise;
  if (ending === "abort and close") {
    stop.abort();
    await sync;
  }
  await (ending === "save" ? wallet.save() : wallet.close());
  return wallet.blockCount;
}

test.for(ENDINGS.flatMap((ending) => [[ending, "a ledger"] as const, [ending, "Fog ledger"] as const]))(
  "%s keeps the blocks that a running sync has scanned from %s",
  async ([ending, source]) => {
    for (let i = 0; i < 3; i++) network.fund(AccountKey.random().defaultSubaddress, [1n]);
    const access = source === "a ledger" ? network : network.fog;
    const options = { account: account.viewAccountKey(), network: access, store: memoryStore() };
    const scanned = await interrupt(options, ending, (throttle) => ({ throttle }));
    expect(scanned).toBeGreaterThan(0n);
    await using reopened = await openWallet(options);
    expect(reopened.blockCount).toBe(scanned);
  },
);

test.for(ENDINGS)("%s keeps the records that a running sync has received from Fog view", async (ending) => {
  network.fund(account.defaultSubaddress, Array<bigint>(40).fill(1n));
  const options = { account, network: network.fog, store: memoryStore() };
  const checks = vi.spyOn(network.ledgerService.client, "checkKeyImages");
  await interrupt(options, ending, (stall) => {
    checks.mockImplementationOnce(stall);
    return {};
  });

  network.view.queries.length = 0;
  await using reopened = await openWallet(options);
  expect((await reopened.sync()).balance().total).toBe(40n);
  expect(network.view.queries).toEqual([0]);
});

test("close keeps the missed blocks that a running sync has scanned", async () => {
  network.fund(account.defaultSubaddress, [1n]);
  network.view.lose();
  network.fund(account.defaultSubaddress, [2n]);
  network.view.replace();
  const options = { account, network: network.fog, store: memoryStore() };
  const { client } = network.ledgerService;
  const blocks = vi.spyOn(client, "blocks").mockRejectedValueOnce(new Error("unavailable"));
  await using first = await openWallet(options);
  await first.sync();
  await first.close();
  await interrupt(options, "close", (stall) => {
    vi.spyOn(client, "checkKeyImages").mockImplementationOnce(stall);
    return {};
  });

  blocks.mockClear();
  await using reopened = await openWallet(options);
  expect((await reopened.sync()).balance().total).toBe(3n);
  expect(blocks).not.toHaveBeenCalled();
});

test("close writes nothing if a sync has made no progress", async () => {
  network.fund(account.defaultSubaddress, [1n]);
  const options = { account, network: network.fog, store: memoryStore() };
  const wallet = await openWallet(options);
  await wallet.sync();
  await wallet.save();
  const update = vi.spyOn(options.store, "update");
  await wallet.sync();
  await wallet.close();
  expect(update).not.toHaveBeenCalled();
});
