import { setImmediate } from "node:timers/promises";
import { AccountKey, type PublicAddress } from "@mobilecoin-ts/account";
import { systemClock } from "@mobilecoin-ts/runtime";
import { blockVersion, createTxOut, fakeFogHint } from "@mobilecoin-ts/transaction";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { SdkError } from "../../error.ts";
import { memoryStore } from "../../store/memory-store.ts";
import { RecordCipher } from "../../store/record-cipher.ts";
import { SealedStore } from "../../store/sealed-store.ts";
import type { Store } from "../../store/store.ts";
import { holdRequests } from "../../testing/held-requests.ts";
import { toMob } from "../../testing/history.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { FEE, MOB } from "../../testing/people.ts";
import type { EventOptions } from "../../wallet/event-stream.ts";
import { type OpenWalletOptions, openWallet, storeSecretOf } from "../../wallet/open-wallet.ts";
import type { OpenWallet } from "../../wallet/opened-wallet.ts";
import type { WalletEvent } from "../../wallet/wallet-events.ts";

const STEP_MS = 50;
const stranger = AccountKey.random().defaultSubaddress;
const storeFull = new SdkError("StoreFull", "the store is full");

let network: MemoryFogNetwork;
let held: ReturnType<typeof holdRequests>;
let account: AccountKey;
let store: Store;
const runningCrypto: Promise<unknown>[] = [];

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  for (const name of ["encrypt", "decrypt", "importKey", "digest", "verify"] as const) {
    const original = crypto.subtle[name];
    vi.spyOn(crypto.subtle, name).mockImplementation((...args: unknown[]) => {
      const running: Promise<never> = Reflect.apply(original, crypto.subtle, args);
      runningCrypto.push(running);
      return running;
    });
  }
  await startNetwork();
});

afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

async function startNetwork(): Promise<void> {
  network = await MemoryFogNetwork.create();
  held = holdRequests(network, systemClock);
  account = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
  store = memoryStore();
  network.fund(stranger, Array<bigint>(25).fill(1n));
  network.fund(account.defaultSubaddress, [MOB]);
}

/** Advances virtual time. It stands still while Web Crypto works. */
async function advance(ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += STEP_MS) {
    await finishWork();
    vi.advanceTimersByTime(STEP_MS);
  }
  await finishWork();
}

async function finishWork(): Promise<void> {
  do {
    await Promise.allSettled(runningCrypto.splice(0));
    await setImmediate();
  } while (runningCrypto.length > 0);
}

async function drive<T>(call: Promise<T>): Promise<T> {
  let isSettled = false;
  void Promise.allSettled([call]).then(() => {
    isSettled = true;
  });
  await finishWork();
  while (!isSettled) await advance(STEP_MS);
  return call;
}

const createOutput = (recipient: PublicAddress, value: bigint) =>
  createTxOut({ blockVersion: blockVersion(4), amount: toMob(value), recipient, eFogHint: fakeFogHint() })
    .txOut;

/** Appends a block with payments that Fog view never reports, and lets the wallets follow it. */
async function payWithoutHint(values: readonly bigint[], to = account.defaultSubaddress): Promise<void> {
  network.append(values.map((value) => createOutput(to, value)));
  await advance(500);
}

const addBlock = () => payWithoutHint([1n], stranger);

/** Fills the log beyond the entries that it keeps. */
async function payMany(): Promise<bigint> {
  for (let i = 0; i < 3; i++) await payWithoutHint(Array<bigint>(25).fill(1n));
  return 75n;
}

const open = (options: Partial<OpenWalletOptions> = {}) =>
  drive(openWallet({ account, network: network.fog, store, ...options }));

async function openSynced(options: Partial<OpenWalletOptions> = {}): Promise<OpenWallet> {
  const wallet = await open(options);
  await drive(wallet.sync());
  return wallet;
}

/** Opens a wallet that follows blocks, and whose periodic save is not due for several seconds. */
async function follow(
  options: Partial<OpenWalletOptions> = {},
  chooseOptions = (_wallet: OpenWallet): EventOptions => ({}),
) {
  const wallet = await open(options);
  const events: WalletEvent[] = [];
  void (async () => {
    for await (const event of wallet.events(chooseOptions(wallet))) events.push(event);
  })();
  await advance(500);
  await addBlock();
  return Object.assign(wallet, { received: events });
}

/** Returns the store as a process that is killed now would leave it. */
async function copyStore(): Promise<Store> {
  const copy = memoryStore();
  for (const name of await store.names("")) {
    const value = await store.get(name);
    await copy.update(name, () => value);
  }
  return copy;
}

