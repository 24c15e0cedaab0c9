import { Code, ConnectError } from "@connectrpc/connect";
import { concat } from "@mobilecoin-ts/crypto";
import { VirtualClock } from "@mobilecoin-ts/service/internal/virtual-clock";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import type { TxContext } from "../../enclave-api/index.ts";
import { decodeTxProposeAad, encodeConsensusMessage } from "../../messages/index.ts";
import { endOfTurn } from "../end-of-turn.ts";
import { nomination, testNode } from "../testing/test-nodes.ts";
import { TestPeer } from "../testing/test-peer.ts";
import { txContext } from "../testing/tx-context.ts";
import { countLanes } from "./peer-session.ts";

const [one, two, three, four] = [1, 2, 3, 4].map((byte) => Uint8Array.of(byte)) as [
  Uint8Array<ArrayBuffer>,
  Uint8Array<ArrayBuffer>,
  Uint8Array<ArrayBuffer>,
  Uint8Array<ArrayBuffer>,
];
const hashOf = (number: number) => txContext(number).txHash;
const unavailable = new ConnectError("down", Code.Unavailable);
const signal = new AbortController().signal;

/** Fetches transactions from the other node. */
async function fetchTxs(hashes: readonly Uint8Array[], wanted = signal): Promise<readonly TxContext[]> {
  const fetched: TxContext[] = [];
  await remote.peer.fetchTxs(hashes, wanted, (contexts) => fetched.push(...contexts));
  return fetched;
}

let clock: VirtualClock;
let remote: TestPeer;

beforeEach(() => {
  clock = new VirtualClock();
  remote = new TestPeer("b", clock);
});
afterEach(() => remote.peer.close());

const arrived = (...messages: readonly Uint8Array[]) => expect.poll(() => remote.messages).toEqual(messages);

/** Makes the next `SendConsensusMsg` call block. */
function holdNextMessage(): { readonly reached: Promise<void>; readonly release: () => void } {
  const reached = Promise.withResolvers<void>();
  const released = Promise.withResolvers<void>();
  remote.api.sendConsensusMsg.mockImplementationOnce(async ({ payload }) => {
    reached.resolve();
    await released.promise;
    remote.messages.push(payload);
    return {};
  });
  return { reached: reached.promise, release: released.resolve };
}

describe("consensus messages", () => {
  test("are sent in order over one session, skipping any that are superseded", async () => {
    const held = holdNextMessage();
    remote.peer.send("b 1", one);
    await held.reached;
    remote.peer.send("b 1", two);
    remote.peer.send("c 1", three);
    remote.peer.send("b 1", four);
    held.release();
    await arrived(one, three, four);
    expect(remote.sessions).toBe(1);
    expect(remote.peer.isConnected).toBe(true);
  });

  test("are skipped if superseded within the same event loop turn", async () => {
    remote.peer.send("b 1", one);
    remote.peer.send("c 1", two);
    remote.peer.send("b 1", three);
    await arrived(two, three);
  });

  test("are attempted three times, one second apart and in a new session each time, before the next is sent", async () => {
    for (let tried = 0; tried < 3; tried++) {
      remote.api.sendConsensusMsg.mockImplementationOnce(() => Promise.reject(unavailable));
    }
    remote.peer.send("b 1", one);
    remote.peer.send("c 1", two);
    expect(await clock.skipPauses(arrived(two))).toEqual([1000, 1000]);
    expect(remote.api.sendConsensusMsg).toHaveBeenCalledTimes(4);
    expect(remote.sessions).toBe(4);
    expect(remote.ended).toEqual([1, 2, 3]);
  });

  test("are not retried if the peer rejects them as invalid, and the session continues", async () => {
    const invalid = new ConnectError("send_consensus_msg: InvalidConsensusMsgIssuer", Code.InvalidArgument);
    remote.api.sendConsensusMsg.mockImplementationOnce(() => Promise.reject(invalid));
    remote.peer.relay({ issuer: "c", about: "c 1", payload: () => one });
    remote.peer.send("a 1", two);
    expect(await clock.skipPauses(arrived(two))).toEqual([]);
    expect(remote.api.sendConsensusMsg).toHaveBeenCalledTimes(2);
    expect(remote.sessions).toBe(1);
  });

  test("do not wait for the response to a large one, unless a megabyte is in flight", async () => {
    const held = Promise.withResolvers<void>();
    remote.api.sendConsensusMsg.mockImplementation(() => held.promise.then(() => ({})));
    for (let slot = 0; slot < 6; slot++) remote.peer.send(`a ${slot}`, new Uint8Array(300_000));
    await expect.poll(() => remote.api.sendConsensusMsg).toHaveBeenCalledTimes(4);
    await endOfTurn();
    expect(remote.api.sendConsensusMsg).toHaveBeenCalledTimes(4);
    held.resolve();
    await expect.poll(() => remote.api.sendConsensusMsg).toHaveBeenCalledTimes(6);
  });

  test("are dropped after waiting 30 seconds", async () => {
    const held = holdNextMessage();
    remote.peer.send("b 1", one);
    await held.reached;
    remote.peer.send("c 1", two);
    clock.advance(1);
    remote.peer.send("d 1", three);
    clock.advance(30_000);
    held.release();
    await arrived(one, three);
  });
});

