import { fromBinary } from "@bufbuild/protobuf";
import { Code } from "@connectrpc/connect";
import { mintConfigTxCodec } from "@mobilecoin-ts/transaction/mint";
import { MintValidationResultCode } from "@mobilecoin-ts/wire/gen/consensus_client_pb";
import { MintConfigTxSchema } from "@mobilecoin-ts/wire/gen/external_pb";
import { describe, expect, test } from "vitest";
import { refused, STANDING, testClientService } from "../../testing/test-client-service.ts";
import { mintConfigTx, TOKEN } from "../../testing/test-mints.ts";

const request = fromBinary(MintConfigTxSchema, mintConfigTxCodec.encode(mintConfigTx(1)));

describe("a proposed mint configuration", () => {
  test("is submitted, and the response has no result", async () => {
    const { client, submit } = testClientService();
    const response = await client.proposeMintConfigTx(request);
    expect(response).toMatchObject(STANDING);
    expect(response.result).toBeUndefined();
    expect(submit.mock.calls).toEqual([[{ kind: "mintConfigTx", tx: mintConfigTx(1) }]]);
  });

  test("is rejected with the details of the error", async () => {
    const rejectionOfMintConfigTx = () => ({ code: "NoGovernors", detail: { tokenId: TOKEN } }) as const;
    const mintManager = { refusalOfMintConfigTx: rejectionOfMintConfigTx, refusalOfMintTx: () => undefined };
    const { client, submit } = testClientService({ mintManager });
    const result = { code: MintValidationResultCode.NoGovernors, tokenId: TOKEN };
    expect(await client.proposeMintConfigTx(request)).toMatchObject({ ...STANDING, result });
    expect(submit).not.toHaveBeenCalled();
  });

  test("is rejected if the node is not serving", async () => {
    const { client, submit } = testClientService({
      worker: { pendingValues: 0, acceptsTransactions: false },
    });
    await expect(client.proposeMintConfigTx(request)).rejects.toEqual(
      refused(Code.Unavailable, "Temporarily not serving requests"),
    );
    expect(submit).not.toHaveBeenCalled();
  });
});
