import { setImmediate } from "node:timers/promises";
import { Code, ConnectError, createRouterTransport, type HandlerContext } from "@connectrpc/connect";
import { AccountKey } from "@mobilecoin-ts/account";
import { FogAccount, type HeldResponse, LedgerClient, ReportSource } from "@mobilecoin-ts/fog/client";
import { systemClock } from "@mobilecoin-ts/runtime";
import {
  FogLedgerWaitAPI,
  FogViewWaitAPI,
  type WaitForBlockRequest,
} from "@mobilecoin-ts/wire/gen/block_wait_pb";
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import type { SyncOptions } from "../../account/account-source.ts";
import type { ConnectOptions } from "../../connect/connect-options.ts";
import { HttpRequests } from "../../network/http/http-requests.ts";
import { Planner } from "../../payments/plan/planner.ts";
import { Submission } from "../../payments/submit/submission.ts";
import { memoryStore } from "../../store/memory-store.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { MemoryServer, networkOf } from "../../testing/memory-server.ts";
import { FEE, MOB } from "../../testing/people.ts";
import type { EventOptions } from "../../wallet/event-stream.ts";
import { openWallet } from "../../wallet/open-wallet.ts";
import type { OpenWallet } from "../../wallet/opened-wallet.ts";
import { WalletCore } from "../../wallet/wallet-core.ts";

type Respond = (blockCount: bigint) => Promise<bigint>;

/** If `send` is set, Fog ledger has the report key, and a proxy passes its responses through that function. */
type Contents = { send?: (response: HeldResponse) => HeldResponse };

const runningSyncs: Promise<unknown>[] = [];

/** Advances virtual time. It stands still during syncs, whose cryptography takes real time. */
async function advance(seconds: number): Promise<void> {
  for (let step = 0; step <= 2 * seconds; step++) {
    await vi.advanceTimersByTimeAsync(step === 0 ? 0 : 500);
    do {
      await Promise.allSettled(runningSyncs.splice(0));
      await setImmediate();
    } while (runningSyncs.length > 0);
  }
}

beforeEach(() => {
  const { step } = Submission.prototype;
  vi.spyOn(Submission.prototype, "step").mockImplementation(function (this: Submission, options) {
    const running = step.call(this, options);
    runningSyncs.push(running);
    return running;
  });
  for (const name of ["reload", "syncAndCompare"] as const) {
    const original = WalletCore.prototype[name];
    vi.spyOn(WalletCore.prototype, name).mockImplementation(function (
      this: WalletCore,
      options: SyncOptions = {},
    ) {
      const step = original.bind(this)(options);
      runningSyncs.push(step);
      return step;
    });
  }
});

afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** Follows a wallet's events in virtual time. `fog.respond` replaces the servers' responses to held requests. */
async function follow(
  respond?: Respond,
  options: EventOptions = {},
  connect: ConnectOptions = { holdRequests: true },
) {
  const memory = await MemoryFogNetwork.create();
  const server = await MemoryServer.start(memory);
  const createAccount = () =>
    AccountKey.random(undefined, memory.reports.fogAt("insecure-fog://127.0.0.1:4"));
  const account = createAccount();
  const contents: Contents = {};
  const fog = { view: 0n, ledger: 0n, requests: 0, held: 0, respond, contents };
  /** The service and the fields of each held request. */
  const holds: string[] = [];
  const addBlock = (isPaid = true) => {
    memory.fund((isPaid ? account : createAccount()).defaultSubaddress, [1n]);
    if (memory.isHeldBack) return;
    fog.view++;
    fog.ledger++;
  };
  const serve = (service: "view" | "ledger") => ({
    async waitForBlock(request: WaitForBlockRequest, { signal }: HandlerContext) {
      const { blockCount } = request;
      holds.push(`${service} ${blockCount} ${request.hasChain}`);
      fog.requests++;
      if (fog.respond) return { blockCount: await fog.respond(blockCount) };
      fog.held++;
      for (let i = 0; i < 50 && fog[service] <= blockCount && !signal.aborted; i++)
        await systemClock.sleep(500);
      fog.held--;
      if (!request.wantsContents || contents.send === undefined) return { blockCount: fog[service] };
      const response = contents.send(memory.ledgerService.announce(request, "memory", memory.reports.signer));
      return { ...response, blocks: [...response.blocks], chain: [...response.chain] };
    },
  });
  const transport = ({ kind }: { kind: string }) =>
    kind === "fogReport"
      ? memory.reports.transport
      : createRouterTransport((router) => {
          server.routes(router);
          router.service(FogViewWaitAPI, serve("view")).service(FogLedgerWaitAPI, serve("ledger"));
        });

  addBlock();
  if (!vi.isFakeTimers()) vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  const network = networkOf(memory, new Map([[1, server]]));
  const wallet = await openWallet({
    account,
    network,
    connect: { transport, detectReverts: false, ...connect },
    store: memoryStore(),
  });
  await wallet.sync();
  const startedAt = performance.now();
  const syncs: number[] = [];
  const problems: unknown[] = [];
  const runSync = async () => {
    syncs.push(performance.now() - startedAt);
    await wallet.sync().catch((error: unknown) => problems.push(error));
  };
  const listening = (async () => {
    for await (const event of wallet.events({ runSync, ...options }))
      if (event.type === "unreachable" || event.type === "endpoint") problems.push(event);
  })();
  onTestFinished(() => wallet.close().then(() => listening));
  await advance(0);

  /** Sends payments that the node accepts and loses. */
  const payInVain = async (count: number) => {
    memory.fund(wallet.address, Array<bigint>(40).fill(MOB));
    fog.view++;
    fog.ledger++;
    await advance(11);
    memory.fate = "forgotten";
    const payments = [];
    while (payments.length < count)
      payments.push(await wallet.pay({ to: createAccount().defaultSubaddress, amount: 5n }));
    await advance(0);
    return payments;
  };
  /** Returns the numbers of syncs and proposals in the next `seconds`. */
  const countCalls = async (seconds: number) => {
    server.calls.length = 0;
    await advance(seconds);
    return ["CheckKeyImages", "ClientTxPropose"].map(
      (name) => server.calls.filter((call) => call === name).length,
    );
  };
  return { wallet, account, memory, server, fog, holds, syncs, problems, addBlock, payInVain, countCalls };
}

/** Starts a sync, and aborts it at its first request. */
async function abortSync(wallet: OpenWallet, server: MemoryServer): Promise<void> {
  const caller = new AbortController();
  server.onCall = () => caller.abort();
  await expect(wallet.sync({ signal: caller.signal })).rejects.toThrow("aborted");
}

test("an idle wallet is quiet, keeps its local updates, and leaves nothing running when it closes", async () => {
  const onIdle = vi.fn();
  const { wallet, server, fog, syncs } = await follow(undefined, { onIdle });
  await advance(41);
  syncs.length = server.calls.length = fog.requests = 0;
  onIdle.mockClear();
  await advance(300);
  expect([syncs.length, fog.requests, onIdle.mock.calls.length]).toEqual([1, 24, 59]);
  expect(server.calls.filter((name) => name === "GetLastBlockInfo")).toHaveLength(5);
  await wallet.close();
  await advance(1);
  expect(fog.held).toBe(0);
  await advance(60);
  expect([fog.requests, vi.getTimerCount()]).toEqual([24, 0]);
});

test("a wallet syncs as soon as both services have a block", async () => {
  const { wallet, fog, addBlock } = await follow();
  await advance(41);
  addBlock();
  fog.view--;
  await advance(1);
  expect(wallet.snapshot.balance().total).toBe(1n);
  fog.view++;
  await advance(1);
  expect(wallet.snapshot.balance().total).toBe(2n);
});

test.for<[string, Respond]>([
  ["rejects", () => Promise.reject(new ConnectError("unknown method", Code.Unimplemented))],
  [
    "cuts",
    () => systemClock.sleep(10_000).then(() => Promise.reject(new ConnectError("reset", Code.Unavailable))),
  ],
  ["swallows", () => new Promise(() => {})],
  ["does not hold", async (count) => count],
  ["overstates its count in", async (count) => count + 1000n],
  ["understates its count in", async () => 0n],
])("a wallet polls without errors while a server %s the request, and retries later", async ([, respond]) => {
  const { fog, syncs, problems } = await follow(respond);
  await advance(99);
  expect(syncs.length).toBeOneOf([20, 21]);
  expect(fog.requests).toBeLessThanOrEqual(6);
  fog.respond = undefined;
  await advance(100);
  syncs.length = 0;
  await advance(60);
  expect([syncs, problems]).toEqual([[], []]);
});

