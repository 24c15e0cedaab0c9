import { Code } from "@connectrpc/connect";
import { EnclaveError } from "@mobilecoin-ts/enclave";
import { describe, expect, test, vi } from "vitest";
import { encodeTxProposeAad } from "../../../messages/index.ts";
import { testNode } from "../../testing/test-nodes.ts";
import { testPeerService } from "../../testing/test-peer-service.ts";
import { txContext } from "../../testing/tx-context.ts";

const b = testNode("b");
const c = testNode("c");

describe("transactions from a peer", () => {
  const request = { aad: new Uint8Array(0), channelId: Uint8Array.of(1), data: Uint8Array.of(2) };

  test("are accepted with their route, or as local submissions if the route is missing", async () => {
    const { client, accept } = testPeerService();
    const originNode = { responderId: b.responderId, publicKey: b.publicKey };
    const route = { originNode, relayedBy: c.responderId };
    const response = await client.peerTxPropose({ ...request, aad: encodeTxProposeAad(route) });
    expect(response.blockCount).toBe(7n);
    await client.peerTxPropose({ ...request, aad: Uint8Array.of(255) });
    expect(accept.mock.calls).toEqual([
      [txContext(1), route],
      [txContext(2), route],
      [txContext(1), undefined],
      [txContext(2), undefined],
    ]);
  });

  test("are validated after the response, which is delayed if the validation backlog is large", async () => {
    const { client, accept } = testPeerService();
    const check = Promise.withResolvers<void>();
    accept.mockReturnValue(check.promise);
    for (let ahead = 0; ahead < 64; ahead++) await client.peerTxPropose(request);
    accept.mockClear();
    const responded = vi.fn();
    const response = client.peerTxPropose(request).then(responded);
    await expect.poll(() => accept).toHaveBeenCalledTimes(2);
    await client.getLatestMsg({});
    expect(responded).not.toHaveBeenCalled();
    check.resolve();
    await response;
  });

  test("require a session", async () => {
    const { client, enclave } = testPeerService();
    const remote = { code: "Attest", message: "no such session", data: {} };
    enclave.peerTxPropose.mockRejectedValue(new EnclaveError("CallFailed", "", { remote }));
    await expect(client.peerTxPropose(request)).rejects.toMatchObject({ code: Code.PermissionDenied });
  });
});
