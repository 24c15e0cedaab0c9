import type { PeerObservation } from "@mobilecoin-ts/consensus/internal";
import { nodeKey, type QuorumSet } from "@mobilecoin-ts/scp";
import { expect, test } from "vitest";
import { assessValidator, type Sample } from "./assess-validator.ts";

type Changes = Partial<NonNullable<PeerObservation["response"]>>;

const identify = (name: string) => ({
  responderId: name,
  publicKey: new Uint8Array(32).fill(name.charCodeAt(0)),
});

/** Returns a quorum set that lists a node with a key that it does not use. */
function trustOtherKey(responderId: string): QuorumSet {
  return { threshold: 1, members: [{ kind: "node", node: { ...identify("x"), responderId } }] };
}

function trust(names: string): QuorumSet {
  return { threshold: 1, members: [...names].map((name) => ({ kind: "node", node: identify(name) })) };
}

/** Returns a sample of node `a` and its peers `b` and `c`, any two of which form a quorum. The changes apply to `c`. */
function createSample(changes: Changes, state = "voting", blockCount = 5n): Sample {
  const response = { blockCount, block: { index: 4n, id: "aa" }, signedSlot: 0n, state, cutOff: [] };
  return {
    node: {
      key: nodeKey(identify("a")),
      responderId: "a",
      state,
      quorumSet: trust("bc"),
      blockCount,
      blockId: "aa",
    },
    peers: [
      { node: identify("b"), response: { ...response, quorumSet: trust("ac") } },
      { node: identify("c"), response: { ...response, quorumSet: trust("ab"), ...changes } },
    ],
  };
}

const assess = (first: Sample, second = first) => assessValidator(first, second).verdicts;

test.for<[string, Changes, string]>([
  ["is voting", {}, "yes"],
  ["is waiting", { state: "waiting" }, "no"],
  ["is halted", { state: "halted" }, "no"],
  ["has a frozen enclave", { state: "enclaveUnresponsive" }, "no"],
  ["lists another key for the other peer", { quorumSet: trustOtherKey("b") }, "unknown"],
  ["is behind", { blockCount: 4n }, "no"],
  ["is on another chain", { block: { index: 4n, id: "bb" } }, "no"],
  ["needs the node", { quorumSet: trust("a") }, "no"],
  ["cannot reach the other peer", { cutOff: [nodeKey(identify("b"))] }, "no"],
  ["hears the other peer only through a relay", { relayed: [nodeKey(identify("b"))] }, "unknown"],
  ["needs an unlisted validator", { quorumSet: trust("ad") }, "unknown"],
  ["has an unknown quorum set", { quorumSet: undefined }, "unknown"],
  ["reports no state, and signed an old slot", { state: undefined, signedSlot: 3n }, "unknown"],
  ["reports no state, but signed the latest slot", { state: undefined, signedSlot: 4n }, "yes"],
])("assesses a stop if a needed peer %s", ([, changes, answer]) => {
  expect(assess(createSample(changes))).toMatchObject({
    voting: { answer: "yes" },
    "safe-to-stop": { answer },
  });
});

test.for<[string, Changes, string]>([
  ["lags", { blockCount: 4n }, "yes"],
  ["has a frozen enclave", { state: "enclaveUnresponsive" }, "yes"],
  ["lags and needs the node", { blockCount: 4n, quorumSet: trust("a") }, "no"],
  ["waits and needs the node", { state: "waiting", quorumSet: trust("a") }, "no"],
  ["votes and needs the node", { quorumSet: trust("a") }, "no"],
  ["catches up and needs the node", { state: "catchingUp", quorumSet: trust("a") }, "no"],
  ["is stalled and needs the node", { state: "stalled", quorumSet: trust("a") }, "no"],
  ["has a frozen enclave and needs the node", { state: "enclaveUnresponsive", quorumSet: trust("a") }, "no"],
  ["lags behind a relay", { blockCount: 4n, relayed: [nodeKey(identify("b"))] }, "unknown"],
  ["has an unknown quorum set", { quorumSet: undefined }, "unknown"],
])("assesses a stop if a peer that the others do not need %s", ([, changes, answer]) => {
  const sample = createSample({});
  const extra = { ...createSample(changes).peers[1]!, node: identify("d") };
  expect(assess({ ...sample, peers: [...sample.peers, extra] })["safe-to-stop"].answer).toBe(answer);
});

