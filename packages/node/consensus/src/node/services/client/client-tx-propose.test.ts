import { Code } from "@connectrpc/connect";
import { EnclaveError } from "@mobilecoin-ts/enclave";
import { requestChecks } from "@mobilecoin-ts/service";
import { ProposeTxResult } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { describe, expect, test, vi } from "vitest";
import type { TxContext } from "../../../enclave-api/index.ts";
import { NodeError } from "../../error.ts";
import { refused, STANDING, testClientService } from "../../testing/test-client-service.ts";
import { txContext } from "../../testing/tx-context.ts";
import type { ClientServiceOptions } from "./options.ts";

const message = { aad: new Uint8Array(0), channelId: new Uint8Array(64).fill(1), data: Uint8Array.of(2) };

describe("a proposed transaction", () => {
  test("is submitted to consensus after validation", async () => {
    const { client, submit } = testClientService();
    expect(await client.clientTxPropose(message)).toMatchObject({ ...STANDING, result: ProposeTxResult.Ok });
    expect(submit.mock.calls).toEqual([[{ kind: "txHash", hash: txContext(1).txHash }]]);
  });

  test("is rejected while 64 MiB of requests wait for the enclave", async () => {
    const intake = Promise.withResolvers<TxContext>();
    const { client, enclave } = testClientService();
    const clientTxPropose = enclave.clientTxPropose.mockReturnValue(intake.promise);
    const large = { ...message, data: new Uint8Array(2 ** 20) };
    const waiting = Array.from({ length: 63 }, () => client.clientTxPropose(large));
    await vi.waitUntil(() => clientTxPropose.mock.calls.length === 63, { timeout: 60_000 });
    const rejected = client.clientTxPropose(large);
    await expect(rejected).rejects.toMatchObject({ code: Code.Unavailable });
    intake.resolve(txContext(1));
    await Promise.all(waiting);
    expect(await client.clientTxPropose(large)).toMatchObject({ result: ProposeTxResult.Ok });
  });

  test.each<[string, Partial<ClientServiceOptions["txManager"]>, ProposeTxResult]>([
    [
      "not well-formed",
      {
        insert: () =>
          Promise.reject(new NodeError("TransactionRefused", "too low", { result: "TxFeeError" })),
      },
      ProposeTxResult.TxFeeError,
    ],
    [
      "currently invalid",
      { refusalOf: () => "ContainsSpentKeyImage" as const },
      ProposeTxResult.ContainsSpentKeyImage,
    ],
  ])("that is %s is rejected with the reason and not submitted", async (_, part, result) => {
    const txManager = { insert: async () => undefined, refusalOf: () => undefined, ...part };
    const { client, submit } = testClientService({ txManager });
    const response = await client.clientTxPropose(message);
    expect(response).toMatchObject({ ...STANDING, result });
    expect(response.errMsg).not.toBe("");
    expect(submit).not.toHaveBeenCalled();
  });

  test.each<[string, unknown, Code, string]>([
    [
      "the session is unknown",
      new EnclaveError("CallFailed", "no such session", {
        remote: { code: "Attest", message: "no such session", data: {} },
      }),
      Code.PermissionDenied,
      "Permission Denied (attestation)",
    ],
    ["the ledger fails", new NodeError("Ledger", "no proofs"), Code.Internal, "Ledger error: no proofs"],
    [
      "the queue is full",
      new NodeError("OverCapacity", "full"),
      Code.Unavailable,
      "Temporarily over capacity",
    ],
    ["anything else fails", new Error("oh"), Code.Internal, "Internal error: oh"],
  ])("fails with a gRPC error if %s", async (_, error, code, text) => {
    const { client, enclave } = testClientService();
    enclave.clientTxPropose.mockRejectedValue(error);
    await expect(client.clientTxPropose(message)).rejects.toEqual(refused(code, text));
  });

  test.each([
    ["full", { pendingValues: 3_000, acceptsTransactions: false }, "Temporarily over capacity"],
    ["behind", { pendingValues: 0, acceptsTransactions: false }, "Temporarily not serving requests"],
  ])(
    "is decrypted and discarded to keep the session synchronized if the node is %s",
    async (_, worker, text) => {
      const { client, enclave, submit } = testClientService({ worker });
      await expect(client.clientTxPropose(message)).rejects.toEqual(refused(Code.Unavailable, text));
      expect(enclave.clientDiscard.mock.calls).toEqual([[message]]);
      expect(enclave.clientTxPropose).not.toHaveBeenCalled();
      expect(submit).not.toHaveBeenCalled();
    },
  );

  test("is rejected for an unknown session even if the node is not serving", async () => {
    const { client, enclave } = testClientService({
      worker: { pendingValues: 3_000, acceptsTransactions: false },
    });
    const remote = { code: "Attest", message: "", data: {} };
    enclave.clientDiscard.mockRejectedValue(new EnclaveError("CallFailed", "", { remote }));
    await expect(client.clientTxPropose(message)).rejects.toMatchObject({ code: Code.PermissionDenied });
  });

  test("is not decrypted if the chain id is wrong or the caller is unauthenticated", async () => {
    const authenticator = { authenticate: () => ({ ok: false, failure: "Unauthenticated" }) as const };
    const { client, enclave } = testClientService(requestChecks({ chainId: "local", authenticator }));
    await expect(client.clientTxPropose(message, { headers: { "chain-id": "main" } })).rejects.toEqual(
      refused(Code.FailedPrecondition, "chain-id mismatch: 'local'"),
    );
    await expect(client.clientTxPropose(message)).rejects.toEqual(
      refused(Code.Unauthenticated, "Unauthenticated"),
    );
    expect(enclave.clientTxPropose).not.toHaveBeenCalled();
    expect(enclave.clientDiscard).not.toHaveBeenCalled();
  });
});