describe("messages on a stream", () => {
  let streamed: { readonly payload: Uint8Array; readonly onLost: () => void }[];
  let tellUnheard: (issuer: string) => void;
  const wereStreamed = (...payloads: readonly Uint8Array[]) =>
    expect.poll(() => streamed.map(({ payload }) => payload)).toEqual(payloads);

  beforeEach(async () => {
    await remote.peer.close();
    streamed = [];
    let isOpen = true;
    remote = new TestPeer("b", clock, {
      makeStream(onMissedIssuer) {
        tellUnheard = onMissedIssuer;
        return {
          send(payload, onLost) {
            const lose = (): void => {
              isOpen = false;
              onLost();
            };
            if (isOpen) streamed.push({ payload, onLost: lose });
            return isOpen;
          },
        };
      },
    });
    // The first message opens the session.
    remote.peer.send("a 0", four);
    await arrived(four);
  });

  test("need no call, except to resend the last lost message for each slot", async () => {
    for (const [about, payload] of [
      ["a 1", one],
      ["a 1", two],
      ["a 2", three],
    ] as const) {
      remote.peer.send(about, payload);
      await expect.poll(() => streamed.at(-1)?.payload).toBe(payload);
    }
    expect(remote.messages).toEqual([four]);
    for (const { onLost } of streamed.toReversed()) onLost();
    await arrived(four, three, two);
  });

  test("do not reach a blocked peer", async () => {
    remote.peer.setBlocked(true);
    remote.peer.send("a 1", one);
    await clock.paused();
    expect(streamed).toEqual([]);
  });

  test("include relayed messages as long as the peer hears their issuer directly", async () => {
    const relay = (payload: Uint8Array) =>
      remote.peer.relay({ issuer: "c", about: "c 1", payload: () => payload });
    remote.api.sendConsensusMsg.mockImplementationOnce(({ payload }, { responseHeader }) => {
      responseHeader.set("consensus-msg-known", "1");
      remote.messages.push(payload);
      return {};
    });
    relay(one);
    // This is sent once the previous call returns.
    remote.peer.send("a 1", four);
    await wereStreamed(four);
    relay(two);
    await clock.skipPauses(wereStreamed(four, two));
    tellUnheard("c");
    relay(three);
    await arrived(four, one, three);
  });
});

describe("relayed messages", () => {
  const relay = (issuer: string, payload: Uint8Array) =>
    remote.peer.relay({ issuer, about: `${issuer} 1`, payload: () => payload });
  /** Makes the peer report whether it already had each message. */
  function answerThatKnown(isKnown: boolean): void {
    remote.api.sendConsensusMsg.mockImplementation(({ payload }, { responseHeader }) => {
      if (isKnown) responseHeader.set("consensus-msg-known", "1");
      remote.messages.push(payload);
      return {};
    });
  }

  test("are sent immediately to a peer that did not have the previous one", async () => {
    answerThatKnown(false);
    relay("c", one);
    await arrived(one);
    relay("c", two);
    await arrived(one, two);
  });

  test("are held if the peer hears their issuer directly, and sent if no newer one arrives", async () => {
    answerThatKnown(true);
    relay("c", one);
    relay("d", one);
    await arrived(one, one);
    relay("c", two);
    await clock.paused();
    clock.advance(249);
    relay("c", three);
    relay("e", four);
    await arrived(one, one, four);
    answerThatKnown(false);
    expect(await clock.skipPauses(arrived(one, one, four, three))).toEqual([1, 249]);
    relay("c", two);
    await arrived(one, one, four, three, two);
  });

  test("are sent once per second if newer ones keep arriving", async () => {
    answerThatKnown(true);
    relay("c", one);
    relay("d", one);
    await arrived(one, one);
    for (let passed = 0; passed < 1_000; passed += 200) {
      relay("c", two);
      await clock.paused();
      clock.advance(200);
    }
    expect(await clock.skipPauses(arrived(one, one, two))).toEqual([]);
  });
});

