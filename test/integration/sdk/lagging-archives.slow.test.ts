/** A wallet with verified blocks reports the quorum's height, or fails. Its archives run on a virtual clock. */
import { AccountKey } from "@mobilecoin-ts/account";
import { describeError } from "@mobilecoin-ts/client";
import { memoryStore, type OpenWallet, openWallet, type WalletEvent } from "@mobilecoin-ts/sdk";
import { openStatement } from "@mobilecoin-ts/sdk/internal";
import { VirtualClock } from "@mobilecoin-ts/service/internal/virtual-clock";
import { expect, onTestFinished, test, vi } from "vitest";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { connectVerified } from "../../testkit/network/verified-blocks.ts";

const MOB = 10n ** 12n;
const FOREVER_MS = 1e9;
const STALLED = { code: "NodeUnavailable", retryable: true };

/** Returns whether an archive lacks a block, after any delay. */
type Archive = (index: bigint, signal: AbortSignal, archive: number) => boolean | Promise<boolean>;

/** Returns a chain of 43 blocks, in which the account has 5 MOB from block 1 and 7 MOB from the last one. */
async function setUp(archiveCount = 1) {
  // A scan otherwise yields to a real timer, during which the virtual clock would advance.
  const realTime = vi.spyOn(performance, "now").mockReturnValue(0);
  onTestFinished(() => realTime.mockRestore());
  // It would also advance while Web Crypto's threads read a record, so the store uses the cipher that phones use.
  vi.stubGlobal("crypto", { getRandomValues: crypto.getRandomValues.bind(crypto) });
  onTestFinished(() => void vi.unstubAllGlobals());
  const clock = VirtualClock.automatic();
  const network = await MemoryFogNetwork.create();
  const stranger = AccountKey.random().defaultSubaddress;
  const account = AccountKey.random();
  const mine = (count: number) => {
    for (let i = 0; i < count; i++) network.fund(stranger, [1n]);
  };
  const deposit = (mob: bigint) => network.fund(account.defaultSubaddress, [mob * MOB]);
  network.fund(stranger, Array<bigint>(40).fill(1n));
  deposit(5n);
  mine(40);
  deposit(7n);

  const state: { archive: Archive; requests: number } = { archive: () => false, requests: 0 };
  const connect = () =>
    connectVerified(network, network.fog, {
      clock,
      archiveCount,
      lacksBlock: (index, archive, signal) => state.archive(index, signal, archive),
      call(request) {
        state.requests++;
        return request();
      },
    });
  const open = async (store = memoryStore()) => {
    const wallet = await openWallet({ account, network: connect(), store, clock });
    onTestFinished(() => wallet.close());
    return wallet;
  };
  const delay = (ms: number) => async (_: bigint, signal: AbortSignal) => {
    await clock.sleep(ms, signal);
    return false;
  };
  /** Returns the seconds that a call took to fail with a stall. */
  const timeStall = async (call: () => Promise<unknown>) => {
    const startedAt = clock.now();
    await expect(call()).rejects.toMatchObject(STALLED);
    return Math.round((clock.now() - startedAt) / 1000);
  };
  return { clock, network, stranger, account, state, mine, deposit, connect, open, delay, timeStall };
}

const sum = (values: readonly bigint[]) => values.reduce((a, b) => a + b, 0n);

/** The calls that must cover every block. Each returns the funds that it has found. */
const READS: Record<string, (wallet: OpenWallet) => Promise<bigint>> = {
  sync: async (wallet) => (await wallet.sync()).balance().total,
  balance: async (wallet) => (await wallet.balance()).total.value,
  history: async (wallet) => sum((await wallet.history()).entries.map(({ amount }) => amount.value)),
  maxSpendable: async (wallet) => (await wallet.maxSpendable()).atOnce + (await wallet.minimumFee()),
  async sweep(wallet) {
    let total = 0n;
    await wallet.sweep(AccountKey.random().defaultSubaddress, {
      approve(quote) {
        total = quote.total;
      },
    });
    return total;
  },
};

