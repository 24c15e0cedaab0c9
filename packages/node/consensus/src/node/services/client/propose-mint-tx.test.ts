import { fromBinary } from "@bufbuild/protobuf";
import { Code } from "@connectrpc/connect";
import { requestChecks } from "@mobilecoin-ts/service";
import { mintTxCodec } from "@mobilecoin-ts/transaction/mint";
import { MintValidationResultCode } from "@mobilecoin-ts/wire/gen/consensus_client_pb";
import { MintTxSchema } from "@mobilecoin-ts/wire/gen/external_pb";
import { describe, expect, test } from "vitest";
import { refused, STANDING, testClientService } from "../../testing/test-client-service.ts";
import { mintTx, TOKEN } from "../../testing/test-mints.ts";

const request = fromBinary(MintTxSchema, mintTxCodec.encode(mintTx(1)));

describe("a proposed mint", () => {
  test("is submitted, and the response has no result", async () => {
    const { client, submit } = testClientService();
    const response = await client.proposeMintTx(request);
    expect(response).toMatchObject(STANDING);
    expect(response.result).toBeUndefined();
    expect(submit.mock.calls).toEqual([[{ kind: "mintTx", tx: mintTx(1) }]]);
  });

  test("is rejected with the details of the error", async () => {
    const rejectionOfMintTx = () => ({ code: "InvalidTokenId", detail: { tokenId: TOKEN } }) as const;
    const mintManager = { refusalOfMintConfigTx: () => undefined, refusalOfMintTx: rejectionOfMintTx };
    const { client, submit } = testClientService({ mintManager });
    const result = { code: MintValidationResultCode.InvalidTokenId, tokenId: TOKEN };
    expect(await client.proposeMintTx(request)).toMatchObject({ ...STANDING, result });
    expect(submit).not.toHaveBeenCalled();
  });

  test("is rejected if it is too large for consensus messages", async () => {
    const { client, submit } = testClientService();
    const signature = new Array(10_000).fill(new Uint8Array(64).fill(200));
    const long = fromBinary(MintTxSchema, mintTxCodec.encode({ ...mintTx(1), signature }));
    await expect(client.proposeMintTx(long)).rejects.toMatchObject({ code: Code.ResourceExhausted });
    expect(submit).not.toHaveBeenCalled();
  });

  test("fails with a gRPC error if it is malformed", async () => {
    const { client } = testClientService();
    await expect(client.proposeMintTx({})).rejects.toMatchObject({
      code: Code.Internal,
      rawMessage: expect.stringContaining("Invalid argument"),
    });
  });

  test("is not submitted if the node is not serving, the chain id is wrong or the caller is unauthenticated", async () => {
    const authenticator = { authenticate: () => ({ ok: false, failure: "Unauthenticated" }) as const };
    const busy = testClientService({ worker: { pendingValues: 3_000, acceptsTransactions: true } });
    const closed = testClientService(requestChecks({ chainId: "local", authenticator }));
    await expect(busy.client.proposeMintTx(request)).rejects.toEqual(
      refused(Code.Unavailable, "Temporarily over capacity"),
    );
    await expect(busy.client.proposeMintTx(request, { headers: { "chain-id": "main" } })).rejects.toEqual(
      refused(Code.FailedPrecondition, "chain-id mismatch: 'local'"),
    );
    await expect(closed.client.proposeMintTx(request)).rejects.toEqual(
      refused(Code.Unauthenticated, "Unauthenticated"),
    );
    expect([...busy.submit.mock.calls, ...closed.submit.mock.calls]).toEqual([]);
  });
});
