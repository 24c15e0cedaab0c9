import { randomBytes } from "node:crypto";
import { Code, ConnectError, type Transport } from "@connectrpc/connect";
import { evidenceVerifier, ownIdentity } from "@mobilecoin-ts/attestation";
import { connectFog, KeyImagePoller } from "@mobilecoin-ts/fog/client";
import { ledgerBlocks, signatureTimestamps } from "@mobilecoin-ts/fog-blocks";
import { grpcTransport } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { expect, test } from "vitest";
import { TestLedger } from "../testing/test-ledger.ts";
import { TEST_AUTHORITY, testSite } from "../testing/test-site.ts";
import { startFogLedger } from "./start-fog-ledger.ts";
import { startLedgerRouter } from "./start-router.ts";
import { startKeyImageStore } from "./start-store.ts";

test.each(["combined server", "router"])(
  "a wallet uses the limit that a %s states for its session",
  async (mode) => {
    await using ledger = new TestLedger(4);
    using site = await testSite();
    const provider = ledgerBlocks({ ledger: ledger.store, timestamps: signatureTimestamps(ledger.store) });
    const storeUri = new ServiceUri("keyImageStore", "insecure-key-image-store://127.0.0.1:0/");
    await using store =
      mode === "router" ? await startKeyImageStore({ ...site, provider, listen: storeUri }) : undefined;
    const options = {
      ...site,
      provider,
      listen: new ServiceUri("fogLedger", "insecure-fog-ledger://127.0.0.1:0/"),
    };
    await using server = await (store
      ? startLedgerRouter({ ...options, shardUris: [`${store.uri}`] })
      : startFogLedger(options));

    // This transport imitates a load balancer that can move the wallet to a replica without the header.
    using direct = grpcTransport(server.uri);
    let hasHeader = true;
    let isSessionLost = false;
    const transport: Transport = {
      async unary(...call) {
        if (isSessionLost) {
          isSessionLost = false;
          throw new ConnectError("unknown session", Code.PermissionDenied);
        }
        const response = await direct.unary(...call);
        expect(response.header.get("mc-max-key-images")).toBe("60000");
        return hasHeader ? response : { ...response, header: new Headers() };
      },
      stream: (...call) => direct.stream(...call),
    };
    const verify = evidenceVerifier({
      identities: [ownIdentity(server.measurement!.mrEnclave)],
      root: (await TEST_AUTHORITY).root,
      time: () => new Date(),
    });
    const endpoint = { transport, chainId: "test", responderId: server.responderId, verify };
    const { fogLedger } = connectFog(endpoint, endpoint);
    const probe = connectFog(endpoint, endpoint).fogLedger;
    await expect.poll(async () => (await probe.checkKeyImages([])).blockCount, { timeout: 60_000 }).toBe(4n);
    const listRequestSizes = async () => {
      const sizes: number[] = [];
      const keyImages = Array.from({ length: 270 }, () => new Uint8Array(randomBytes(32)));
      for await (const { spendings } of new KeyImagePoller(fogLedger).query(keyImages))
        sizes.push(spendings.size);
      return sizes;
    };

    expect(await listRequestSizes()).toEqual([512]);
    hasHeader = false;
    isSessionLost = true;
    expect(await listRequestSizes()).toEqual([256, 256]);
    hasHeader = true;
    isSessionLost = true;
    expect(await listRequestSizes()).toEqual([512]);
  },
);
