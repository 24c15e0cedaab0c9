import type { ConsensusValue } from "@mobilecoin-ts/consensus";
import type { ScpEvent } from "@mobilecoin-ts/consensus/node";
import { expect, test } from "vitest";
import { describeScpEvent } from "./describe-scp-event.ts";

type Topic = Extract<ScpEvent, { readonly message: unknown }>["message"]["message"]["topic"];

const value = (byte: number): ConsensusValue => ({ kind: "txHash", hash: new Uint8Array(32).fill(byte) });
const ballot = { counter: 2, values: [value(1)] };
const issued = (topic: Topic): ScpEvent => ({
  kind: "issued",
  message: {
    message: {
      sender: { responderId: "a:1", publicKey: new Uint8Array(32) },
      slotIndex: 1n,
      quorumSet: { threshold: 0, members: [] },
      topic,
    },
    previousBlockId: new Uint8Array(32),
    signature: new Uint8Array(64),
  },
});

test.each<[ScpEvent, string]>([
  [{ kind: "timeout", timers: ["nomination", "ballot"] }, "timeout  nomination, ballot"],
  [
    {
      kind: "proposed",
      values: ["txHash:aabbccddee", "mintTx:0a1122334455667788", "txHash:11", "txHash:22"],
    },
    "proposed  {aabbccdd, mintTx 55667788, 11, 1 more}",
  ],
  [issued({ kind: "nominate", x: [value(1)], y: [] }), "issued  a:1  nominate  votes {01010101}  accepts {}"],
  [
    issued({ kind: "prepare", b: ballot, p: { ...ballot, counter: 1 }, pp: undefined, cn: 0, hn: 1 }),
    "issued  a:1  prepare  ballot 2:{01010101}  prepared 1:{01010101}  commit 0-1",
  ],
  [
    issued({ kind: "commit", b: ballot, pn: 2, cn: 1, hn: 2 }),
    "issued  a:1  commit  ballot 2:{01010101}  prepared 2  commit 1-2",
  ],
  [
    issued({ kind: "externalize", c: ballot, hn: 0xffff_ffff }),
    "issued  a:1  externalize  commit 2:{01010101}  up to any",
  ],
])("describes an event in one line: %#", (event, line) => {
  expect(describeScpEvent(event)).toBe(line);
});
