import { copyFileSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Code, ConnectError, createRouterTransport, type Interceptor } from "@connectrpc/connect";
import { AccountKey } from "@mobilecoin-ts/account";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { txCodec } from "@mobilecoin-ts/transaction";
import { afterEach, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { memoryStore } from "../store/memory-store.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { MemoryServer, networkOf } from "../testing/memory-server.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import { type ConnectLedgerOptions, connectLedger } from "./ledger-connection.ts";

/** A node's block count, or the way in which it fails. */
type Behavior = bigint | "hung" | "down";

/** A transaction that nodes reject because of its fee. */
const tx = txCodec.decode(new Uint8Array(0));

let server: MemoryServer;
let memory: MemoryFogNetwork;

beforeAll(async () => {
  memory = await MemoryFogNetwork.create();
  memory.fund(AccountKey.random().defaultSubaddress, [1n]);
  server = await MemoryServer.start(memory);
});

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** Connects an empty ledger to nodes, of which the first is preferred. Changes to `nodes` apply to later calls. */
function connect(nodes: Behavior[], options: ConnectLedgerOptions = {}) {
  const directory = mkdtempSync(join(tmpdir(), "heights-"));
  const store = LedgerStore.open(directory, { create: true });
  const proposedTo: number[] = [];
  const faults = { dropsProposals: false };
  const behave =
    (node: number): Interceptor =>
    (next) =>
    async (request) => {
      const behavior = nodes[node];
      if (request.method.name === "ClientTxPropose") proposedTo.push(node);
      if (request.method.name === "ClientTxPropose" && faults.dropsProposals) return new Promise(() => {});
      if (behavior === "down") throw new ConnectError("down", Code.Unavailable);
      if (typeof behavior !== "bigint") return new Promise(() => {});
      const response = await next(request);
      if (request.method.name === "GetLastBlockInfo")
        Object.assign(response.message, { index: behavior - 1n });
      return response;
    };
  vi.spyOn(Math, "random").mockReturnValue(0);
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "Date"] });
  const connection = connectLedger(store, networkOf(memory, new Map(nodes.map((_, i) => [i + 1, server]))), {
    transport: ({ port }) =>
      createRouterTransport(server.routes, { transport: { interceptors: [behave(port - 1)] } }),
    ...options,
  });
  onTestFinished(async () => {
    await connection.close();
    await store.close();
    rmSync(directory, { recursive: true });
  });
  const height = async () => (await soon(connection.networkState()))?.blockCount;
  return { connection, proposedTo, height, faults };
}

/** Returns the result of a call, or undefined if it takes more than 4 simulated seconds. */
async function soon<T>(call: Promise<T>): Promise<T | undefined> {
  return Promise.race([call, vi.advanceTimersByTimeAsync(4_000).then(() => undefined)]).finally(() =>
    vi.advanceTimersByTimeAsync(0),
  );
}

test("reports a ledger that was replaced while it was open", async ({ skip }) => {
  skip(process.platform === "win32", "Windows cannot replace an open file");
  const { connection } = connect([1n]);
  const file = join(connection.store.folder, "data.mdb");
  copyFileSync(file, `${file}.new`);
  renameSync(`${file}.new`, file);
  await expect(soon(connection.heights())).rejects.toThrow(/was deleted or replaced.*restart this process/);
});

test.each<[string, Behavior[]]>([
  ["lags", [5n, 9n, 9n]],
  ["overstates its height", [1000n, 9n, 9n]],
  ["overstates its height while another is down", [1000n, "down", 9n]],
  ["is the only one that responds", [9n, "down", "hung"]],
  ["is hung", ["hung", 9n, 9n]],
  ["is hung, and so is the next", ["hung", "hung", 9n]],
])("reports the network's height if the preferred node %s", async (_, nodes) => {
  expect(await connect(nodes).height()).toBe(9n);
});

test("a wallet reports that its ledger is behind the nodes", async () => {
  const { connection } = connect([9n]);
  await using wallet = await openWallet({
    network: connection,
    account: AccountKey.random(),
    store: memoryStore(),
  });
  await soon(wallet.sync());
  await expect.poll(() => wallet.snapshot.freshness).toMatchObject({ behind: 9n, isLagging: true });
});

test("never reports a height below the one that a quorum has reported", async () => {
  expect(await connect([5n, "down", 9n], { quorumBlockCount: () => 9n }).height()).toBe(9n);
});

test.each<[Behavior[], bigint | undefined, bigint | undefined]>([
  [[5n, 9n, 1000n], undefined, 9n],
  [[5n, "down", 9n], undefined, 9n],
  [[5n, "down", "hung"], undefined, undefined],
  [[5n, "down", 9n], 5n, 9n],
  [[5n, "down", "down"], 9n, 9n],
  [[5n, 5n, 5n], 0n, undefined],
])("with the nodes %s and the sync's height %s, the quorum's is %s", async (nodes, agreed, expected) => {
  const { connection, height } = connect(
    nodes,
    agreed === undefined ? {} : { quorumBlockCount: () => agreed },
  );
  await height();
  expect(connection.findQuorumBlockCount?.()).toBe(expected);
});

test.each<Behavior>(["hung", 5n])("stops proposing to a node that fails or lags (%s)", async (behavior) => {
  const nodes: Behavior[] = [9n, 9n, 9n];
  const { connection, proposedTo, height } = connect(nodes);
  await connection.propose(tx);
  nodes[0] = behavior;
  await height();
  await soon(connection.propose(tx));
  expect(proposedTo.map((node) => node === 0)).toEqual([true, false]);
});

test("does not repeat a proposal to a hung node that still has a session", async () => {
  const nodes: Behavior[] = [9n, 9n];
  const { connection, proposedTo } = connect(nodes);
  await connection.propose(tx);
  await connection.propose(tx, { attempt: 1 });
  nodes[0] = "hung";
  await soon(connection.propose(tx, { attempt: 2 }));
  expect(proposedTo).toEqual([0, 1, 1]);
});

test("never sends a proposal that has no response to a second node", async () => {
  const nodes: Behavior[] = [9n, 9n, 9n];
  const { connection, proposedTo, faults } = connect(nodes);
  await connection.propose(tx);
  faults.dropsProposals = true;
  void connection.propose(tx).catch(() => {});
  await vi.waitUntil(() => proposedTo.length === 2, { timeout: 60_000 });
  await vi.advanceTimersByTimeAsync(4_000);
  expect(proposedTo).toEqual([0, 1]);
});