describe("transactions", () => {
  test("are batched by origin node, omitting those no longer in the cache", async () => {
    const [origin, other] = [testNode("a"), testNode("c")];
    const known = new Set([1, 2, 4].map((number) => hashOf(number).join()));
    const txManager = {
      has: (hash: Uint8Array) => known.has(hash.join()),
      lengthOf: () => 1000,
      encryptForPeer: async (hashes: readonly Uint8Array[], aad: Uint8Array, channelId: Uint8Array) => ({
        aad,
        channelId,
        data: Uint8Array.of(hashes.length),
      }),
    };
    remote = new TestPeer("b", clock, { txManager });
    const first = Promise.withResolvers<void>();
    remote.api.peerTxPropose.mockImplementationOnce(() => first.promise.then(() => ({})));
    remote.peer.sendTx(hashOf(1), origin);
    await expect.poll(() => remote.api.peerTxPropose).toHaveBeenCalled();
    for (const number of [1, 2, 3]) remote.peer.sendTx(hashOf(number), origin);
    remote.peer.sendTx(hashOf(4), other);
    first.resolve();
    await expect.poll(() => remote.api.peerTxPropose).toHaveBeenCalledTimes(3);
    const sent = remote.api.peerTxPropose.mock.calls.map(([{ aad, data }]) => [
      decodeTxProposeAad(aad).originNode.responderId,
      data[0],
    ]);
    expect(sent).toEqual([
      [origin.responderId, 1],
      [origin.responderId, 2],
      [other.responderId, 1],
    ]);
  });

  /** Returns a peer whose transactions are 300,000 bytes each. Calls contain only their numbers. */
  function sendLongOnes(count: number): void {
    remote = new TestPeer("b", clock, {
      txManager: {
        has: () => true,
        lengthOf: () => 300_000,
        encryptForPeer: async (hashes, aad, channelId) => ({
          aad,
          channelId,
          data: Uint8Array.from(hashes, (hash) => hash[3]!),
        }),
      },
    });
    for (let number = 1; number <= count; number++) remote.peer.sendTx(hashOf(number), testNode("a"));
  }
  const sentTogether = () => remote.api.peerTxPropose.mock.calls.map(([{ data }]) => [...data]);

  test("are sent in messages well below the gRPC size limit", async () => {
    sendLongOnes(7);
    await expect.poll(() => sentTogether()).toEqual([[1, 2, 3], [4, 5, 6], [7]]);
  });

  test("are sent concurrently under load, with one batch per session", async () => {
    sendLongOnes(30);
    const held = Promise.withResolvers<void>();
    remote.api.peerTxPropose.mockImplementationOnce(() => ({}));
    remote.api.peerTxPropose.mockImplementation(() => held.promise.then(() => ({})));
    await expect.poll(() => sentTogether()).toHaveLength(5);
    await endOfTurn();
    const sessions = remote.api.peerTxPropose.mock.calls.map(([{ channelId }]) => channelId[0]);
    expect(sessions).toEqual([1, 1, 2, 3, 4]);
    held.resolve();
    await expect.poll(() => sentTogether().flat()).toHaveLength(30);
    expect(new Set(sentTogether().flat()).size).toBe(30);
  });

  test("do not wait a whole round trip for the previous batch if more keep arriving", async () => {
    const held = Promise.withResolvers<void>();
    remote.api.peerTxPropose.mockImplementationOnce(() => ({}));
    remote.api.peerTxPropose.mockImplementation(() => held.promise.then(() => ({})));
    for (const number of [1, 2]) {
      remote.peer.sendTx(hashOf(number), testNode("a"));
      await expect.poll(() => sentTogether()).toHaveLength(number);
    }
    remote.peer.sendTx(hashOf(3), testNode("a"));
    clock.advance(40);
    remote.peer.sendTx(hashOf(4), testNode("a"));
    await expect.poll(() => sentTogether()).toHaveLength(3);
    held.resolve();
  });

  test("are sent one batch at a time to a slow peer", async () => {
    sendLongOnes(30);
    remote.api.peerTxPropose.mockImplementation(async () => {
      await endOfTurn();
      clock.advance(1001);
      return {};
    });
    await expect.poll(() => sentTogether().flat()).toHaveLength(30);
    expect(remote.sessions).toBe(1);
  });

  test("use fewer sessions in a large network, because an enclave holds only 64", () => {
    expect([1, 9, 20, 100].map(countLanes)).toEqual([4, 4, 3, 1]);
  });

  test("get a timeout based on their size, as do concurrent calls", async () => {
    const timeouts: (number | undefined)[] = [];
    remote.api.sendConsensusMsg.mockImplementation((_, context) => {
      timeouts.push(context.timeoutMs());
      return {};
    });
    remote.peer.send("b 1", one);
    await expect.poll(() => timeouts).toHaveLength(1);
    sendLongOnes(3);
    const held = Promise.withResolvers<void>();
    remote.api.peerTxPropose.mockImplementation(async (_, context) => {
      timeouts.push(context.timeoutMs());
      await held.promise;
      return {};
    });
    remote.api.sendConsensusMsg.mockImplementation((_, context) => {
      timeouts.push(context.timeoutMs());
      return {};
    });
    await expect.poll(() => timeouts).toHaveLength(2);
    remote.peer.send("b 1", one);
    await expect.poll(() => timeouts).toHaveLength(3);
    held.resolve();
    // 900,000 bytes over a link of 20 KB per second.
    const isLong = timeouts.map((ms) => (ms ?? 0) > 30_000);
    expect(isLong).toEqual([false, true, true]);
  });

  test("are resent in halves if the batch is rejected, so that one cannot block the others", async () => {
    const tooLong = new ConnectError("too long", Code.ResourceExhausted);
    sendLongOnes(4);
    remote.api.peerTxPropose.mockImplementation(({ data }) =>
      data.includes(2) ? Promise.reject(tooLong) : {},
    );
    await clock.skipPauses(expect.poll(() => sentTogether().at(-1)).toEqual([4]));
    expect(sentTogether()).toEqual([[1, 2, 3], [1], [2, 3], [2], [2], [2], [3], [4]]);
  });

  test("are requested in halves if the batch fails, so that a bad one affects only itself", async () => {
    remote.api.getTxs.mockImplementation(({ channelId, txHashes }) => {
      if (txHashes.some((hash) => hash[3] === 5)) throw new ConnectError("bad", Code.Internal);
      return { payload: { case: "success", value: { channelId, data: concat(...txHashes) } } };
    });
    const hashes = Array.from({ length: 9 }, (_, i) => hashOf(i));
    const fetched: Uint8Array[] = [];
    const fetching = remote.peer.fetchTxs(hashes, signal, (contexts) =>
      fetched.push(...contexts.map(({ txHash }) => txHash)),
    );
    await expect(clock.skipPauses(fetching)).rejects.toMatchObject({ code: "Peer" });
    expect(fetched).toEqual(hashes.filter((_, i) => i !== 5));
  });

  test("are abandoned if the peer does not respond for two minutes, regardless of their number", async () => {
    remote.api.getTxs.mockImplementation(() => {
      clock.advance(61_000);
      throw new ConnectError("too late", Code.DeadlineExceeded);
    });
    const fetching = fetchTxs(Array.from({ length: 100 }, (_, i) => hashOf(i)));
    await expect(fetching).rejects.toMatchObject({ code: "Peer" });
    expect(remote.api.getTxs.mock.calls.map(([{ txHashes }]) => txHashes.length)).toEqual([100, 50]);
  });

  test("can arrive in several size-limited responses", async () => {
    remote.api.getTxs.mockImplementation(({ channelId, txHashes }, { requestHeader }) => {
      expect(requestHeader.get("max-txs-bytes")).toBe(`${2 ** 20}`);
      return { payload: { case: "success", value: { channelId, data: concat(...txHashes.slice(0, 2)) } } };
    });
    const hashes = Array.from({ length: 5 }, (_, i) => hashOf(i));
    expect((await fetchTxs(hashes)).map(({ txHash }) => txHash)).toEqual(hashes);
    expect(remote.api.getTxs.mock.calls.map(([{ txHashes }]) => txHashes.length)).toEqual([5, 3, 1]);
  });

  test("are fetched 100 at a time, on separate sessions", async () => {
    const hashes = Array.from({ length: 101 }, (_, i) => hashOf(i));
    const contexts = await fetchTxs(hashes);
    expect(contexts.map(({ txHash }) => txHash)).toEqual(hashes);
    expect(remote.api.getTxs.mock.calls.map(([{ txHashes }]) => txHashes.length)).toEqual([100, 1]);
    expect(remote.api.getTxs.mock.calls.map(([{ channelId }]) => channelId[0])).toEqual([1, 2]);
  });

  test("that the peer does not have are reported and not requested again", async () => {
    const txHashes = [hashOf(2)];
    remote.api.getTxs.mockReturnValue({ payload: { case: "txHashesNotInCache", value: { txHashes } } });
    const fetched = fetchTxs([hashOf(1), hashOf(2)]);
    await expect(fetched).rejects.toMatchObject({ code: "NotInCache", txHashes });
    expect(remote.api.getTxs).toHaveBeenCalledTimes(1);
    expect(remote.ended).toEqual([]);
  });

  test("are requested up to eleven times, with increasing backoff", async () => {
    remote.api.getTxs.mockImplementationOnce(() => Promise.reject(unavailable));
    const second = fetchTxs([hashOf(1)]);
    expect(await clock.skipPauses(second)).toEqual([100]);
    expect(await second).toHaveLength(1);

    // A response with the wrong number of transactions also counts as a failure.
    remote.api.getTxs.mockClear().mockReturnValue({ payload: { case: "success", value: {} } });
    const never = expect(fetchTxs([hashOf(1)])).rejects.toMatchObject({ code: "Peer" });
    expect(await clock.skipPauses(never)).toEqual([100, 100, 200, 300, 500, 800, 1300, 2100, 3400, 5500]);
    expect(remote.api.getTxs).toHaveBeenCalledTimes(11);
  });
});

