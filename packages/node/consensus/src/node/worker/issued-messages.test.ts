import type { Topic } from "@mobilecoin-ts/scp";
import { silentLogger } from "@mobilecoin-ts/service";
import { expect, test, vi } from "vitest";
import { type ConsensusValue, verifyConsensusMessage } from "../../messages/index.ts";
import { endOfTurn } from "../end-of-turn.ts";
import type { PeerNetwork } from "../peers/peer-network.ts";
import { reliesOn, testNode } from "../testing/test-nodes.ts";
import { BlockIds } from "./block-ids.ts";
import { IssuedMessages } from "./issued-messages.ts";

const values: ConsensusValue[] = [{ kind: "txHash", hash: new Uint8Array(32) }];
const ballot = { counter: 1, values };
const VOTE = { kind: "nominate", x: values, y: [] } as const;
const ACCEPT = { kind: "nominate", x: [], y: values } as const;
const outcome = (hn: number) => ({ kind: "externalize", c: ballot, hn }) as const;

function issuing(hasUnprocessedMessages = () => false, storeVotes = async () => {}) {
  const onFailure = vi.fn<(error: unknown) => void>();
  const broadcast = vi.fn<PeerNetwork["broadcast"]>();
  const node = testNode("a");
  const issued = new IssuedMessages({
    localNode: node,
    messageSigningSeed: node.seed,
    blockIds: new BlockIds({ block: () => ({ id: new Uint8Array(32) }) as never }),
    peers: { broadcast },
    hasUnprocessedMessages,
    storeVotes,
    onFailure,
    log: silentLogger,
  });
  const sender = { responderId: node.responderId, publicKey: node.publicKey };
  const quorumSet = reliesOn(testNode("b"));
  return {
    issued,
    onFailure,
    say: (slotIndex: bigint, topic: Topic<ConsensusValue>) =>
      issued.issue({ sender, slotIndex, quorumSet, topic }),
    sent: () => broadcast.mock.calls.map(([{ message }]) => [message.slotIndex, message.topic]),
  };
}

test("broadcasts a slot's externalize message once, and returns the latest one on request", async () => {
  const { issued, say, sent } = issuing();
  say(3n, outcome(1));
  say(3n, outcome(0xffffffff));
  say(4n, outcome(1));
  await issued.sent();
  expect(sent()).toEqual([
    [3n, outcome(1)],
    [4n, outcome(1)],
  ]);
  say(4n, outcome(0xffffffff));
  say(3n, outcome(0xffffffff));
  await issued.sent();
  expect(sent()).toHaveLength(2);
  expect(issued.highest?.message.topic).toMatchObject({ hn: 0xffffffff });
  expect(verifyConsensusMessage(issued.highest!)).toBe(true);
});

test("sends a statement at the end of the event loop turn if no messages have arrived", async () => {
  const { say, sent } = issuing();
  say(3n, VOTE);
  await endOfTurn();
  await Promise.resolve();
  expect(sent()).toEqual([[3n, VOTE]]);
});

test("skips a statement if incoming messages lead to a higher one", async () => {
  let hasUnprocessedMessages = true;
  const { issued, say, sent } = issuing(() => hasUnprocessedMessages);
  say(3n, VOTE);
  await endOfTurn();
  hasUnprocessedMessages = false;
  say(3n, ACCEPT);
  await issued.sent();
  expect(sent()).toEqual([[3n, ACCEPT]]);
});

test("still sends statements if messages arrive continuously", async () => {
  const { say, sent } = issuing(() => true);
  say(3n, VOTE);
  for (let turn = 0; turn < 4; turn++) await endOfTurn();
  await Promise.resolve();
  expect(sent()).toEqual([[3n, VOTE]]);
});

test("neither broadcasts a statement nor returns it on request before its votes are stored", async () => {
  const storing = Promise.withResolvers<void>();
  const { issued, say, sent } = issuing(undefined, () => storing.promise);
  say(3n, outcome(1));
  say(3n, outcome(0xffffffff));
  for (let turn = 0; turn < 5; turn++) await endOfTurn();
  expect([sent(), issued.highest]).toEqual([[], undefined]);
  storing.resolve();
  await issued.sent();
  expect(sent()).toEqual([[3n, outcome(1)]]);
});

test("sends nothing more once its votes could not be stored", async () => {
  const failure = new Error("the disk is full");
  const storeVotes = vi.fn(async () => {}).mockRejectedValueOnce(failure);
  const { issued, say, sent, onFailure } = issuing(undefined, storeVotes);
  say(3n, outcome(1));
  await expect(issued.sent()).rejects.toBe(failure);
  say(4n, VOTE);
  await endOfTurn();
  expect([sent(), issued.highest, onFailure.mock.calls]).toEqual([[], undefined, [[failure]]]);
});
