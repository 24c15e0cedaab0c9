import { requestChecks } from "@mobilecoin-ts/service";
import { expect, test } from "vitest";
import { testClientService } from "../../testing/test-client-service.ts";
import { mintConfigTx, TEST_RULES, TOKEN } from "../../testing/test-mints.ts";

test("returns the node's keys and ids to any caller, regardless of chain id", async () => {
  const authenticator = { authenticate: () => ({ ok: false, failure: "Unauthenticated" }) as const };
  const { client } = testClientService(requestChecks({ chainId: "local", authenticator }));
  expect(await client.getNodeConfig({}, { headers: { "chain-id": "main" } })).toMatchObject({
    mintingTrustRoot: { data: new Uint8Array(32).fill(1) },
    blockSigningKey: { data: new Uint8Array(32).fill(2) },
    scpMessageSigningKey: { data: new Uint8Array(32).fill(3) },
    peerResponderId: "a:1",
    clientResponderId: "a:2",
    blockVersion: 3,
    tokenConfigMap: { 0: { minimumFee: 400_000_000n } },
  });
});

test("returns each token's governors, minters and mint limits", async () => {
  const { prefix } = mintConfigTx(1);
  const configs = prefix.configs.map((mintConfig) => ({ mintConfig, totalMinted: 7n }));
  const activeMintConfigs = (tokenId: bigint) =>
    tokenId === TOKEN ? { configs, mintConfigTx: mintConfigTx(1) } : undefined;
  const { client } = testClientService({
    store: { blockCount: () => 1n, activeMintConfigs },
    config: {
      ...TEST_RULES,
      fees: new Map([...TEST_RULES.fees, [TOKEN, 1024n]]),
      governorsSignature: new Uint8Array(64).fill(4),
    },
  });
  const { tokenConfigMap, governorsSignature } = await client.getNodeConfig({});
  expect(governorsSignature?.data).toEqual(new Uint8Array(64).fill(4));
  expect(tokenConfigMap[`${TOKEN}`]).toMatchObject({
    minimumFee: 1024n,
    governors: { threshold: 1 },
    activeMintConfigs: { configs: [{ totalMinted: 7n, mintConfig: { mintLimit: 100n } }] },
  });
  expect(tokenConfigMap[0]?.governors).toBeUndefined();
});
