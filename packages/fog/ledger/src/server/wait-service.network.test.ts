import { Code, createClient } from "@connectrpc/connect";
import { ledgerBlocks, signatureTimestamps } from "@mobilecoin-ts/fog-blocks";
import { grpcTransport, MetricsRegistry, tokenAuthenticator, tokenCredentials } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { FogLedgerWaitAPI } from "@mobilecoin-ts/wire/gen/block_wait_pb";
import { expect, test } from "vitest";
import { TestLedger } from "../testing/test-ledger.ts";
import { testSite } from "../testing/test-site.ts";
import { startFogLedger } from "./start-fog-ledger.ts";
import { startLedgerRouter } from "./start-router.ts";
import { startKeyImageStore } from "./start-store.ts";

const secret = new Uint8Array(32).fill(3);
const PATIENT = { timeout: 60_000 };

test.each(["combined server", "router"])(
  "a %s holds a request until a block or its shutdown",
  async (mode) => {
    await using ledger = new TestLedger(4);
    using site = await testSite();
    const provider = ledgerBlocks({ ledger: ledger.store, timestamps: signatureTimestamps(ledger.store) });
    const storeUri = new ServiceUri("keyImageStore", "insecure-key-image-store://127.0.0.1:0/");
    await using store =
      mode === "router" ? await startKeyImageStore({ ...site, provider, listen: storeUri }) : undefined;
    const metrics = new MetricsRegistry();
    const listen = new ServiceUri("fogLedger", "insecure-fog-ledger://127.0.0.1:0/");
    const options = { ...site, provider, metrics, listen, authenticator: tokenAuthenticator({ secret }) };
    await using server = await (store
      ? startLedgerRouter({ ...options, shardUris: [`${store.uri}`] })
      : startFogLedger(options));
    const wait = async (blockCount: bigint, chainId = "test", key = secret) => {
      using transport = grpcTransport(server.uri, {
        chainId,
        credentials: tokenCredentials({ username: "ann", secret: key }),
      });
      return (await createClient(FogLedgerWaitAPI, transport).waitForBlock({ blockCount })).blockCount;
    };
    const expectHeld = (registry: MetricsRegistry) =>
      expect.poll(() => registry.text(), PATIENT).toContain("held_requests 1");

    await expect.poll(() => wait(3n), PATIENT).toBe(4n);
    await expect(wait(4n, "other")).rejects.toMatchObject({ code: Code.FailedPrecondition });
    await expect(wait(4n, "test", new Uint8Array(32))).rejects.toMatchObject({ code: Code.Unauthenticated });

    const next = wait(4n);
    await expectHeld(metrics);
    if (store) await expectHeld(site.metrics);
    ledger.grow(1);
    expect(await next).toBe(5n);
    expect(await metrics.text()).not.toContain("WaitForBlock");

    const last = wait(5n);
    await expectHeld(metrics);
    await Promise.all([expect(last).rejects.toThrow("shutting down"), server.close()]);
  },
);
