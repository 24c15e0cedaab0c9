import { setImmediate } from "node:timers/promises";
import { silentLogger } from "@mobilecoin-ts/service";
import { VirtualClock } from "@mobilecoin-ts/service/internal/virtual-clock";
import { ConsensusMsgResult } from "@mobilecoin-ts/wire/gen/consensus_peer_pb";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { type ConsensusValue, encodeConsensusMessage } from "../../messages/index.ts";
import { nomination, testNode } from "../testing/test-nodes.ts";
import { TestPeer } from "../testing/test-peer.ts";
import { txContext } from "../testing/tx-context.ts";
import { Peers, type PeersOptions } from "./peers.ts";

const [b, c, d] = ["b", "c", "d"].map(testNode) as [TestNode, TestNode, TestNode];
type TestNode = ReturnType<typeof testNode>;

let clock: VirtualClock;
let remotes: readonly TestPeer[];
let peers: Peers;
const record = vi.fn<PeersOptions["quorum"]["record"]>();
const observeHeight = vi.fn<PeersOptions["network"]["observeHeight"]>();
const onMessage = vi.fn<PeersOptions["onMessage"]>();

/** Connects node `a` to the specified peers, each with its URI query parameters. */
function connect(addresses: Readonly<Record<string, string>>): void {
  remotes = Object.entries(addresses).map(([name, query]) => new TestPeer(name, clock, { query }));
  const connections = remotes.map(({ peer }) => peer);
  peers = new Peers({
    localNode: testNode("a"),
    peers: connections,
    clock,
    log: silentLogger,
    quorum: { record },
    network: { observeHeight },
    forkCheck: { poll: async () => {} },
    // Node `a` is included, because a node sends its own messages whatever key its network file lists for it.
    signerCheck: {
      hasUnknownKey: ({ responderId }) => ["a.test:8443", "strange.test:8443"].includes(responderId),
    },
    onMessage,
  });
}

beforeEach(() => {
  clock = new VirtualClock();
  onMessage.mockReset();
  record.mockReset();
  observeHeight.mockReset();
});
afterEach(() => peers.close());

test("identifies a peer behind a proxy by its responder id", async () => {
  connect({ p: `responder-id=${b.responderId}` });
  expect([peers.has(b.responderId), peers.has("p.test:8443")]).toEqual([true, false]);
  const onTxs = vi.fn();
  await peers.fetchTxs(b.responderId, [txContext(1).txHash], new AbortController().signal, onTxs);
  expect(onTxs).toHaveBeenCalledOnce();
});

test("reports a peer that rejects its messages, until the peer accepts one", async () => {
  connect({ b: "", c: "" });
  remotes[0]!.api.sendConsensusMsg.mockReturnValueOnce({ result: ConsensusMsgResult.UnknownPeer });
  peers.broadcast(nomination(testNode("a"), 1n), "a.test:8443");
  await expect.poll(() => peers.rejectingPeers).toEqual([b.responderId]);
  peers.broadcast(nomination(testNode("a"), 2n), "a.test:8443");
  await expect.poll(() => peers.rejectingPeers).toEqual([]);
});

describe("broadcasting", () => {
  /** Returns the names of the peers that have something queued. */
  function receivers(method: "send" | "relay" | "sendTx", broadcast: () => void): string {
    const queued = remotes.map(({ peer }) => ({
      name: peer.responderId[0],
      spy: vi.spyOn(peer, method).mockReturnValue(),
    }));
    broadcast();
    const names = queued.filter(({ spy }) => spy.mock.calls.length === 1).map(({ name }) => name);
    for (const { spy } of queued) spy.mockRestore();
    return names.join("");
  }

  test("sends a message once to every peer except its issuer, its deliverer and peers that opt out", () => {
    connect({ b: "", c: "", d: "", e: "broadcast-consensus-msgs=0" });
    const recipients = (method: "send" | "relay", ...of: Parameters<Peers["broadcast"]>) =>
      receivers(method, () => peers.broadcast(...of));
    const message = nomination(b, 1n);
    expect(recipients("relay", message, c.responderId)).toBe("d");
    expect(recipients("relay", message, d.responderId)).toBe("");
    expect(recipients("send", nomination(testNode("a"), 1n), "a.test:8443")).toBe("bcd");
  });

  test("does not relay a message whose issuer has an unexpected key", () => {
    connect({ b: "", c: "" });
    const message = nomination(testNode("strange"), 1n);
    expect(receivers("relay", () => peers.broadcast(message, b.responderId))).toBe("");
  });

  test("does not relay a message after a later one from the same issuer for the same slot", () => {
    connect({ c: "" });
    const values: ConsensusValue[] = [{ kind: "txHash", hash: txContext(1).txHash }];
    const recipients = (slot: bigint, x?: readonly ConsensusValue[]) =>
      receivers("relay", () => peers.broadcast(nomination(b, slot, x), b.responderId));
    expect([recipients(2n, values), recipients(2n), recipients(1n), recipients(1n, values)]).toEqual([
      "c",
      "",
      "c",
      "c",
    ]);
  });

  test("sends a locally submitted transaction once to every peer", () => {
    connect({ b: "", c: "", d: "broadcast-consensus-msgs=0" });
    const recipients = () =>
      receivers("sendTx", () => peers.broadcastTx(txContext(1).txHash, undefined, undefined));
    expect(recipients()).toBe("bc");
    expect(recipients()).toBe("");
  });

  test("relays a peer's transaction only if configured to, and never back to its source", () => {
    connect({ b: "consensus-relay-incoming-txs=1", c: "", d: "" });
    const told = (number: number, ...route: [origin: TestNode, relayedBy: string]) =>
      receivers("sendTx", () => peers.broadcastTx(txContext(number).txHash, ...route));
    expect(told(1, c, c.responderId)).toBe("");
    expect(told(2, b, b.responderId)).toBe("cd");
    expect(told(3, b, d.responderId)).toBe("c");
  });
});