test.for([
  [2, 21],
  [0.5, 12],
] as const)(
  "with a block every %d s, a wallet syncs at most once a second, whether or not it is paid",
  async ([seconds, count]) => {
    const paid = await follow();
    const unpaid = await follow();
    for (let block = 0; block < 20; block++) {
      paid.addBlock();
      unpaid.addBlock(false);
      await advance(seconds);
    }
    expect(paid.syncs).toEqual(unpaid.syncs);
    expect(paid.syncs).toHaveLength(count);
  },
);

test.for(["a failed sync", "a false announcement"])(
  "after %s, a wallet syncs only every five seconds for a minute",
  async (fault) => {
    const { memory, server, fog, syncs, addBlock } = await follow();
    const countSyncs = async (seconds: number) => {
      syncs.length = 0;
      for (let second = 0; second < seconds; second++) {
        addBlock(false);
        await advance(1);
      }
      return syncs.length;
    };
    await advance(41);
    fog.view++;
    fog.ledger++;
    if (fault === "a failed sync") {
      server.onCall = (method) => {
        if (method === "Query") throw new ConnectError("broken", Code.InvalidArgument);
      };
    }
    await advance(0.5);
    server.onCall = () => {};
    memory.fund(AccountKey.random().defaultSubaddress, [1n]);
    // Two syncs can start early after a quiet period.
    expect(await countSyncs(50)).toBeLessThanOrEqual(50 / 5 + 2);
    await countSyncs(15);
    expect(await countSyncs(10)).toBe(10);
  },
);

test("an announced block takes one query to each service", async () => {
  const { wallet, server, addBlock } = await follow();
  await advance(41);
  server.calls.length = 0;
  addBlock();
  await advance(1);
  expect([wallet.snapshot.balance().total, server.calls.sort()]).toEqual([2n, ["CheckKeyImages", "Query"]]);
});

test("a completed held request does not raise the limit of key images, which only a header can do", async () => {
  const query = vi.spyOn(LedgerClient.prototype, "checkKeyImages");
  const { wallet, memory, fog, addBlock } = await follow(() => new Promise(() => {}));
  const readSizes = async () => {
    query.mockClear();
    await wallet.sync();
    return query.mock.calls.map(([keyImages]) => keyImages.length);
  };
  memory.fund(wallet.address, Array<bigint>(300).fill(1n));
  fog.view++;
  fog.ledger++;
  expect(await readSizes()).toEqual([0, 256, 256]);
  fog.respond = undefined;
  await advance(90);
  addBlock(false);
  expect(await readSizes()).toEqual([0, 256, 256]);
});

test("a stalled Fog is detected while it holds requests", async () => {
  const { wallet, memory, addBlock } = await follow();
  await advance(41);
  memory.isHeldBack = true;
  for (let block = 0; block < 5; block++) addBlock();
  await advance(60);
  expect(wallet.snapshot.freshness).toMatchObject({ behind: 5n, isLagging: true });
});

test("a hidden page holds nothing, syncs once a minute, and syncs when it returns", async () => {
  const page = Object.assign(new EventTarget(), { visibilityState: "hidden" });
  vi.stubGlobal("document", page);
  const { fog, syncs } = await follow();
  await advance(122);
  expect(fog.requests).toBe(0);
  page.visibilityState = "visible";
  page.dispatchEvent(new Event("visibilitychange"));
  await advance(1);
  expect(syncs).toEqual([0, 60_000, 120_000, 122_000]);
});

test("an explicit interval applies even to a hidden page", async () => {
  vi.stubGlobal("document", { visibilityState: "hidden" });
  const { wallet, fog, addBlock } = await follow(undefined, { pollInterval: 2_000 });
  await advance(1);
  addBlock();
  await advance(1.5);
  expect([wallet.snapshot.balance().total, fog.requests]).toEqual([2n, 0]);
});

test("a new subaddress is searched at the next poll, and a known one causes no sync", async () => {
  const { wallet, syncs } = await follow();
  await advance(41);
  syncs.length = 0;
  for (let call = 0; call < 2; call++) {
    wallet.trackSubaddresses(7n);
    await advance(11);
    expect(syncs).toHaveLength(1);
  }
});

