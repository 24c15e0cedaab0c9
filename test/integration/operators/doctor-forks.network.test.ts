import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { formatNetworkConfig, peerOf } from "@mobilecoin-ts/consensus";
import { bytesToHex, ed25519PublicKey } from "@mobilecoin-ts/crypto";
import { type BlockData, blockIdOf } from "@mobilecoin-ts/ledger";
import { sampleChain } from "@mobilecoin-ts/ledger/testing";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { formatNetwork, testnet } from "@mobilecoin-ts/sdk";
import { MetricsRegistry, silentLogger, startAdminServer } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { afterEach, expect, test } from "vitest";
import { serveNode } from "../../../packages/node/ledger-sync/src/testing/node-server.ts";
import { mobilecoinHere } from "../../testkit/cli/mobilecoin.ts";

let resources = new AsyncDisposableStack();
afterEach(async () => {
  await resources.disposeAsync();
  resources = new AsyncDisposableStack();
});

const chain = sampleChain({ blockCount: 5 });
const otherOrigin = sampleChain({ blockCount: 4, seed: 8 });
/** A chain that shares the first three blocks, and ends with another block 3. */
const fork = chain.slice(0, 4).map((data) => {
  if (data.block.index < 3n) return data;
  const block = { ...data.block, contentsHash: otherOrigin[3]!.block.contentsHash };
  return { ...data, block: { ...block, id: blockIdOf(block) } };
});
const idAt = (blocks: readonly BlockData[], index: number) => bytesToHex(blocks.at(index)!.block.id);

/** Starts a mock node, and returns each address by which doctor accepts it. */
async function startNode(blocks: readonly BlockData[], status: object = {}, info: object = {}) {
  const server = await serveNode(blocks, { responderId: "node:1", publicKey: new Uint8Array(32) });
  resources.defer(() => server.close({ graceMs: 0 }));
  const metrics = new MetricsRegistry();
  metrics.gauge({ name: "consensus_forked", help: "Whether the node has forked" }).set(0);
  const admin = await startAdminServer(new ServiceUri("admin", "insecure-mca://127.0.0.1:0/"), {
    name: "Consensus Service",
    id: `127.0.0.1:${server.port}`,
    config: () => ({
      ...info,
      status: { block_height: blocks.length, latest_block_hash: idAt(blocks, -1), ...status },
    }),
    metrics,
    logger: silentLogger,
  });
  resources.defer(() => admin.close({ graceMs: 0 }));
  return {
    client: `insecure-mc://127.0.0.1:${server.port}/`,
    peer: `insecure-mcp://127.0.0.1:${server.port}/`,
    admin: `insecure-mca://127.0.0.1:${admin.port}/`,
    http: `http://127.0.0.1:${admin.port}/`,
  };
}

const doctor = (...words: string[]) => mobilecoinHere(["doctor", ...words, "--timeout", "60"]);
const makeDirectory = () => resources.use(mkdtempDisposableSync(join(tmpdir(), "doctor-"))).path;

function formatPeers(uris: readonly string[], threshold: number): string {
  const knownPeers = uris.map((uri, i) => peerOf(uri, ed25519PublicKey(new Uint8Array(32).fill(i))));
  const members = knownPeers.map(({ responderId }) => ({ kind: "node", responderId }) as const);
  const txSourceUrls = [pathToFileURL(makeDirectory()).href];
  return formatNetworkConfig({
    broadcastPeers: knownPeers,
    knownPeers: [],
    txSourceUrls,
    quorumSet: { threshold, members },
  });
}

const PORTS = ["client", "peer", "admin", "http"] as const;

test.for(PORTS.flatMap((a) => PORTS.map((b) => [a, b] as const)))(
  "compares a %s port with a %s port at a lower height",
  async ([a, b]) => {
    const high = (await startNode(chain))[a];
    const behind = await doctor(high, (await startNode(chain.slice(0, 4)))[b]);
    expect(behind).toMatchObject({ status: 0, out: expect.not.stringContaining("same chain") });

    const low = (await startNode(fork))[b];
    const { status, out } = await doctor(high, low);
    expect(status).toBe(3);
    expect(out).toContain(`block 3 is ${idAt(chain, 3)} on ${high}, but ${idAt(fork, 3)} on ${low}`);
    expect(out).toContain("docs/operators/restarts.md#recover-from-a-fork");

    const other = await doctor(high, (await startNode(otherOrigin))[b]);
    expect(other.out).toMatch(/different origin blocks: block 0 .*\n.*\n1 problem found/);
  },
);