test.for(Object.entries(READS))("%s waits for a slow archive", async ([, read]) => {
  const { state, open, delay } = await setUp();
  state.archive = delay(9_000);
  expect(await read(await open())).toBe(12n * MOB);
});

test.for(Object.entries(READS))("%s fails if the archive lacks the newest block", async ([, read]) => {
  const { network, state, open, deposit, timeStall } = await setUp();
  const wallet = await open();
  await wallet.sync();
  deposit(1n);
  state.archive = () => true;
  expect(await timeStall(() => read(wallet))).toBe(10);
  expect(wallet.snapshot.freshness).toMatchObject({ ledger: 43n, known: 44n, behind: 1n });
  expect(network.proposed).toEqual([]);

  state.archive = () => false;
  expect(await read(wallet)).toBe(13n * MOB);
});

test.for<[string, (delay: (ms: number) => Archive) => Archive]>([
  ["fails every request", () => () => Promise.reject(new Error("503"))],
  ["never responds", (delay) => delay(FOREVER_MS)],
  ["lacks an old block", () => (index) => index === 3n],
])("a restored wallet fails after ten seconds if the archive %s", async ([, createArchive]) => {
  const { state, open, delay, timeStall } = await setUp();
  state.archive = createArchive(delay);
  const wallet = await open();
  expect(await timeStall(() => wallet.balance())).toBe(10);
  expect(wallet.snapshot.freshness).toMatchObject({ known: 43n, isLagging: true });
});

test("a stalled sync keeps the blocks before the gap, and reports how many are missing", async () => {
  const { state, open } = await setUp();
  state.archive = (index) => index >= 40n;
  const wallet = await open();
  await expect(wallet.sync()).rejects.toMatchObject({
    data: { blocksBehind: 3n },
    message: expect.stringMatching(/3 block.*no archive has the contents of block 40/),
  });
  expect(wallet.snapshot.balance().total).toBe(5n * MOB);
  expect(wallet.snapshot.freshness).toMatchObject({ behind: 3n, isLagging: true });
});

test("a stall is described as an outage", async () => {
  const { state, open } = await setUp();
  state.archive = () => true;
  expect(await (await open()).sync().catch(describeError)).toContain("not available");
});

test("closing keeps the blocks that a waiting sync has read, and the reopened wallet is not reported as current", async () => {
  const { clock, state, open } = await setUp();
  const store = memoryStore();
  state.archive = (index) => index >= 20n;
  const first = await open(store);
  const stalled = expect(first.sync()).rejects.toMatchObject(STALLED);
  while (first.blockCount < 20n) await clock.sleep(1);
  const closedAt = clock.now();
  await first.close();
  expect(closedAt).toBeLessThan(10_000);

  const second = await open(store);
  expect(second.snapshot).toMatchObject({ blockCount: 20n, freshness: { isLagging: true } });
  await stalled;
  state.archive = () => false;
  expect((await second.sync()).freshness.isLagging).toBe(false);
});

test("a sync waits for an archive that is far behind, and publishes a block every nine seconds", async () => {
  const { clock, state, open } = await setUp();
  state.archive = (index) => Number(index) * 9_000 > clock.now();
  expect((await (await open()).balance()).total.value).toBe(12n * MOB);
});

test("a sync ends at its target, and reports the blocks that were added meanwhile as missing", async () => {
  const { clock, network, state, mine, open } = await setUp();
  state.archive = async (_, signal) => {
    await clock.sleep(1_000, signal);
    mine(2);
    return false;
  };
  const { blockCount, freshness } = await (await open()).sync();
  expect([blockCount, freshness.known]).toEqual([43n, (await network.networkState()).blockCount]);
});

test("a sync includes a block that was added just after the previous sync", async () => {
  const { open, deposit } = await setUp();
  const wallet = await open();
  await wallet.sync();
  deposit(1n);
  expect((await wallet.balance()).total.value).toBe(13n * MOB);
});

test("concurrent calls report a stall together", async () => {
  const { state, open, timeStall } = await setUp();
  state.archive = () => true;
  const wallet = await open();
  const seconds = await Promise.all(Object.values(READS).map((read) => timeStall(() => read(wallet))));
  expect(new Set(seconds)).toEqual(new Set([10]));
});