const nameLog = () => new RecordCipher(storeSecretOf(account)).name("found-outputs", "");
const measureLog = async () => (await store.get(nameLog()))?.length ?? 0;

/** Returns a view of the store that calls `before` ahead of each write of the log. */
function interceptLog(before: () => unknown): Store {
  const [target, log] = [store, nameLog()];
  return {
    ...target,
    async update(name, change) {
      if (name === log) await before();
      return target.update(name, change);
    },
  };
}

const readTotal = (wallet: OpenWallet) => wallet.snapshot.balance().total;

async function readChanges(wallet: OpenWallet): Promise<bigint[]> {
  const { entries } = await drive(wallet.history());
  expect(entries.filter(({ isIncomplete }) => isIncomplete)).toEqual([]);
  return entries.map(({ balanceChanges }) => balanceChanges[0]!.value);
}

describe("after a crash", () => {
  test.for([0n, 5n])("a wallet has a followed payment to subaddress %s", async (index) => {
    const app = await follow();
    await payWithoutHint([50n * MOB], account.subaddress(index));
    expect(readTotal(app)).toBe(51n * MOB);
    expect(readTotal(await openSynced({ store: await copyStore() }))).toBe(51n * MOB);
  });

  test("a wallet has a followed payment whose subaddress it tracked only later", async () => {
    const app = await follow();
    await payWithoutHint([50n * MOB], account.subaddress(5000n));
    const unclaimed = await openSynced({ store: await copyStore() });
    expect(unclaimed.snapshot.untrackedSubaddresses).toHaveLength(1);

    app.trackSubaddresses(5000n);
    expect((await drive(app.sync())).balance().total).toBe(51n * MOB);
    expect(readTotal(await openSynced({ store: await copyStore() }))).toBe(51n * MOB);
  });

  test("a wallet has the payment before it syncs, if another process has saved that block", async () => {
    const written = Promise.withResolvers<void>();
    await follow({ store: interceptLog(() => written.promise) });
    await payWithoutHint([50n * MOB]);
    await drive((await openSynced()).close());
    written.resolve();
    await advance(STEP_MS);
    expect(readTotal(await open({ store: await copyStore() }))).toBe(51n * MOB);
  });

  test("a wallet has the outputs that a recovery has reported", async () => {
    await payWithoutHint([50n * MOB]);
    const wallet = await openSynced();
    await drive(wallet.save());
    let copy: Promise<Store> | undefined;
    wallet.watch({
      output: ({ output }) => {
        if (output.amount.value === 50n * MOB) copy ??= copyStore();
      },
      payment: () => {},
    });
    await drive(wallet.recover());
    expect(readTotal(await openSynced({ store: await copy! }))).toBe(51n * MOB);
  });

  test("a wallet scans a missed block again, and a view-only wallet every block, without a log", async () => {
    const keys = [account, account.viewAccountKey()];
    const wallets = [await openSynced(), await follow({ account: keys[1]! })];
    network.view.lose();
    await payWithoutHint([50n * MOB]);
    network.view.replace();
    for (const [i, wallet] of wallets.entries()) {
      const shown = (await drive(wallet.sync())).balance();
      expect(shown.total + shown.unverified).toBe(51n * MOB);
      const restarted = await openSynced({ account: keys[i]!, store: await copyStore() });
      expect(restarted.snapshot.balance()).toEqual(shown);
    }
    expect(await measureLog()).toBe(0);
  });
});

