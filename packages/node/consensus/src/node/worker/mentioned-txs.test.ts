import { afterEach, beforeEach, describe, expect, test } from "vitest";
import type { TxContext } from "../../enclave-api/index.ts";
import type { ConsensusMessage, ConsensusValue } from "../../messages/index.ts";
import { endOfTurn } from "../end-of-turn.ts";
import { NodeError } from "../error.ts";
import type { PeerNetwork } from "../peers/peer-network.ts";
import { nomination, statement, testNode } from "../testing/test-nodes.ts";
import { sampleChain } from "../testing/test-store.ts";
import { TestWorker } from "../testing/test-worker.ts";
import { txContext } from "../testing/tx-context.ts";

const chain = sampleChain(3);

/** Returns node `b`'s vote in the first slot. */
const vote = (...values: readonly ConsensusValue[]) =>
  nomination(testNode("b"), 1n, values, chain[0]!.block.id);
const txValue = (number: number): ConsensusValue => ({ kind: "txHash", hash: txContext(number).txHash });

let node: TestWorker;

const message = vote(txValue(1), txValue(2));
const unknown = (...numbers: readonly number[]) =>
  new NodeError("NotInCache", "", { txHashes: numbers.map((number) => txContext(number).txHash) });
const giving =
  (...contexts: readonly TxContext[]): PeerNetwork["fetchTxs"] =>
  async (_from, _hashes, _signal, onTxs) =>
    onTxs(contexts);
const queriedPeers = () => node.fetchTxs.mock.calls.map(([address]) => address[0]).join("");
/** Transactions are requested only after a wait for their broadcast. */
const taken = (message: ConsensusMessage) =>
  node.advanceUntil(() => expect(node.hasTaken(message)).toBe(true));

beforeEach(() => {
  node = new TestWorker(chain.slice(0, 1));
  node.worker.start();
});
afterEach(() => node[Symbol.asyncDispose]());