test("a call that is queued behind a successful sync reads the newer blocks", async () => {
  const { clock, state, open, deposit, delay } = await setUp();
  state.archive = delay(1_000);
  const wallet = await open();
  const first = wallet.sync();
  while (wallet.blockCount === 0n) await clock.sleep(100);
  deposit(1n);
  expect((await wallet.balance()).total.value).toBe(13n * MOB);
  await first;
});

test("a sync reaches the only working archive, although it is listed after nine silent ones", async () => {
  const { state, open, delay } = await setUp(10);
  state.archive = (index, signal, archive) => archive < 9 && delay(FOREVER_MS)(index, signal);
  expect((await (await open()).balance()).total.value).toBe(12n * MOB);
});

test("a payment waits for the archive only if the funds found so far are insufficient", async () => {
  const { network, stranger, state, open, deposit } = await setUp();
  const wallet = await open();
  await wallet.sync();
  deposit(20n);
  state.archive = (index) => index >= 43n;
  await expect(wallet.pay({ to: stranger, amount: "30 MOB" })).rejects.toMatchObject({
    ...STALLED,
    data: { blocksBehind: 1n },
  });

  await wallet.pay({ to: stranger, amount: "1 MOB" });
  expect(network.proposed).toHaveLength(1);
});

test("a restored wallet can pay from its newest funds through a slow archive", async () => {
  const { stranger, state, open, delay } = await setUp();
  state.archive = delay(300);
  const payment = await (await open()).pay({ to: stranger, amount: "11 MOB" });
  await payment.confirmed();
  expect(payment.outcome).toBe("paid");
});

test("a payment is confirmed although the archive lacks a later block", async () => {
  const { stranger, state, mine, open } = await setUp();
  const wallet = await open();
  await wallet.sync();
  state.archive = (index) => index >= 43n;
  const payment = await wallet.pay({ to: stranger, amount: "1 MOB" });
  mine(1);
  state.archive = (index) => index >= 44n;
  expect(await payment.confirmed()).toBe(43n);
});

/** Returns a function that resolves to the next matching event of a new stream. */
function listen(wallet: OpenWallet) {
  const stream = wallet.events();
  return async (matches: (event: WalletEvent) => boolean = () => true) => {
    for (;;) {
      const { value, done } = await stream.next();
      if (done) throw new Error("the stream ended");
      if (matches(value)) return value;
    }
  };
}

test("events report the lag, then the stall, and then the recovery", async () => {
  const { clock, state, mine, open, deposit } = await setUp();
  const wallet = await open();
  await wallet.sync();
  const next = listen(wallet);
  expect(await next()).toMatchObject({ snapshot: { blockCount: 43n, freshness: { behind: 0n } } });
  await wallet.balance();

  state.archive = () => true;
  deposit(1n);
  mine(2);
  expect(await next()).toMatchObject({ snapshot: { freshness: { behind: 3n, isLagging: true } } });
  const laggedAt = clock.now();
  await expect(wallet.balance()).rejects.toMatchObject(STALLED);
  expect(await next(({ type }) => type !== "snapshot")).toMatchObject({
    type: "unreachable",
    error: STALLED,
  });
  expect(clock.now() - laggedAt).toBeGreaterThan(8_000);

  state.archive = () => false;
  await next((event) => event.type === "snapshot" && event.snapshot.freshness.behind === 0n);
  expect(wallet.snapshot.balance().total).toBe(13n * MOB);
});

test("while events run, a read waits for the stream's blocks, and sends no request", async () => {
  async function countRequests(react: (wallet: OpenWallet) => Promise<void>): Promise<number> {
    const { state, open, deposit, delay } = await setUp();
    const wallet = await open();
    await wallet.sync();
    const next = listen(wallet);
    await next();
    await wallet.balance();
    state.archive = delay(3_000);
    deposit(1n);
    expect(await next()).toMatchObject({ snapshot: { freshness: { behind: 1n } } });

    state.requests = 0;
    await Promise.all([react(wallet), next()]);
    return state.requests;
  }

  const withReads = await countRequests(async (wallet) => {
    const [{ total }, { entries }] = await Promise.all([wallet.balance(), wallet.history()]);
    expect([total.value, entries.length]).toEqual([13n * MOB, 3]);
  });
  expect(withReads).toBe(await countRequests(async () => {}));
});