test.for(["adds a subaddress", "aborts its own sync"])(
  "an app that %s during a scheduled sync does not slow down the later ones",
  async (action) => {
    const { wallet, server, syncs, addBlock } = await follow();
    await advance(41);
    const { syncAndCompare } = vi.mocked(WalletCore.prototype);
    const sync = syncAndCompare.getMockImplementation();
    syncAndCompare.mockImplementationOnce(async function (this: WalletCore, options) {
      await sync?.call(this, options);
      if (action === "adds a subaddress") return wallet.trackSubaddresses(7n);
      await abortSync(wallet, server);
    });
    addBlock();
    await advance(6);

    syncs.length = 0;
    for (let second = 0; second < 10; second++) {
      addBlock();
      await advance(1);
    }
    expect([syncs.length, wallet.snapshot.balance().total]).toEqual([10, 12n]);
  },
);

test("a page that returns replaces its held requests, whose connections may have died", async () => {
  const page = Object.assign(new EventTarget(), { visibilityState: "visible" });
  vi.stubGlobal("document", page);
  const { fog } = await follow();
  await advance(41);
  fog.requests = 0;
  for (page.visibilityState of ["hidden", "visible"]) page.dispatchEvent(new Event("visibilitychange"));
  await advance(1);
  expect([fog.requests, fog.held]).toEqual([2, 2]);
});

test("a wallet syncs again after a second if another replica announced the block first", async () => {
  const { wallet, memory, fog } = await follow();
  await advance(41);
  fog.view++;
  fog.ledger++;
  await advance(1);
  memory.fund(wallet.address, [1n]);
  await advance(1);
  expect([wallet.snapshot.balance().total, fog.held]).toEqual([2n, 2]);
});

test("a page that comes back online syncs immediately", async () => {
  const defaultView = new EventTarget();
  vi.stubGlobal("document", { defaultView });
  const { syncs } = await follow();
  await advance(41);
  defaultView.dispatchEvent(new Event("online"));
  await advance(1);
  expect(syncs.at(-1)).toBe(41_000);
});

/** Applies a browser's connection limit, and returns the origin's lock, which a test can assign to another tab. */
function enterBrowser() {
  vi.stubGlobal("location", {});
  const slot = { isTaken: false };
  const request = (_name: string, _options: object, run: (lock: object | null) => unknown) =>
    run(slot.isTaken ? null : {});
  vi.stubGlobal("navigator", { locks: { request } });
  vi.spyOn(HttpRequests.prototype, "isInBrowser").mockReturnValue(true);
  return slot;
}

test.for([true, false])(
  "a browser's wallet polls while another tab has taken over the held request (contents: %s)",
  async (hasContents) => {
    const slot = enterBrowser();
    const { wallet, fog, syncs, addBlock } = await follow();
    if (hasContents) fog.contents.send = (response) => response;
    await advance(56);
    slot.isTaken = true;
    for (let block = 2n; block < 5n; block++) {
      addBlock();
      await advance(6);
      expect([wallet.snapshot.balance().total, fog.held]).toEqual([block, 0]);
    }

    slot.isTaken = false;
    await advance(35);
    syncs.length = 0;
    await advance(30);
    expect([syncs, fog.held]).toEqual([[], 1]);
  },
);

// The first turn is Fog view's, and each turn lasts 25 seconds.
test.for([
  ["view", 11],
  ["ledger", 41],
] as const)(
  "a browser's wallet holds one request, and syncs when Fog %s announces a block",
  async ([, seconds]) => {
    enterBrowser();
    const { wallet, server, fog, addBlock } = await follow();
    await advance(seconds);
    expect(fog.held).toBe(1);
    fog.requests = server.calls.length = 0;
    addBlock();
    await advance(0.5);
    expect([wallet.snapshot.balance().total, fog.requests, fog.held]).toEqual([2n, 1, 1]);
    expect(server.calls.sort()).toEqual(["CheckKeyImages", "Query"]);
  },
);

test.for([
  ["view", "ledger", 11],
  ["ledger", "view", 41],
] as const)(
  "a browser's wallet that Fog %s woke early waits for Fog %s",
  async ([first, second, seconds]) => {
    enterBrowser();
    const { wallet, memory, fog, syncs, addBlock } = await follow();
    await advance(seconds);
    syncs.length = 0;
    memory.isHeldBack = true;
    addBlock();
    memory.feed(first);
    fog[first]++;
    await advance(3);
    expect([wallet.snapshot.balance().total, syncs.length, fog.held]).toEqual([1n, 1, 1]);
    memory.feed(second);
    fog[second]++;
    await advance(0.5);
    expect([wallet.snapshot.balance().total, syncs.length, fog.held]).toEqual([2n, 2, 1]);
  },
);

