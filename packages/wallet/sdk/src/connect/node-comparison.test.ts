import { isMessage } from "@bufbuild/protobuf";
import { Code, ConnectError, createRouterTransport, type Interceptor } from "@connectrpc/connect";
import { AccountKey } from "@mobilecoin-ts/account";
import { txCodec } from "@mobilecoin-ts/transaction";
import {
  type LastBlockInfoResponse,
  LastBlockInfoResponseSchema,
} from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { memoryStore } from "../store/memory-store.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { MemoryServer, networkOf } from "../testing/memory-server.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import { connectNetwork } from "./connect-network.ts";

/** Alters a node's response, or throws to simulate an error. */
type Behavior = (response: LastBlockInfoResponse) => unknown;

const honest: Behavior = () => {};
const reporting =
  (fields: Partial<LastBlockInfoResponse>): Behavior =>
  (response) =>
    Object.assign(response, fields);
const failing =
  (code: Code): Behavior =>
  () => {
    throw new ConnectError("simulated failure", code);
  };
const otherFees = reporting({ minimumFees: { 0: 800_000_000n } });
const otherVersion = reporting({ networkBlockVersion: 99 });

let memory: MemoryFogNetwork;
let server: MemoryServer;

beforeAll(async () => {
  memory = await MemoryFogNetwork.create();
  for (let i = 0; i < 3; i++) memory.fund(AccountKey.random().defaultSubaddress, [1n]);
  server = await MemoryServer.start(memory);
});

/** Connects to one node per behavior. Node 0 is preferred at first. Tests may modify `behaviors` later. */
function connect(behaviors: readonly Behavior[]) {
  let lastCalled: number | undefined;
  const behave =
    (node: number): Interceptor =>
    (next) =>
    async (request) => {
      lastCalled = node;
      const response = await next(request);
      if (isMessage(response.message, LastBlockInfoResponseSchema)) await behaviors[node]?.(response.message);
      return response;
    };
  const random = vi.spyOn(Math, "random").mockReturnValue(0);
  const connection = connectNetwork(networkOf(memory, new Map(behaviors.map((_, i) => [i + 1, server]))), {
    compareNodes: true,
    transport: ({ port }) =>
      createRouterTransport(server.routes, { transport: { interceptors: [behave(port - 1)] } }),
  });
  random.mockRestore();
  onTestFinished(() => connection.close());
  return {
    connection,
    lastBlockInfo: () => connection.lastBlockInfo(),
    readNodeBlockCount: () => connection.readNodeBlockCount(),
    /** Returns the node that receives the next proposal. */
    preferred: async () => {
      await connection.propose(txCodec.decode(new Uint8Array(0)));
      return lastCalled;
    },
  };
}

async function trueInfo() {
  const { blockCount, blockVersion, minimumFees } = await memory.networkState();
  return { blockIndex: blockCount - 1n, blockVersion, minimumFees };
}

test.each([
  ["returns Unauthenticated", failing(Code.Unauthenticated)],
  ["returns Canceled", failing(Code.Canceled)],
  ["returns ResourceExhausted", failing(Code.ResourceExhausted)],
  ["reports false fees", otherFees],
  ["reports a false block version", otherVersion],
  ["lags", reporting({ index: 0n })],
])("switches to another node if the preferred node %s", async (_, behavior) => {
  const nodes = connect([behavior, honest, honest]);
  expect(await nodes.lastBlockInfo()).toEqual(await trueInfo());
  expect(await nodes.preferred()).not.toBe(0);
});

test("does not switch from a lagging node to one that reports false fees", async () => {
  const nodes = connect([reporting({ index: 0n }), honest, otherFees]);
  expect(await nodes.lastBlockInfo()).toEqual(await trueInfo());
  expect(await nodes.preferred()).toBe(1);
});

test("ignores a height that only one node reports", async () => {
  const nodes = connect([reporting({ index: 1000n }), honest, honest]);
  expect(await nodes.lastBlockInfo()).toEqual(await trueInfo());
});

test("throws only if no node responds", async () => {
  const rejecting = failing(Code.Unauthenticated);
  const behaviors = [rejecting, rejecting, honest];
  const nodes = connect(behaviors);
  expect(await nodes.lastBlockInfo()).toEqual(await trueInfo());
  behaviors.fill(rejecting);
  await expect(nodes.lastBlockInfo()).rejects.toMatchObject({ code: "Unauthenticated" });
});

test("keeps the preferred node if the vote is tied", async () => {
  const nodes = connect([honest, otherFees]);
  expect(await nodes.lastBlockInfo()).toEqual(await trueInfo());
  expect(await nodes.preferred()).toBe(0);
});

test("follows a change of rules once most nodes report it", async () => {
  const behaviors = [honest, honest, otherVersion];
  const nodes = connect(behaviors);
  expect(await nodes.lastBlockInfo()).toEqual(await trueInfo());
  behaviors[1] = otherVersion;
  expect(await nodes.lastBlockInfo()).toMatchObject({ blockVersion: 99 });
  behaviors.fill(otherFees);
  expect((await nodes.lastBlockInfo()).minimumFees).toEqual(new Map([[0n, 800_000_000n]]));
});

test.each([
  ["lies", reporting({ index: 1_000n })],
  ["lags", reporting({ index: 0n })],
  ["is down", failing(Code.Unavailable)],
])("the height for the comparison with Fog is right if one node %s", async (_, faulty) => {
  for (const position of [0, 1, 2]) {
    const behavior = vi.fn(faulty);
    const nodes = connect([honest, honest, honest].with(position, behavior));
    expect(await nodes.readNodeBlockCount()).toBe(3n);
    expect(behavior).toHaveBeenCalled();
  }
});

test.each([
  ["lies", reporting({ index: 1_000n })],
  ["lags", reporting({ index: 0n })],
])("a wallet reports how far a stalled Fog is behind if one node %s", async (_, faulty) => {
  const ahead = reporting({ index: 22n });
  const { connection } = connect([faulty, ahead, ahead]);
  const account = AccountKey.random(undefined, memory.reports.fogAt("insecure-fog://localhost"));
  await using wallet = await openWallet({ account, network: connection, store: memoryStore() });
  await wallet.sync();
  await expect
    .poll(() => wallet.snapshot.freshness)
    .toMatchObject({ ledger: 3n, known: 23n, behind: 20n, isLagging: true });
});

test("the comparison with Fog uses the same three nodes until one fails", async () => {
  const queried = new Set<number>();
  const behaviors = [0, 1, 2, 3, 4].map(
    (node): Behavior =>
      () =>
        queried.add(node),
  );
  const nodes = connect(behaviors);
  for (let i = 0; i < 3; i++) await nodes.readNodeBlockCount();
  expect(queried.size).toBe(3);
  behaviors[[...queried][1]!] = failing(Code.Unavailable);
  for (let i = 0; i < 3; i++) await nodes.readNodeBlockCount();
  expect(queried.size).toBe(4);
});