test("while events run, a read includes the blocks that were added during a long sync", async () => {
  const { clock, state, open, deposit, delay } = await setUp();
  state.archive = delay(3_000);
  const wallet = await open();
  const next = listen(wallet);
  await next();
  deposit(1n);
  const caughtUp = next((event) => event.type === "snapshot" && event.snapshot.blockCount === 44n);
  expect((await wallet.balance()).total.value).toBe(13n * MOB);
  await caughtUp;

  const { requests } = state;
  await clock.sleep(100);
  await wallet.balance();
  expect(state.requests).toBe(requests);
});

test("a stream does not wait for its next poll if blocks were added during a long sync", async () => {
  const { clock, state, open, deposit, delay } = await setUp();
  state.archive = delay(3_000);
  const wallet = await open();
  for await (const event of wallet.events({ pollInterval: FOREVER_MS })) {
    if (event.type !== "snapshot") continue;
    if (event.snapshot.blockCount === 0n) deposit(1n);
    if (event.snapshot.blockCount === 44n) break;
  }
  expect(clock.now()).toBeLessThan(FOREVER_MS);
});

test("the quorum's height never comes from a poll that started before the call", async () => {
  const { clock, network, stranger } = await setUp();
  const respondLate = <T>(request: () => Promise<T>) => request().finally(() => clock.sleep(300));
  const verified = connectVerified(network, network.fog, { clock, call: respondLate });
  const earlier = verified.readQuorumHeights();
  await clock.sleep(100);
  network.fund(stranger, [1n]);
  const heights = await Promise.all([earlier, verified.readQuorumHeights()]);
  expect(heights.map(({ blockCount }) => blockCount)).toEqual([43n, 44n]);
});

test("the history's wait can be aborted, and a statement of synced blocks does not wait", async () => {
  const { clock, network, state, open, deposit } = await setUp();
  const wallet = await open();
  await wallet.sync();
  deposit(1n);
  state.archive = () => true;
  const stop = new AbortController();
  void clock.sleep(2_000).then(() => stop.abort(new Error("stopped")));
  await expect(wallet.history({ signal: stop.signal })).rejects.toThrow("stopped");

  const { pages } = await openStatement(wallet, { network, readComments: async () => [] });
  expect((await Array.fromAsync(pages)).flat()).toHaveLength(2);
});

test("without verified blocks, the history does not sync", async () => {
  const { network, account } = await setUp();
  await using wallet = await openWallet({ account, network, store: memoryStore() });
  expect((await wallet.history()).entries).toEqual([]);
});

test("between a stream's syncs, a read catches up with the lag that a payment has noticed", async () => {
  const { stranger, state, open, deposit, delay } = await setUp();
  const wallet = await open();
  await wallet.sync();
  await wallet.events({ pollInterval: FOREVER_MS }).next();
  await wallet.balance();
  state.archive = delay(3_000);
  deposit(1n);
  await wallet.minimumFee();
  await wallet.prepare({ to: stranger, amount: "1 MOB" });
  expect((await wallet.balance()).total.value).toBe(13n * MOB);
});

test("a lookup never reports a key as absent from blocks that it has not read", async () => {
  const { network, stranger, state, connect } = await setUp();
  const verified = connect();
  await verified.heights();
  network.fog.findTxOutBlock = async () => undefined;
  network.fund(stranger, [1n]);
  const find = (blockCount?: bigint) =>
    verified.findTxOutBlock(network.newest.publicKey, blockCount, { from: 40n });

  state.archive = (index) => index >= 43n;
  expect(await find(43n)).toBeUndefined();
  for (const blockCount of [44n, undefined]) await expect(find(blockCount)).rejects.toMatchObject(STALLED);
  state.archive = () => false;
  expect([await find(44n), await find()]).toEqual([43n, 43n]);
});
