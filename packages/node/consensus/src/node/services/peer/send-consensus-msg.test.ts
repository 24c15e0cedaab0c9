import { Code } from "@connectrpc/connect";
import { ConsensusMsgResult } from "@mobilecoin-ts/wire/gen/consensus_peer_pb";
import { describe, expect, test } from "vitest";
import { encodeConsensusMessage } from "../../../messages/index.ts";
import { nomination, testNode } from "../../testing/test-nodes.ts";
import { testPeerService } from "../../testing/test-peer-service.ts";
import { txContext } from "../../testing/tx-context.ts";
import { streamedConsensusMsg } from "./send-consensus-msg.ts";

const b = testNode("b");
const c = testNode("c");

describe("a consensus message", () => {
  const message = nomination(b, 3n);
  const payload = encodeConsensusMessage(message);
  const forged = encodeConsensusMessage({ ...message, signature: new Uint8Array(64) });
  const from = (fromResponderId: string, bytes = payload) => ({ fromResponderId, payload: bytes });

  test("is passed to the worker, and a repeat is marked as a duplicate", async () => {
    const { client, worker, heardFrom } = testPeerService();
    expect((await client.sendConsensusMsg(from(b.responderId))).result).toBe(ConsensusMsgResult.Ok);
    expect((await client.sendConsensusMsg(from(c.responderId))).result).toBe(ConsensusMsgResult.Ok);
    expect(worker.receive.mock.calls).toEqual([[message, b.responderId, payload.length]]);
    const received = worker.receive.mock.calls[0]![0];
    expect(worker.receiveAgain.mock.calls).toEqual([[received, c.responderId, payload.length]]);
    expect(worker.receiveAgain.mock.calls[0]![0]).toBe(received);
    expect(heardFrom.mock.calls).toEqual([[b.responderId]]);
  });

  test("with thousands of values is also marked as a duplicate when it is repeated", async () => {
    const { client, worker } = testPeerService();
    const values = Array.from({ length: 4000 }, (_, i) => ({
      kind: "txHash" as const,
      hash: txContext(i).txHash,
    }));
    const large = encodeConsensusMessage(nomination(b, 3n, values));
    for (const { responderId } of [b, c]) await client.sendConsensusMsg(from(responderId, large));
    expect(worker.receiveAgain).toHaveBeenCalledTimes(1);
  });

  test.each([
    ["from an invalid address", from("nowhere"), "from_responder_id"],
    ["that is malformed, from any sender", from("x.test:1", Uint8Array.of(1)), "consensus_msg"],
    ["with an invalid signature", from(b.responderId, forged), "InvalidConsensusMsgSignature"],
  ])("%s is rejected", async (_, request, reason) => {
    const { client, worker, heardFrom } = testPeerService();
    await expect(client.sendConsensusMsg(request)).rejects.toMatchObject({
      code: Code.InvalidArgument,
      rawMessage: `send_consensus_msg: ${reason}`,
    });
    expect(worker.receive).not.toHaveBeenCalled();
    expect(heardFrom).not.toHaveBeenCalled();
  });

  test("signed with an unexpected key triggers a direct query to the peer", async () => {
    const { client, worker, heardFrom, pollSoon } = testPeerService();
    const unusual = encodeConsensusMessage(nomination(testNode("strange"), 3n));
    await client.sendConsensusMsg(from(b.responderId, unusual));
    expect(worker.receive).toHaveBeenCalled();
    expect(heardFrom).not.toHaveBeenCalled();
    expect(pollSoon.mock.calls).toEqual([[b.responderId]]);
  });

  test("from a node that is not a peer is ignored", async () => {
    const { client, worker } = testPeerService();
    const { result } = await client.sendConsensusMsg(from("x.test:1", forged));
    expect(result).toBe(ConsensusMsgResult.UnknownPeer);
    expect(worker.receive).not.toHaveBeenCalled();
  });

  test("that did not fit in the worker's queue is treated as new the next time", async () => {
    const { client, worker } = testPeerService();
    worker.receive.mockReturnValueOnce(false);
    await expect(client.sendConsensusMsg(from(b.responderId))).rejects.toMatchObject({ code: Code.Internal });
    await client.sendConsensusMsg(from(b.responderId));
    expect(worker.receive).toHaveBeenCalledTimes(2);
  });
});

describe("a consensus message on a stream", () => {
  const payload = encodeConsensusMessage(nomination(b, 3n));
  function streams() {
    const service = testPeerService();
    const handler = streamedConsensusMsg(service.intake, { count: () => undefined });
    const from = (responderId: string) =>
      handler(new Headers({ "from-responder-id": encodeURIComponent(responderId) }));
    return { ...service, from };
  }

  test("is passed to the worker, and is recognized in later calls", async () => {
    const { from, client, worker } = streams();
    expect(from(b.responderId)(payload)).toBeUndefined();
    await client.sendConsensusMsg({ fromResponderId: c.responderId, payload });
    expect(worker.receive.mock.calls).toEqual([[nomination(b, 3n), b.responderId, payload.length]]);
    expect(worker.receiveAgain).toHaveBeenCalledOnce();
  });

  test("that was relayed triggers a notice if it was new", () => {
    const fromC = streams().from(c.responderId);
    expect([fromC(payload), fromC(payload)]).toEqual([b.publicKey, undefined]);
  });

  test("is still recognized after its decoded form is evicted, and is passed to the worker again", () => {
    const { from, worker } = streams();
    const fromC = from(c.responderId);
    fromC(payload);
    for (let slot = 10n; slot < 80n; slot++) fromC(encodeConsensusMessage(nomination(c, slot)));
    expect(fromC(payload)).toBeUndefined();
    expect(worker.receive.mock.lastCall).toEqual([nomination(b, 3n), c.responderId, payload.length]);
  });

  test.each([
    ["from a node that is not a peer", "x.test:1", payload, Code.PermissionDenied],
    ["from an invalid address", "", payload, Code.InvalidArgument],
    ["that is malformed", b.responderId, Uint8Array.of(1), Code.InvalidArgument],
  ])("%s ends the stream", (_, sender, bytes, code) => {
    const { from, worker } = streams();
    expect(() => from(sender)(bytes)).toThrow(expect.objectContaining({ code }));
    expect(worker.receive).not.toHaveBeenCalled();
  });
});