const otherKey: Changes = { quorumSet: trustOtherKey("a") };
const unreported: Changes = { quorumSet: trust("d") };
const absent: Changes = { ...unreported, listedKeys: [nodeKey(identify("x"))] };
const joining: Changes = { ...unreported, listedKeys: [nodeKey(identify("a"))] };

test.for<[string, Changes, Changes, string]>([
  ["differs in every quorum set", otherKey, otherKey, "no"],
  ["is in no network file", absent, absent, "no"],
  ["is listed only by a peer that cannot vote", otherKey, { state: "waiting" }, "no"],
  ["differs for the only peer that reports it", otherKey, unreported, "unknown"],
  ["is listed by enough peers", otherKey, {}, "yes"],
  ["is listed, but in no quorum set yet", joining, absent, "yes"],
  ["is in no quorum set of peers that report no keys", unreported, unreported, "yes"],
])("assesses a node whose key %s", ([, b, c, answer]) => {
  const sample = createSample(c);
  const peers = sample.peers.with(0, { ...createSample(b).peers[1], node: identify("b") });
  const { voting } = assess({ ...sample, peers });
  expect(voting.answer).toBe(answer);
  expect(voting.reason.includes("is not listed by b")).toBe(answer !== "yes");
});

test("allows a stop, but confirms no halt, if a peer that the others do not need is silent", () => {
  const addSilentPeer = ({ node, peers }: Sample) => ({
    node,
    peers: [...peers, { node: identify("d"), failure: "timeout" }],
  });
  expect(assess(addSilentPeer(createSample({})))["safe-to-stop"].answer).toBe("yes");
  expect(assess(addSilentPeer(createSample({}, "halted"))).halted.answer).toBe("no");
});

test("rejects a stop if no other validator votes", () => {
  for (const peers of [[], createSample({}, "halted").peers])
    expect(assess({ ...createSample({}), peers })["safe-to-stop"].answer).toBe("no");
});

test("cannot assess a stop if no peer responds", () => {
  const sample = { ...createSample({}), peers: [{ node: identify("b"), failure: "timeout" }] };
  expect(assess(sample)["safe-to-stop"].answer).toBe("unknown");
});

test("counts a node as voting only if it keeps up without catching up", () => {
  const first = createSample({ blockCount: 6n });
  const later = createSample({ blockCount: 7n }, "voting", 6n);
  expect(assess(first).voting.answer).toBe("no");
  expect(assess(first, later).voting.answer).toBe("yes");
  expect(assess(createSample({}, "catchingUp"), later).voting.answer).toBe("no");
  expect(assess({ ...first, peers: [{ node: identify("b"), failure: "timeout" }] }).voting.answer).toBe(
    "unknown",
  );
});

test.for<[Changes, string]>([
  [{}, "yes"],
  [{ state: undefined }, "no"],
  [{ blockCount: 6n }, "no"],
  [{ block: { index: 4n, id: "bb" } }, "no"],
])("confirms a halt only if every peer has halted at the same block: %#", ([changes, answer]) => {
  expect(assess(createSample(changes, "halted")).halted.answer).toBe(answer);
});

test("confirms no halt if the node has not halted, or if its peers have halted at a later block", () => {
  const halted = createSample({}, "halted");
  expect(assess({ ...halted, node: createSample({}).node }).halted.answer).toBe("no");
  expect(assess({ ...halted, peers: createSample({}, "halted", 6n).peers }).halted.answer).toBe("no");
});