test.for(["view", "ledger"] as const)(
  "a browser's wallet finds a block that Fog %s never announces",
  async (service) => {
    enterBrowser();
    const { wallet, fog, addBlock } = await follow();
    await advance(41);
    addBlock();
    fog[service]--;
    await advance(30);
    expect(wallet.snapshot.balance().total).toBe(2n);
  },
);

test("an app's transport holds no request by default", async () => {
  const { fog, syncs } = await follow(undefined, {}, {});
  await advance(41);
  expect([fog.requests, syncs.length]).toEqual([0, 9]);
});

test("a pending payment waits for the held request, and is confirmed with its block", async () => {
  const { wallet, memory, fog, payInVain, countCalls } = await follow();
  await payInVain(1);
  expect(await countCalls(3)).toEqual([0, 0]);
  memory.fate = "appended";
  await memory.propose(memory.proposed[0]!);
  fog.view++;
  fog.ledger++;
  await advance(0.5);
  expect(wallet.openPayments).toEqual([]);
});

test("without a held request, stuck payments share a poll that slows down, and are still resubmitted", async () => {
  const { wallet, memory, fog, payInVain, countCalls } = await follow(undefined, { pollInterval: Infinity });
  await payInVain(3);
  expect(await countCalls(10)).toEqual([20, 6]);
  await advance(20);
  expect(await countCalls(30)).toEqual([6, 18]);
  memory.fate = "appended";
  await advance(10);
  expect([wallet.openPayments, fog.requests]).toEqual([[], 0]);
});

test("a stuck payment fails as soon as it expires", async () => {
  const { wallet, addBlock, payInVain } = await follow();
  const [payment] = await payInVain(1);
  await advance(31);
  for (let block = 0; block < 50; block++) addBlock(false);
  await advance(1);
  expect(wallet.openPayments).toEqual([]);
  await expect(payment!.confirmed()).rejects.toMatchObject({ code: "TombstonePassed" });
});

test("a caller's poll interval applies to a stuck payment while the caller waits", async () => {
  const { payInVain, countCalls } = await follow();
  const [payment] = await payInVain(1);
  await advance(30);
  const waiting = new AbortController();
  const confirmed = payment!.confirmed({ pollInterval: 1_000, signal: waiting.signal });
  expect(await countCalls(10)).toEqual([10, 2]);
  waiting.abort(new Error("left"));
  await expect(confirmed).rejects.toThrow();
  expect(await countCalls(10)).toEqual([2, 2]);
});

test("a wallet does not poll in the second between two announcements", async () => {
  const { fog, syncs, addBlock } = await follow();
  await advance(44.5);
  syncs.length = 0;
  addBlock();
  fog.view--;
  await advance(0.5);
  expect(syncs).toEqual([]);
  fog.view++;
  await advance(0.5);
  expect(syncs).toHaveLength(1);
});