describe("another process on the store", () => {
  test("learns of a followed payment at its next sync, and keeps it when it saves", async () => {
    const job = await openSynced();
    const app = await follow();
    await payWithoutHint([50n * MOB], account.subaddress(5n));
    await drive(app.close());
    expect((await drive(job.sync())).balance().total).toBe(51n * MOB);
    await drive(job.close());
    expect(readTotal(await open())).toBe(51n * MOB);
  });

  test("can spend it, and the first process sees that", async () => {
    const job = await openSynced();
    const app = await follow();
    await payWithoutHint([50n * MOB]);
    await drive((await drive(job.pay({ to: stranger, amount: 20n * MOB }))).confirmed());
    await advance(500);
    for (const wallet of [app, job])
      expect(await readChanges(wallet)).toEqual([-20n * MOB - FEE, 50n * MOB, MOB]);
  });

  test("that is further ahead checks its spend with the next block, and sends no other query", async () => {
    const written = Promise.withResolvers<void>();
    await follow({ store: interceptLog(() => written.promise) });
    await payWithoutHint([50n * MOB]);
    await addBlock();
    const job = await openSynced();
    written.resolve();
    await advance(STEP_MS);

    const checks = vi.spyOn(network.ledgerService.client, "checkKeyImages");
    expect((await drive(job.sync())).balance().total).toBe(MOB);
    expect(checks.mock.calls.map(([keyImages]) => keyImages.length)).toEqual([0]);
    await addBlock();
    expect((await drive(job.sync())).balance().total).toBe(51n * MOB);
  });

  test.for([
    ["syncs", {}],
    ["only saves", {}],
    ["syncs", { history: "paged", historyChunkSize: 1 }],
  ] as const)(
    "that %s keeps spent and unspent outputs that have left the log (%o)",
    async ([action, options]) => {
      const job = await openSynced(options);
      const app = await follow(options);
      await payWithoutHint([50n * MOB], account.subaddress(5n));
      const inputs = [app.snapshot.unspent.at(-1)!.txOut.publicKey];
      await drive((await drive(app.pay({ to: stranger, amount: 20n * MOB }, { inputs }))).confirmed());
      await payMany();
      const [changes, total, logLength] = [await readChanges(app), readTotal(app), await measureLog()];
      await drive(app.close());
      expect(await measureLog()).toBeLessThan(logLength / 2);

      if (action === "syncs") expect((await drive(job.sync())).balance().total).toBe(total);
      else job.trackSubaddresses(7n);
      await drive(job.close());
      const restarted = await openSynced(options);
      expect(readTotal(restarted)).toBe(total);
      expect(await readChanges(restarted)).toEqual(changes);
    },
  );

  test("keeps the outputs of the stored state if the log is lost", async () => {
    const job = await openSynced();
    const app = await follow();
    await payWithoutHint([50n * MOB]);
    await drive(app.save());
    await store.update(nameLog(), () => undefined);
    await drive(job.sync());
    await drive(job.save());
    expect(readTotal(await openSynced({ store: await copyStore() }))).toBe(51n * MOB);

    await payWithoutHint([7n * MOB]);
    expect((await drive(job.sync())).balance().total).toBe(58n * MOB);
  });

  test("saves its recovery, although the stored state has more found outputs", async () => {
    const job = await openSynced();
    const app = await follow();
    const stop = new AbortController();
    await drive(job.recover({ signal: stop.signal, onProgress: () => stop.abort() }).catch(() => {}));
    await payWithoutHint([50n * MOB]);
    await drive(app.close());
    await drive(job.close());

    const restarted = await openSynced();
    expect(readTotal(restarted)).toBe(51n * MOB);
    const blocks = vi.spyOn(network.ledgerService.client, "blocks");
    await drive(restarted.recover());
    expect(blocks.mock.calls[0]![0][0]!.startBlock).toBeGreaterThan(0n);
  });

  test("does not replace a state that covers more, after it has merged that state", async () => {
    const job = await openSynced();
    const total = MOB + (await payMany());
    const app = await open();
    await drive(app.recover());
    await drive(app.close());
    expect((await drive(job.sync())).balance().total).toBe(total);
    await drive(job.close());
    expect((await open()).coverage.kind).toBe("recovered");
  });

  test("replaces a state whose outputs cannot be read", async () => {
    const job = await openSynced();
    await follow();
    await payWithoutHint([50n * MOB]);
    const records = new SealedStore({ store, secret: storeSecretOf(account) });
    // An unknown version, and 9 in field 45.
    await drive(records.update("account", "fog", () => Uint8Array.of(8, 99, 0xe8, 2, 9)));
    await drive(job.sync());
    await drive(job.close());
    expect(readTotal(await open())).toBe(51n * MOB);
  });
});

describe("a found output is removed", () => {
  test("by a rescan", async () => {
    const app = await follow();
    await payWithoutHint([50n * MOB]);
    await drive(app.close());
    const logLength = await measureLog();
    const rescanned = await openSynced({ rescan: true });
    expect(readTotal(rescanned)).toBe(MOB);
    await drive(rescanned.close());
    expect(await measureLog()).toBeLessThan(logLength / 2);
    expect(readTotal(await openSynced())).toBe(MOB);
  });

  test("by a recovery that does not find it, even in another process", async () => {
    const job = await openSynced();
    const written = Promise.withResolvers<void>();
    const app = await follow({ store: interceptLog(() => written.promise) });
    await payWithoutHint([50n * MOB]);
    const { client } = network.ledgerService;
    const read = client.blocks.bind(client);
    const other = createOutput(stranger, 1n);
    vi.spyOn(client, "blocks").mockImplementation(async (...call) =>
      (await read(...call)).map((block) => (block.index === 3n ? { ...block, outputs: [other] } : block)),
    );
    await drive(job.recover());
    written.resolve();
    await advance(STEP_MS);
    expect(readTotal(app)).toBe(51n * MOB);
    expect((await drive(job.sync())).balance().total).toBe(MOB);

    await drive(app.recover());
    await drive(app.close());
    expect([readTotal(app), readTotal(await openSynced())]).toEqual([MOB, MOB]);
  });
});