describe("transactions that a message mentions", () => {
  test("are not requested if they arrive by broadcast", async () => {
    node.receive(message);
    await node.idle();
    await Promise.all([1, 2].map((number) => node.txManager.insert(txContext(number))));
    await taken(message);
    expect(queriedPeers()).toBe("");
  });

  test("are cached even if the node has no room for more transactions from clients", async () => {
    const locallyEncryptedTx = new Uint8Array(2 ** 28);
    const fill = async (): Promise<void> => {
      for (let number = 10; ; number++) {
        new DataView(locallyEncryptedTx.buffer).setUint32(0, number);
        await node.txManager.insert({ ...txContext(number), locallyEncryptedTx });
      }
    };
    await expect(fill()).rejects.toMatchObject({ code: "OverCapacity" });
    node.fetchTxs.mockImplementation(giving(txContext(1), txContext(2)));
    node.receive(message);
    await taken(message);
    expect([1, 2].map((number) => node.txManager.has(txContext(number).txHash))).toEqual([true, true]);
  });

  test("are not requested while the enclave is decrypting them, however long that takes", async () => {
    const reading = Promise.withResolvers<void>();
    void node.txManager.arriving(
      reading.promise.then(() => {
        for (const number of [1, 2]) void node.txManager.insert(txContext(number));
      }),
    );
    node.receive(message);
    await node.idle();
    node.clock.advance(60_000);
    await node.idle();
    reading.resolve();
    await taken(message);
    expect(queriedPeers()).toBe("");
  });

  test("are awaited while other transactions keep arriving, for up to one second", async () => {
    node.receive(message);
    await node.idle();
    const started = node.clock.now();
    for (let number = 3; queriedPeers() === ""; number++) {
      await node.txManager.insert(txContext(number));
      node.clock.advance(100);
      await endOfTurn();
    }
    expect(node.clock.now() - started).toBe(1000);
  });

  test("are fetched from the delivering peer if they are missing", async () => {
    await node.txManager.insert(txContext(1));
    node.fetchTxs.mockImplementationOnce(giving(txContext(2)));
    node.receive(message, "c");
    await taken(message);
    expect(node.fetchTxs.mock.calls.map(([from, hashes]) => [from, hashes])).toEqual([
      ["c.test:8443", [txContext(2).txHash]],
    ]);
    expect(node.txManager.has(txContext(2).txHash)).toBe(true);
  });

  test("are requested once, however many ballots and peers mention them", async () => {
    const ballot = { counter: 1, values: [txValue(1), txValue(2)] };
    const topic = {
      kind: "prepare" as const,
      b: ballot,
      p: { ...ballot, values: [...ballot.values] },
      pp: undefined,
      cn: 0,
      hn: 0,
    };
    const messages = ["b", "c"].map((name) => statement(testNode(name), 1n, topic, chain[0]!.block.id));
    node.fetchTxs.mockImplementation(async (...args) => {
      await node.clock.sleep(500);
      await giving(txContext(1), txContext(2))(...args);
    });
    node.receive(messages[0]!, "b");
    node.receive(messages[1]!, "c");
    for (const one of messages) await taken(one);
    expect(node.fetchTxs.mock.calls.map(([, hashes]) => hashes.length)).toEqual([2]);
  });

  test("are requested for another message if the first peer does not respond", async () => {
    node.receive(message, "b");
    node.receive(vote(txValue(2)), "c");
    await node.advanceUntil(() => expect(queriedPeers()).toBe("bc"));
  });

  test("are used even if the peer returned only some of them", async () => {
    node.fetchTxs.mockImplementationOnce(async (...args) => {
      await giving(txContext(1))(...args);
      throw new NodeError("Peer", "down");
    });
    node.receive(message, "b");
    node.receiveAgain(message, "c");
    node.fetchTxs.mockImplementationOnce(giving(txContext(2)));
    await taken(message);
    expect(node.fetchTxs.mock.calls.map(([, hashes]) => hashes.length)).toEqual([2, 1]);
  });

  test("can arrive from another source while the queried peer is unresponsive", async () => {
    node.receive(message);
    await node.advanceUntil(() => expect(queriedPeers()).toBe("b"));
    await Promise.all([1, 2].map((number) => node.txManager.insert(txContext(number))));
    node.worker.submit([txValue(1)]);
    await taken(message);
  });

  test("are no longer fetched once the slot is over", async () => {
    node.receive(message);
    await node.advanceUntil(() => expect(queriedPeers()).toBe("b"));
    const signal = node.fetchTxs.mock.calls[0]![2];
    expect(signal.aborted).toBe(false);
    for (const block of chain.slice(1, 3)) node.ledger.store.appendBlock(block);
    await node.advanceUntil(() => expect(signal.aborted).toBe(true));
    expect(node.hasTaken(message)).toBe(false);
  });

  test("are requested from each delivering peer in turn until one has them", async () => {
    node.fetchTxs.mockRejectedValueOnce(unknown(1)).mockRejectedValueOnce(new NodeError("Peer", "down"));
    node.fetchTxs.mockImplementationOnce(giving(txContext(1), txContext(2)));
    node.receive(message, "b");
    for (const from of ["c", "d", "e"]) node.receiveAgain(message, from);
    await taken(message);
    expect(queriedPeers()).toBe("bcd");
  });

  test("are requested from a later deliverer if no peer had them, but not immediately from a peer that lacked them", async () => {
    node.fetchTxs.mockRejectedValueOnce(unknown(2));
    node.receive(message, "b");
    // Skipping a whole pause could pass the time after which the peer is asked again.
    const step = async () => {
      node.clock.advance(10);
      await endOfTurn();
    };
    while (queriedPeers() === "") await step();
    const other = vote(txValue(2));
    node.receive(other, "b");
    node.fetchTxs.mockImplementationOnce(giving(txContext(1), txContext(2)));
    while (queriedPeers() === "b") {
      node.receiveAgain(message, "c");
      await step();
    }
    expect(queriedPeers()).toBe("bc");
    await taken(message);
    expect(node.hasTaken(other)).toBe(false);
  });
});