test("does not request queued transactions that are no longer needed", async () => {
  const response = Promise.withResolvers<void>();
  remote.api.getTxs.mockImplementationOnce(() => response.promise.then(() => ({})));
  const controller = new AbortController();
  const fetched = [1, 2].map((number) => fetchTxs([hashOf(number)], controller.signal));
  await expect.poll(() => remote.api.getTxs).toHaveBeenCalled();
  controller.abort();
  response.resolve();
  for (const never of fetched) await expect(never).rejects.toMatchObject({ code: "Peer" });
  expect(remote.api.getTxs).toHaveBeenCalledTimes(1);
});

describe("a peer's latest message", () => {
  const latest = nomination(testNode("b"), 3n);
  const respondWith = (payload: Uint8Array) => remote.api.getLatestMsg.mockReturnValue({ payload });

  test("is accepted if its signature is valid", async () => {
    expect(await remote.peer.latestMessage()).toBeUndefined();
    respondWith(encodeConsensusMessage(latest));
    expect(await remote.peer.latestMessage()).toEqual(latest);
    respondWith(encodeConsensusMessage({ ...latest, signature: new Uint8Array(64) }));
    await expect(remote.peer.latestMessage()).rejects.toMatchObject({ code: "Peer" });
  });
});

test("does not call or connect to a blocked peer until it is unblocked", async () => {
  await remote.peer.ensureAttested();
  remote.peer.setBlocked(true);
  expect(remote.peer.isConnected).toBe(false);
  await expect(fetchTxs([hashOf(1)])).rejects.toMatchObject({ code: "Peer" });
  expect(remote.api.getTxs).not.toHaveBeenCalled();
  remote.peer.setBlocked(false);
  expect(await fetchTxs([hashOf(1)])).toHaveLength(1);
});