test("finds a fork above the height of the lowest node", async () => {
  const nodes = await Promise.all([chain.slice(0, 3), chain, fork].map((blocks) => startNode(blocks)));
  expect((await doctor(...nodes.map(({ peer }) => peer))).out).toContain("forked: block 3 is");
});

test("does not take another node's peer port for that of an admin port", async () => {
  const config = { peer_listen_uri: (await startNode(sampleChain({ blockCount: 5, seed: 9 }))).peer };
  const [high, low] = [await startNode(chain, {}, { config }), await startNode(chain.slice(0, 4))];
  const { status, out } = await doctor(high.admin, low.peer);
  expect(status).toBe(0);
  expect(out).toContain(`Not checked: whether ${high.admin} and ${low.peer} are on the same chain`);
});

test("compares the nodes of a network description that are outside its quorum", async () => {
  const [a, b] = [(await startNode(chain)).client, (await startNode(fork)).client];
  const file = join(makeDirectory(), "network.json");
  const { asOf, tokens, trust } = testnet;
  const servers = { consensus: [a, b], quorum: { threshold: 1, nodes: [a] }, fogView: [], fogLedger: [] };
  writeFileSync(
    file,
    formatNetwork({ name: "Example", chainId: "example", asOf, tokens, trust, ...servers }),
  );
  expect((await doctor("--network", file)).out).toContain("forked: block 3 is");
});

test("checks a node's own ledger against its peers, and its threshold", async () => {
  const directory = makeDirectory();
  const [ledger, network] = [join(directory, "ledger"), join(directory, "network.json")];
  {
    await using store = LedgerStore.open(ledger, { create: true });
    for (const data of chain) store.appendBlock(data);
    await store.flush();
  }
  const peers = await Promise.all([fork, fork, fork].map(async (blocks) => (await startNode(blocks)).peer));
  writeFileSync(network, formatPeers(peers, 1));
  const flags = ["--network", network, "--ledger-path", ledger, "--peer-responder-id", "a:1"];
  const { out } = await mobilecoinHere(["doctor", "consensus-node", ...flags, "--enclave-mode", "gramine"]);
  expect(out).toContain(`block 3 is ${idAt(chain, 3)} on the ledger in ${ledger}, but ${idAt(fork, 3)}`);
  expect(out).toContain("problem: --network: with a threshold of 1, two quorums can be disjoint");
  expect(out).toContain("problem: --fee-spend-public-key: the node has no fee keys");
});

const conflict = { responder_id: "b:1", block_index: 3, block_id: "aa", peer_block_id: "bb" };

test.for([
  [
    { sync_status: "forked", block_conflicts: [conflict] },
    3,
    /^problem: .* forked.* block 3 is aa .* bb on b:1/,
  ],
  [{ sync_status: "synced", block_conflicts: [conflict] }, 0, /^warning: .* block 3 is aa .* bb on b:1/],
  [{ waiting_reason: "the ledger ends early" }, 3, /^problem: .* does not vote yet: the ledger ends early/],
] as const)("reports the admin status %j", async ([nodeStatus, status, out]) => {
  const { admin } = await startNode(chain, nodeStatus);
  expect(await doctor(admin)).toMatchObject({ status, out: expect.stringMatching(out) });
});

test("checks the threshold of a running node", async () => {
  for (const [threshold, status] of [
    [1, 3],
    [2, 0],
  ] as const) {
    const network: unknown = JSON.parse(formatPeers(["mcp://b:1/", "mcp://c:1/", "mcp://d:1/"], threshold));
    expect(await doctor((await startNode(chain, {}, { network })).admin)).toMatchObject({ status });
  }
});