describe("if Fog ledger sends contents", () => {
  async function followContents() {
    const following = await follow();
    following.fog.contents.send = (response) => response;
    await advance(56);
    following.server.calls.length = 0;
    const listFogCalls = () => following.server.calls.filter((name) => name !== "GetLastBlockInfo").sort();
    return { ...following, listFogCalls };
  }

  test("a wallet holds one request, and needs neither a query nor Fog view's announcement", async () => {
    const { wallet, memory, fog, addBlock, listFogCalls } = await followContents();
    expect(fog.held).toBe(1);
    memory.isHeldBack = true;
    addBlock();
    memory.feed("ledger");
    fog.ledger++;
    await advance(1);
    expect([wallet.snapshot.balance().total, listFogCalls(), fog.held]).toEqual([2n, [], 1]);
  });

  test("the next request leaves before the scan", async () => {
    const { holds, addBlock } = await followContents();
    const { sync } = FogAccount.prototype;
    let latest: string | undefined;
    vi.spyOn(FogAccount.prototype, "sync").mockImplementation(function (this: FogAccount, options) {
      latest = holds.at(-1);
      return sync.call(this, options);
    });
    addBlock();
    await advance(1);
    expect(latest).toBe("ledger 2 true");
  });

  test("a paid and an unpaid wallet send equal requests", async () => {
    const observe = async (isPaid: boolean) => {
      const { wallet, holds, addBlock, listFogCalls } = await followContents();
      for (let block = 0; block < 34; block++) {
        addBlock(isPaid);
        await advance(2);
      }
      await wallet.close();
      return { total: wallet.snapshot.balance().total, holds, calls: listFogCalls() };
    };
    const paid = await observe(true);
    expect(await observe(false)).toEqual({ ...paid, total: 1n });
    expect([paid.total, paid.calls]).toEqual([35n, ["CheckKeyImages", "Query"]]);
  });

  test.for<[string, NonNullable<Contents["send"]>]>([
    ["withholds", (response) => ({ ...response, blocks: [] })],
    [
      "alters",
      (response) => ({ ...response, blocks: response.blocks.map((block) => block.map((byte) => byte ^ 1)) }),
    ],
  ])("a wallet queries while a proxy %s them, and then follows again", async ([, send]) => {
    const { wallet, server, fog, problems, addBlock, listFogCalls } = await followContents();
    fog.contents.send = send;
    addBlock();
    await advance(2);
    expect([wallet.snapshot.balance().total, listFogCalls(), fog.held]).toEqual([
      2n,
      ["CheckKeyImages", "Query"],
      2,
    ]);
    fog.contents.send = (response) => response;
    server.calls.length = 0;
    addBlock();
    await advance(2);
    expect([wallet.snapshot.balance().total, listFogCalls(), problems]).toEqual([3n, [], []]);
  });

  test("a block without contents waits for Fog view", async () => {
    const { wallet, memory, fog, addBlock } = await followContents();
    fog.contents.send = (response) => ({ ...response, blocks: [] });
    memory.isHeldBack = true;
    addBlock();
    memory.feed("ledger");
    fog.ledger++;
    await advance(2);
    memory.feed("view");
    fog.view++;
    await advance(1);
    expect(wallet.snapshot.balance().total).toBe(2n);
  });

  test.for(["adds a subaddress", "aborts a sync"])(
    "a wallet keeps its held request if the app %s, and sees the next blocks immediately",
    async (action) => {
      const { wallet, server, fog, addBlock, listFogCalls } = await followContents();
      for (let block = 2n; block < 6n; block++) {
        addBlock();
        await advance(1);
        expect([wallet.snapshot.balance().total, fog.held]).toEqual([block, 1]);
        if (action === "adds a subaddress") wallet.trackSubaddresses(block);
        else await abortSync(wallet, server);
      }

      await advance(6);
      server.calls.length = 0;
      addBlock();
      await advance(1);
      expect([wallet.snapshot.balance().total, listFogCalls()]).toEqual([6n, []]);
    },
  );

  test("a wallet follows without delay once it has recovered from a failed sync", async () => {
    const { wallet, server, problems, addBlock, listFogCalls } = await followContents();
    server.onCall = (method) => {
      if (method === "Query") throw new ConnectError("broken", Code.InvalidArgument);
    };
    wallet.trackSubaddresses(7n);
    await advance(5);
    expect(problems).toHaveLength(1);
    server.onCall = () => {};
    await advance(6);

    server.calls.length = 0;
    for (let block = 2n; block < 8n; block++) {
      addBlock();
      await advance(1);
      expect([wallet.snapshot.balance().total, listFogCalls()]).toEqual([block, []]);
    }
  });

  test("an explicit sync finds a block that has not been announced", async () => {
    const { wallet, memory, addBlock } = await followContents();
    addBlock();
    await advance(1);
    memory.fund(wallet.address, [1n]);
    expect((await wallet.sync()).balance().total).toBe(3n);
  });

  test("a sender waits for its payment and confirms it without a query", async () => {
    const { memory, server, fog, payInVain, listFogCalls } = await followContents();
    const [payment] = await payInVain(1);
    server.calls.length = 0;
    const confirmed = vi.fn();
    void payment!.confirmed().then(confirmed);
    await advance(12);
    expect(new Set(listFogCalls())).toEqual(new Set(["ClientTxPropose"]));
    server.calls.length = 0;
    memory.fate = "appended";
    await memory.propose(memory.proposed[0]!);
    fog.view++;
    fog.ledger++;
    await advance(1);
    expect(confirmed).toHaveBeenCalled();
    await advance(20);
    expect(listFogCalls()).toEqual([]);
  });

  test("a browser's wallet finds that out on a busy chain", async () => {
    enterBrowser();
    const { wallet, server, fog, addBlock } = await follow();
    fog.contents.send = (response) => response;
    for (let block = 0; block < 4; block++) {
      if (block === 1) server.calls.length = 0;
      addBlock();
      await advance(2);
    }
    expect([wallet.snapshot.balance().total, server.calls, fog.held]).toEqual([5n, [], 1]);
  });
});