describe("until its write has succeeded", () => {
  test("an output is not reported, and calls that need it wait", async () => {
    const written = Promise.withResolvers<void>();
    const app = await follow({ store: interceptLog(() => written.promise) });
    const { blockCount } = app;
    await payWithoutHint([50n * MOB]);
    await payWithoutHint([7n * MOB]);
    const totals = [app.balance().then(({ total }) => total.value), app.sync().then(() => readTotal(app))];
    await advance(500);
    expect(app.snapshot).toMatchObject({ blockCount, freshness: { behind: 2n } });
    expect([readTotal(app), await readChanges(app)]).toEqual([MOB, [MOB]]);

    written.resolve();
    expect(await drive(Promise.all(totals))).toEqual([58n * MOB, 58n * MOB]);
    const last = app.received.findLast((event) => event.type === "snapshot");
    expect(last?.snapshot.balance().total).toBe(58n * MOB);
  });

  test("a wallet reports the store's error, saves no state with the output, and retries", async () => {
    const write = vi.fn().mockRejectedValue(storeFull);
    const app = await follow({ store: interceptLog(write) });
    await payWithoutHint([50n * MOB]);
    expect(app.received).toContainEqual({ type: "unreachable", error: storeFull });
    for (const call of [() => app.balance(), () => app.sync(), () => app.save()])
      await expect(drive<unknown>(call())).rejects.toBe(storeFull);
    expect([readTotal(app), readTotal(await open())]).toEqual([MOB, MOB]);

    write.mockResolvedValue(undefined);
    await advance(11_000);
    expect(readTotal(app)).toBe(51n * MOB);
    expect((await drive(app.balance())).total.value).toBe(51n * MOB);
  });

  test("an output is reported if Fog view delivers it too", async () => {
    const app = await follow({ store: interceptLog(() => Promise.reject(storeFull)) });
    network.fund(account.defaultSubaddress, [50n * MOB]);
    await advance(500);
    expect(readTotal(app)).toBe(MOB);
    network.fund(stranger, [1n]);
    expect((await drive(app.sync())).balance().total).toBe(51n * MOB);
  });

  test.for<[string, (wallet: OpenWallet) => EventOptions]>([
    ["its own syncs", () => ({})],
    [
      "an app's syncs",
      (wallet) => ({
        runSync: () =>
          wallet.sync().then(
            () => {},
            () => {},
          ),
      }),
    ],
  ])("a wallet with %s sends the requests of an unpaid one, at the same times", async ([, chooseOptions]) => {
    async function observe(isPaid: boolean, write: () => unknown): Promise<string[]> {
      await startNetwork();
      while ((await network.networkState()).blockCount < 27n) network.fund(stranger, [1n]);
      const startedAt = performance.now();
      const requests: string[] = [];
      const log = (request: string) => void requests.push(`${performance.now() - startedAt} ${request}`);
      let hasContents = true;
      const { ledger } = held;
      held.ledger = async (request, signal) => {
        log(`hold ${request.blockCount}`);
        const response = await ledger(request, signal);
        return hasContents ? response : { ...response, blocks: [] };
      };
      const { query } = network.view;
      network.view.query = (...call) => {
        log(`view ${call[0].plaintext.length}`);
        return query(...call);
      };
      const { client } = network.ledgerService;
      const check = client.checkKeyImages.bind(client);
      client.checkKeyImages = (...call) => {
        log(`ledger ${call[0].length}`);
        return check(...call);
      };

      await follow({ store: interceptLog(write) }, chooseOptions);
      await payWithoutHint([MOB], isPaid ? account.defaultSubaddress : stranger);
      // These blocks include a catch-up, and one that needs queries.
      for (let i = 0; i < 8; i++) {
        hasContents = i !== 5;
        await addBlock();
        await advance(1_000);
      }
      await advance(6_000);
      return [...requests];
    }

    const unpaid = await observe(false, () => {});
    expect(unpaid.filter((request) => request.includes("ledger"))).toHaveLength(3);
    expect(await observe(true, () => new Promise(() => {}))).toEqual(unpaid);
    expect(await observe(true, () => systemClock.sleep(700).then(() => Promise.reject(storeFull)))).toEqual(
      unpaid,
    );
  });
});