describe("a silent peer", () => {
  /** The peer's response to a request for its latest message. */
  const respond = (position: number, latest: () => ReturnType<TestPeer["peer"]["latestMessage"]>) =>
    vi.spyOn(remotes[position]!.peer, "latestMessage").mockImplementation(latest);
  /** Advances the clock and lets any due keepalive requests run. */
  async function pass(milliseconds: number): Promise<void> {
    await clock.paused();
    clock.advance(milliseconds);
    await clock.paused();
  }

  test("is polled for its latest message at startup and after five seconds of silence", async () => {
    connect({ b: "", c: "" });
    const messages = [nomination(b, 3n), nomination(c, 4n)] as const;
    for (const [i, message] of messages.entries()) respond(i, async () => message);
    const [ofB, ofC] = [
      [messages[0], b.responderId],
      [messages[1], c.responderId],
    ];
    const received = async (...calls: readonly unknown[]) => {
      await expect.poll(() => onMessage.mock.calls).toEqual(calls);
      // The next interval starts when the poll ends, so the clock must not advance before the height has arrived.
      await expect.poll(() => observeHeight).toHaveBeenCalledTimes(calls.length);
      await setImmediate();
    };
    peers.start();
    await received(ofB, ofC);
    await pass(4_000);
    peers.heardFrom(c.responderId);
    await pass(1_000);
    await received(ofB, ofC, ofB);
    await pass(4_000);
    await received(ofB, ofC, ofB, ofC);
  });

  test("reveals its height even if it has sent no message since it restarted", async () => {
    connect({ b: "" });
    remotes[0]!.lastBlockIndex = 9n;
    peers.start();
    const sender = { responderId: b.responderId, publicKey: new Uint8Array(0) };
    await expect.poll(() => observeHeight.mock.calls).toEqual([[sender, 9n]]);
  });

  test("receives the latest messages for the slots that it lacks again after each poll", async () => {
    connect({ b: "" });
    const [a, send] = [testNode("a"), vi.spyOn(remotes[0]!.peer, "send").mockReturnValue()];
    const [old, own, relayed] = [nomination(a, 3n), nomination(a, 4n), nomination(c, 4n)];
    for (const message of [old, own]) peers.broadcast(message, a.responderId);
    for (const message of [relayed, nomination(b, 4n)]) peers.broadcast(message, b.responderId);
    send.mockClear();
    remotes[0]!.lastBlockIndex = 3n;
    peers.start();
    const resent = [own, relayed].map((message) => [expect.any(String), encodeConsensusMessage(message)]);
    await expect.poll(() => send.mock.calls).toEqual(resent);
  });

  test("is retried with a growing delay if it does not respond, even if its own messages arrive", async () => {
    connect({ b: "" });
    const start = clock.now();
    const seconds: number[] = [];
    respond(0, async () => {
      seconds.push((clock.now() - start) / 1_000);
      throw new Error("down");
    });
    peers.start();
    for (let second = 0; second < 20; second++) {
      await expect.poll(() => record).toHaveBeenCalledTimes(seconds.length);
      peers.heardFrom(b.responderId);
      await pass(1_000);
    }
    expect(seconds).toEqual([0, 1, 3, 6, 10, 15, 20]);
    expect(record).toHaveBeenLastCalledWith(b.responderId, {
      isReachable: false,
      isHandshakeRejected: false,
    });
  });

  test("is retried immediately when a peer may have returned, but not without limit", async () => {
    connect({ b: "" });
    const polls = respond(0, () => Promise.reject(new Error("down")));
    peers.start();
    for (const count of [1, 2]) {
      await expect.poll(() => record).toHaveBeenCalledTimes(count);
      peers.retryUnreachable();
    }
    expect(polls).toHaveBeenCalledTimes(2);
  });
});

test("cannot fetch transactions from a node that is not a peer", async () => {
  connect({ b: "" });
  const { signal } = new AbortController();
  await expect(peers.fetchTxs(c.responderId, [], signal, () => {})).rejects.toMatchObject({ code: "Peer" });
  expect(peers.has(c.responderId)).toBe(false);
});