describe("a payment after a quote", () => {
  const FULL_PATH = expect.arrayContaining(["Query", "CheckKeyImages", "GetLastBlockInfo", "GetBlocks"]);

  /** Quotes a payment to a Fog address. `readCalls` runs a call, and returns the requests until it has resolved. */
  async function review(connect?: ConnectOptions) {
    const following = await follow(undefined, {}, connect);
    const { wallet, memory, server, payInVain } = following;
    await payInVain(0);
    await advance(30);
    const to = AccountKey.random(
      undefined,
      memory.reports.fogAt("insecure-fog://127.0.0.1:5"),
    ).defaultSubaddress;
    const payee = { to, amount: MOB };
    await wallet.quote(payee);
    const readCalls = async (
      call: () => Promise<unknown> = () =>
        wallet.pay({ ...payee, paymentRequestId: BigInt(memory.proposed.length + 1) }),
    ) => {
      server.calls.length = 0;
      await call();
      return [...server.calls];
    };
    return { ...following, payee, readCalls };
  }

  test("needs no headers and no sync until the next block", async () => {
    const { server, readCalls } = await review();
    await advance(60);
    expect((await readCalls()).sort()).toEqual(["Auth", "ClientTxPropose", "GetLastBlockInfo", "GetOutputs"]);
    await advance(4);
    expect(server.calls).toHaveLength(4);
  });

  test("requests the rings and attests the node while the payee's report is outstanding", async () => {
    const { wallet, server, payee } = await review();
    const { resolverFor } = ReportSource.prototype;
    const requested = Promise.withResolvers<void>();
    server.calls.length = 0;
    server.onCall = () => {
      if (server.calls.includes("Auth") && server.calls.includes("GetOutputs")) requested.resolve();
    };
    vi.spyOn(ReportSource.prototype, "resolverFor").mockImplementation(async function (
      this: ReportSource,
      ...call
    ) {
      await requested.promise;
      return resolverFor.apply(this, call);
    });
    expect((await wallet.pay(payee)).status.state).toBe("underWay");
  }, 30_000);

  test("requests no rings for an invalid report URL", async () => {
    const { wallet, server, payee } = await review();
    const to = AccountKey.random(undefined, {
      reportUrl: "none",
      reportId: "",
      authoritySpki: Uint8Array.of(1),
    });
    server.calls.length = 0;
    await expect(wallet.pay({ ...payee, to: to.defaultSubaddress })).rejects.toMatchObject({
      code: "FogKeyUnavailable",
    });
    expect(server.calls).not.toContain("GetOutputs");
  });

  test.for<[string, (reviewed: Awaited<ReturnType<typeof review>>) => unknown]>([
    ["precedes a block that only the node has reported", ({ memory, payee }) => memory.fund(payee.to, [1n])],
    [
      "precedes a change of the fees",
      ({ memory }) => Object.assign(memory, { minimumFees: new Map([[0n, 2n * FEE]]) }),
    ],
    ["precedes a block", ({ addBlock }) => Promise.resolve(addBlock(false)).then(() => advance(1))],
    ["precedes a new subaddress", ({ wallet }) => wallet.trackSubaddresses(7n)],
    ["has been used", ({ readCalls }) => readCalls()],
    [
      "precedes a failed sync",
      async ({ wallet }) => {
        vi.spyOn(FogAccount.prototype, "sync").mockRejectedValueOnce(new Error("offline"));
        await expect(wallet.sync()).rejects.toThrow();
      },
    ],
  ])("syncs if the quote %s", async ([, interfere]) => {
    const reviewed = await review();
    await interfere(reviewed);
    expect(await reviewed.readCalls()).toEqual(FULL_PATH);
  });

  test("expires after the latest block, and prompts once, if the device has slept", async () => {
    const { wallet, memory, payee } = await review();
    for (let i = 0; i < 60; i++) memory.fund(payee.to, [1n]);
    const authorize = vi.fn(async () => {});
    const { tombstoneBlock } = await wallet.pay(payee, { authorize });
    expect(tombstoneBlock).toBeGreaterThan((await memory.networkState()).blockCount);
    expect([authorize.mock.calls.length, memory.proposed.length]).toEqual([1, 1]);
  });

  test("syncs instead of reporting an error that an outdated quote caused", async () => {
    const { wallet, memory, payee } = await review();
    memory.minimumFees = new Map([[0n, FEE / 2n]]);
    expect((await wallet.pay(payee, { maxFee: FEE / 2n })).fee).toBe(FEE / 2n);
  });

  test.for(["the quote", "the payment"])(
    "keeps no read of a quote if a sync finds a block during %s",
    async (step) => {
      const { wallet, memory, payee } = await review();
      const plan = Planner.prototype.plan;
      const counts: bigint[] = [];
      const syncOnce = vi.fn().mockImplementationOnce(() => {
        memory.fund(wallet.address, [MOB]);
        return wallet.sync();
      });
      vi.spyOn(Planner.prototype, "plan").mockImplementation(async function (this: Planner, ...call) {
        if (step === "the payment") await syncOnce();
        const result = await plan.apply(this, call);
        await syncOnce();
        counts.push(result.network.txOutCount);
        return result;
      });
      if (step === "the quote") await wallet.quote(payee);
      counts.length = 0;
      await wallet.pay(payee);
      expect(new Set(counts)).toEqual(new Set([(await memory.networkState()).txOutCount]));
    },
  );

  test("skips its sync for a minute if no request is held", async () => {
    const { wallet, payee, readCalls } = await review({ holdRequests: false });
    await advance(55);
    const calls = await readCalls();
    expect(calls.slice(0, 4).sort()).toEqual(["Auth", "ClientTxPropose", "GetLastBlockInfo", "GetOutputs"]);

    await wallet.quote(payee);
    await advance(65);
    expect(await readCalls()).toEqual(FULL_PATH);
  });

  test("syncs and attests no node if it is only prepared", async () => {
    const { wallet, payee, readCalls } = await review();
    const calls = await readCalls(() => wallet.prepare(payee));
    expect(calls).toEqual(FULL_PATH);
    expect(calls).not.toContain("Auth");
  });

  test("syncs after a shortfall, and finds funds that were not announced", async () => {
    const { wallet, memory, payee } = await review();
    memory.fund(wallet.address, [100n * MOB]);
    expect((await wallet.pay({ ...payee, amount: 90n * MOB })).status.state).toBe("underWay");
  });

  test("is not sent if the fee has risen above its limit, and otherwise has the new fee", async () => {
    const { wallet, memory, payee } = await review();
    memory.minimumFees = new Map([[0n, 2n * FEE]]);
    await expect(wallet.pay(payee, { maxFee: FEE })).rejects.toMatchObject({
      code: "FeeTooHigh",
      data: { outcome: "unpaid" },
    });
    await wallet.quote(payee);
    memory.minimumFees = new Map([[0n, 3n * FEE]]);
    await wallet.pay(payee);
    expect(memory.proposed.map(({ prefix }) => prefix.fee)).toEqual([3n * FEE]);
  });

  test("is built after a sync if another device has spent its input in an unannounced block", async () => {
    const { wallet, memory, account, payee, readCalls } = await review();
    memory.fate = "appended";
    await using other = await openWallet({ account, network: memory.fog });
    await other.pay(payee);
    const calls = readCalls(() => wallet.pay(payee, { idempotencyKey: "rent" }));
    await expect.poll(() => advance(0.5).then(() => memory.proposed.length)).toBe(2);
    expect(await calls).toEqual(FULL_PATH);
    expect((await wallet.sync()).balance().total).toBe(1n + 40n * MOB - 2n * (MOB + FEE));
  });

  test("does not repeat a key that another device has paid in an unannounced block", async () => {
    const { wallet, memory, account, payee } = await review();
    memory.fate = "appended";
    await using other = await openWallet({ account, network: memory.fog });
    await other.pay(payee, { idempotencyKey: "rent" });
    const { blockCount } = await memory.networkState();
    const payment = await wallet.pay(payee, { idempotencyKey: "rent" });
    expect([payment.outcome, (await memory.networkState()).blockCount]).toEqual(["paid", blockCount]);
  });
});
