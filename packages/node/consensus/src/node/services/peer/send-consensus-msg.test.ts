import { Code } from "@connectrpc/connect";
import { ConsensusMsgResult } from "@mobilecoin-ts/wire/gen/consensus_peer_pb";
import { describe, expect, test } from "vitest";
import { encodeConsensusMessage } from "../../../messages/index.ts";
import { nomination, testNode } from "../../testing/test-nodes.ts";
import { testPeerService } from "../../testing/test-peer-service.ts";
import { streamedConsensusMsg } from "./send-consensus-msg.ts";

const b = testNode("b");
const c = testNode("c");

describe("a consensus message", () => {
  const message = nomination(b, 3n);
  const payload = encodeConsensusMessage(message);
  const forged = encodeConsensusMessage({ ...message, signature: new Uint8Array(64) });
  const from = (fromResponderId: string, bytes = payload) => ({ fromResponderId, payload: bytes });

  test("is handed to the worker, the same one again as what it is", async () => {
    const { client, worker, heardFrom } = testPeerService();
    expect((await client.sendConsensusMsg(from(b.responderId))).result).toBe(ConsensusMsgResult.Ok);
    expect((await client.sendConsensusMsg(from(c.responderId))).result).toBe(ConsensusMsgResult.Ok);
    expect(worker.receive.mock.calls).toEqual([[message, b.responderId, payload.length]]);
    const received = worker.receive.mock.calls[0]![0];
    expect(worker.receiveAgain.mock.calls).toEqual([[received, c.responderId, payload.length]]);
    expect(worker.receiveAgain.mock.calls[0]![0]).toBe(received);
    expect(heardFrom.mock.calls).toEqual([[b.responderId], [c.responderId]]);
  });

  test.each([
    ["from no address", from("nowhere"), "from_responder_id"],
    ["that is none, whoever sends it", from("x.test:1", Uint8Array.of(1)), "consensus_msg"],
    ["whose signature does not hold", from(b.responderId, forged), "InvalidConsensusMsgSignature"],
  ])("%s is refused", async (_, request, reason) => {
    const { client, worker, heardFrom } = testPeerService();
    await expect(client.sendConsensusMsg(request)).rejects.toMatchObject({
      code: Code.InvalidArgument,
      rawMessage: `send_consensus_msg: ${reason}`,
    });
    expect(worker.receive).not.toHaveBeenCalled();
    expect(heardFrom).not.toHaveBeenCalled();
  });

  test("under another key than the issuer's has the peer asked who it is", async () => {
    const { client, worker, heardFrom, askSoon } = testPeerService();
    const strange = encodeConsensusMessage(nomination(testNode("strange"), 3n));
    await client.sendConsensusMsg(from(b.responderId, strange));
    expect(worker.receive).toHaveBeenCalled();
    expect(heardFrom).not.toHaveBeenCalled();
    expect(askSoon.mock.calls).toEqual([[b.responderId]]);
  });

  test("of who is no peer is not looked at any further", async () => {
    const { client, worker } = testPeerService();
    const { result } = await client.sendConsensusMsg(from("x.test:1", forged));
    expect(result).toBe(ConsensusMsgResult.UnknownPeer);
    expect(worker.receive).not.toHaveBeenCalled();
  });

  test("that the worker has no room for counts as new the next time", async () => {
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

  test("is handed to the worker, and known to calls from then on", async () => {
    const { from, client, worker } = streams();
    expect(from(b.responderId)(payload)).toBeUndefined();
    await client.sendConsensusMsg({ fromResponderId: c.responderId, payload });
    expect(worker.receive.mock.calls).toEqual([[nomination(b, 3n), b.responderId, payload.length]]);
    expect(worker.receiveAgain).toHaveBeenCalledOnce();
  });

  test("that is of another node brings a notice where it was new", () => {
    const fromC = streams().from(c.responderId);
    expect([fromC(payload), fromC(payload)]).toEqual([b.publicKey, undefined]);
  });

  test("is known for longer than it is kept, and handed to the worker anew then", () => {
    const { from, worker } = streams();
    const fromC = from(c.responderId);
    fromC(payload);
    for (let slot = 10n; slot < 80n; slot++) fromC(encodeConsensusMessage(nomination(c, slot)));
    expect(fromC(payload)).toBeUndefined();
    expect(worker.receive.mock.lastCall).toEqual([nomination(b, 3n), c.responderId, payload.length]);
  });

  test.each([
    ["of who is no peer", "x.test:1", payload, Code.PermissionDenied],
    ["from no address", "", payload, Code.InvalidArgument],
    ["that is none", b.responderId, Uint8Array.of(1), Code.InvalidArgument],
  ])("%s ends the stream", (_, sender, bytes, code) => {
    const { from, worker } = streams();
    expect(() => from(sender)(bytes)).toThrow(expect.objectContaining({ code }));
    expect(worker.receive).not.toHaveBeenCalled();
  });
});
