import { fromBinary } from "@bufbuild/protobuf";
import { AccountKey } from "@mobilecoin-ts/account";
import { Hc128Rng } from "@mobilecoin-ts/crypto";
import { startExplorerServer } from "@mobilecoin-ts/explorer-api";
import { blockCodec, sampleBlocks } from "@mobilecoin-ts/ledger";
import { MetricsRegistry, silentLogger, startServer } from "@mobilecoin-ts/service";
import { blockVersion } from "@mobilecoin-ts/transaction";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { BlockSchema } from "@mobilecoin-ts/wire/gen/blockchain_pb";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { expect, onTestFinished, test } from "vitest";
import { ChainGate } from "./chain-gate.ts";

const [origin] = sampleBlocks({
  blockVersion: blockVersion(0),
  blockCount: 1,
  recipients: [AccountKey.random().defaultSubaddress],
  tokenCount: 1,
  outputsPerRecipient: 1,
  amount: 1n,
  random: new Hc128Rng(new Uint8Array(32)),
});

test.each([
  ["its peer's chain", origin!.block.id, "fulfilled", 200],
  ["another chain", new Uint8Array(32), "rejected", 503],
])("the explorer's startup check and health with a ledger of %s", async (_, id, startup, health) => {
  const blocks = [fromBinary(BlockSchema, blockCodec.encode(origin!.block))];
  const listen = { host: "127.0.0.1", port: 0 };
  await using node = await startServer({
    listen,
    logger: silentLogger,
    routes: (router) => router.rpc(BlockchainAPI.method.getBlocks, () => ({ blocks })),
  });
  const peer = new ServiceUri("consensusClient", `insecure-mc://127.0.0.1:${node.port}/`);
  const gate = new ChainGate({ blockCount: () => 1n, block: () => ({ id }) }, [peer], {});
  onTestFinished(() => gate.close());
  await using server = await startExplorerServer({
    ...listen,
    handlers: [gate.handle],
    metrics: new MetricsRegistry(),
  });
  expect(await Promise.allSettled([gate.requireSameChain()])).toMatchObject([{ status: startup }]);
  expect((await fetch(`${server.url}health`)).status).toBe(health);
  expect((await fetch(`${server.url}metrics`)).status).toBe(200);
});
