import { setImmediate } from "node:timers/promises";
import { Code, ConnectError, createClient, createRouterTransport } from "@connectrpc/connect";
import { AccountKey } from "@mobilecoin-ts/account";
import { systemClock } from "@mobilecoin-ts/runtime";
import { FogViewAPI } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import { expect, onTestFinished, test, vi } from "vitest";
import { isStalled } from "../network/call-failure.ts";
import { memoryStore } from "../store/memory-store.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { MemoryServer, networkOf } from "../testing/memory-server.ts";
import { MOB } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import { ON_PROGRESS } from "./http-transport.ts";
import type { ReconnectingTransport } from "./service-transport.ts";
import { StallDetector } from "./stall-detector.ts";

/** Opens a synced wallet whose calls take `link.delay` seconds of virtual time. */
async function connect() {
  const memory = await MemoryFogNetwork.create();
  const server = await MemoryServer.start(memory);
  const account = AccountKey.random(undefined, memory.reports.fogAt("insecure-fog://127.0.0.1:4"));
  memory.fund(account.defaultSubaddress, Array<bigint>(12).fill(MOB));
  const link = { delay: (_method: string) => 0, hasProgress: false, reconnects: 0 };
  const direct = createRouterTransport(server.routes);
  const transport = (uri: { kind: string }): ReconnectingTransport =>
    uri.kind === "fogReport"
      ? memory.reports.transport
      : {
          ...direct,
          reconnect: () => link.reconnects++,
          async unary(method, signal, timeoutMs = 30_000, header, input, values) {
            const seconds = method.name === "GetLastBlockInfo" ? 0 : link.delay(method.name);
            for (let second = 0; second < seconds; second++) {
              if (1000 * second >= timeoutMs) throw new ConnectError("timed out", Code.DeadlineExceeded);
              await systemClock.sleep(1000, signal);
              if (link.hasProgress) values?.get(ON_PROGRESS)?.();
            }
            return direct.unary(method, signal, undefined, header, input);
          },
        };
  const network = networkOf(memory, new Map([[1, server]]));
  const wallet = await openWallet({
    account,
    network,
    connect: { transport, detectReverts: false },
    store: memoryStore(),
  });
  await wallet.sync();
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => wallet.close().finally(() => vi.useRealTimers()));

  /** Pays the wallet, and returns whether its next sync finds the payment. */
  const receive = async () => {
    const { total } = wallet.snapshot.balance();
    memory.fund(wallet.address, [1n]);
    return (await finish(wallet.sync())).balance().total === total + 1n;
  };
  return { wallet, memory, link, receive };
}

/** Advances virtual time until `work` settles. */
async function finish<T>(work: Promise<T>): Promise<T> {
  let isSettled = false;
  void Promise.allSettled([work]).then(() => {
    isSettled = true;
  });
  for (await setImmediate(); !isSettled; await setImmediate()) await vi.advanceTimersByTimeAsync(100);
  return work;
}

test.for([1, 6])(
  "a sync replaces %i dead connections within three seconds each, every time",
  async (count) => {
    const { link, receive } = await connect();
    for (const round of [1, 2]) {
      let dead = count;
      link.delay = () => (dead-- > 0 ? 4 : 0);
      expect([await receive(), link.reconnects]).toEqual([true, round * count]);
    }
  },
);

test.for<[string, (method: string) => number]>([
  ["every call takes 5 seconds", () => 5],
  ["every call takes 28 seconds", () => 28],
  ["only queries take 28 seconds", (method) => (method === "Auth" ? 0 : 28)],
])("a sync finishes if %s, and the next one cancels nothing", async ([, delay]) => {
  const { link, receive } = await connect();
  link.delay = delay;
  expect(await receive()).toBe(true);
  link.reconnects = 0;
  expect([await receive(), link.reconnects]).toEqual([true, 0]);
});

test.for(["Query", "CheckKeyImages"])("a slow %s is repeated only once", async (slowMethod) => {
  const { link, receive } = await connect();
  const calls: string[] = [];
  link.delay = (method) => {
    calls.push(method);
    return method === slowMethod ? 12 : 0;
  };
  expect([await receive(), link.reconnects]).toEqual([true, 1]);
  expect(calls.filter((method) => method === "Auth")).toHaveLength(1);
});

test.for([
  ["directly after a handshake is not cancelled", 0, 0, "answered"],
  ["long after a handshake is cancelled", 6_000, 0, "stalled"],
  ["after the session's first one is cancelled", 0, 1, "stalled"],
] as const)("a silent query %s", async ([, idleMs, earlierQueries, expected]) => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance", "Date"] });
  onTestFinished(() => void vi.useRealTimers());
  let delayMs = 0;
  const server = createRouterTransport(({ service }) =>
    service(FogViewAPI, {
      auth: () => ({}),
      query: (_request, { signal }) => systemClock.sleep(delayMs, signal).then(() => ({})),
    }),
  );
  const client = createClient(FogViewAPI, new StallDetector(systemClock).watch(server));
  await finish(client.auth({}));
  await vi.advanceTimersByTimeAsync(idleMs);
  for (let i = 0; i < earlierQueries; i++) await finish(client.query({}));

  delayMs = 12_000;
  const outcome = await finish(client.query({})).then(
    () => "answered",
    (error: unknown) => (isStalled(error) ? "stalled" : error),
  );
  expect(outcome).toBe(expected);
});

test("a response that is arriving is not cancelled", async () => {
  const { link, receive } = await connect();
  Object.assign(link, { delay: () => 20, hasProgress: true });
  expect([await receive(), link.reconnects]).toEqual([true, 0]);
});

test("a slow proposal is neither cancelled nor repeated", async () => {
  const { wallet, memory, link } = await connect();
  link.delay = (method) => (method === "ClientTxPropose" ? 20 : 0);
  await finish(wallet.pay({ to: AccountKey.random().defaultSubaddress, amount: 1n }));
  expect([memory.proposed.length, link.reconnects]).toEqual([1, 0]);
});
