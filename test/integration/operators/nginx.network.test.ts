import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { getCACertificates, setDefaultCACertificates } from "node:tls";
import { createClient } from "@connectrpc/connect";
import { AccountKey } from "@mobilecoin-ts/account";
import { AttestedClient, type EvidenceVerifier, evidenceVerifier } from "@mobilecoin-ts/attestation";
import { connectFog, type FogEndpoint } from "@mobilecoin-ts/fog/client";
import { StrictPhone } from "@mobilecoin-ts/fog/testing";
import { makeOriginBlock } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { sleep } from "@mobilecoin-ts/runtime";
import { httpTransport } from "@mobilecoin-ts/sdk";
import { grpcTransport } from "@mobilecoin-ts/service";
import { blockVersion, createTxOut, fakeFogHint } from "@mobilecoin-ts/transaction";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { LedgerAPI } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { FogTrust } from "../../../packages/devnet/src/fog/fog-access.ts";
import { connectPhone, PHONE_PROTOCOLS } from "../../../packages/devnet/src/testing/connect-phone.ts";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { mobilecoinHere } from "../../testkit/cli/mobilecoin.ts";
import { type FogServers, startFogServers } from "../../testkit/network/fog-servers.ts";
import { createPrivateCa, hasOpenSsl } from "./certificate-steps.ts";

const documented = readFileSync(new URL("../../../deploy/fog/nginx.conf", import.meta.url), "utf8");
const hasNginx = spawnSync("nginx", ["-v"]).status === 0;
const responderId = "fog.example.com:443";

describe.skipIf(!hasNginx || !hasOpenSsl())("the manual's nginx configuration", () => {
  const resources = new AsyncDisposableStack();
  const replicas: FogServers[] = [];
  let trust: FogTrust;
  let directory: string;
  let verify: EvidenceVerifier;

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), "nginx-"));
    resources.defer(() => rmSync(directory, { recursive: true }));
    createPrivateCa(directory);
    resources.adopt(getCACertificates(), setDefaultCACertificates);
    setDefaultCACertificates([readFileSync(join(directory, "ca.pem"), "utf8")]);

    const ledger = LedgerStore.open(join(directory, "ledger"), { create: true });
    resources.defer(() => ledger.close());
    const { txOut } = createTxOut({
      blockVersion: blockVersion(0),
      amount: { value: 1n, tokenId: 0n },
      recipient: AccountKey.random().defaultSubaddress,
      eFogHint: fakeFogHint(),
    });
    ledger.appendBlock({ ...makeOriginBlock([txOut]), signature: undefined, metadata: undefined });
    const database = resources.use(await RecoveryDatabase.embedded());
    for (let i = 0; i < 2; i++) {
      const replica = await startFogServers(resources, database, ledger, {
        responderId,
        pollIntervalMs: 250,
      });
      await replica.waitUntilReady();
      replicas.push(replica);
    }
    trust = replicas[0]!.trust;
    verify = evidenceVerifier({ identities: trust.ledger, root: trust.root, time: () => new Date() });
  });
  afterAll(() => resources.disposeAsync());

  /** Starts nginx with the documented configuration and this test's addresses, and returns its URI. */
  async function startNginx(defaults = "", locations = ""): Promise<ServiceUri> {
    const [port] = await freePorts(1);
    const prefix = mkdtempSync(join(directory, "nginx-"));
    const configuration = documented
      .replace("10.0.0.11:3228", replicas[0]!.uris.ledger.address)
      .replace("10.0.0.12:3228", replicas[1]!.uris.ledger.address)
      .replace("10.0.0.21:3225", replicas[0]!.uris.view.address)
      .replace("10.0.0.22:3225", replicas[1]!.uris.view.address)
      .replace("listen 443", `${locations} listen 127.0.0.1:${port}`)
      .replaceAll("/etc/mobilecoin", directory);
    const paths = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(
      (name) => `${name}_temp_path ${name};`,
    );
    writeFileSync(
      join(prefix, "nginx.conf"),
      `daemon off; master_process off; pid nginx.pid; error_log stderr crit; events {}
       http { access_log off; ${paths.join(" ")} ${defaults}\n${configuration} }`,
    );
    const nginx = spawn("nginx", ["-p", prefix, "-c", "nginx.conf"], {
      stdio: ["ignore", "ignore", "inherit"],
    });
    const exited = once(nginx, "exit");
    resources.defer(async () => {
      nginx.kill();
      await exited;
    });
    const uri = new ServiceUri("fogLedger", `fog-ledger://localhost:${port}/?responder-id=${responderId}`);
    using transport = grpcTransport(uri);
    await expect.poll(() => createClient(Health, transport).check({})).toBeDefined();
    return uri;
  }

  /** Returns a wallet's client, which counts its handshakes. */
  function openWallet(transport: FogEndpoint["transport"] & Disposable) {
    const counted: EvidenceVerifier = (...evidence) => {
      wallet.handshakes++;
      return verify(...evidence);
    };
    const endpoint = { transport: resources.use(transport), responderId, verify: counted };
    const { fogLedger } = connectFog(endpoint, endpoint);
    const wallet = { handshakes: 0, query: async () => (await fogLedger.checkKeyImages([])).blockCount };
    return wallet;
  }

  /** Returns a value for each replica that changes when it serves a key image query. */
  const queryCounts = () =>
    Promise.all(
      replicas.map(async ({ ledgerMetrics: metrics }) =>
        String((await metrics.text()).match(/^.*check_?key_?images.*$/gim)),
      ),
    );

  /** Opens sessions, and checks that each keeps its replica, until every replica has one. */
  async function openWalletsOnAllReplicas(connect: () => FogEndpoint["transport"] & Disposable) {
    const wallets = [];
    const before = await queryCounts();
    while ((await queryCounts()).some((count, i) => count === before[i])) {
      expect(wallets.length).toBeLessThan(40);
      const wallet = openWallet(connect());
      for (let i = 0; i < 10; i++) expect(await wallet.query()).toBe(1n);
      expect(wallet.handshakes).toBe(1);
      wallets.push(wallet);
    }
    return wallets;
  }

  test.each(["FogBlockAPI/GetBlocks", "FogUntrustedTxOutApi/GetTxOuts"])(
    "doctor reports a proxy that does not route %s",
    async (method) => {
      const { href } = await startNginx("", `location = /fog_ledger.${method} { return 404; }`);
      const { status, out } = await mobilecoinHere(["doctor", href, "--timeout", "60"]);
      expect(out).toContain("the server does not provide this service");
      expect(status).toBe(3);
    },
  );

  test("keeps a stream open for longer than the default timeouts", async () => {
    using transport = grpcTransport(await startNginx("grpc_read_timeout 1s; client_body_timeout 1s;"));
    const sessions = [0, 1].map(() => new AttestedClient({ responderId, verify }));
    async function* handshakes() {
      for (const session of sessions) {
        yield { requestData: { case: "auth", value: { data: session.authRequest() } } } as const;
        await sleep(1_500);
      }
    }
    const responses = await Array.fromAsync(createClient(LedgerAPI, transport).request(handshakes()));
    expect(responses.map(({ responseData }) => responseData.case)).toEqual(["auth", "auth"]);
  });

  test.for(PHONE_PROTOCOLS)(
    "serves Fog view and Fog ledger to phones at one URL over %s",
    async (protocol) => {
      const { href } = await startNginx();
      await using fog = connectPhone(href.replace("fog-ledger:", "fog:"), protocol, trust);
      const phone = new StrictPhone(AccountKey.random());
      for (let i = 0; i < 10; i++) expect(await phone.sync(fog)).toMatchObject({ balance: 0n });
      expect(await fog.fogLedger.blocks([{ startBlock: 0n, endBlock: 1n }])).toHaveLength(1);
    },
  );

  test.each(["fog_view.FogViewAPI", "fog_ledger.FogKeyImageAPI"])(
    "routes %s if an iOS app's URL has a trailing slash",
    async (service) => {
      const { address } = await startNginx();
      const data = Buffer.from(new AttestedClient({ responderId, verify }).authRequest()).toString("base64");
      const response = await fetch(`https://${address}///gw/${service}/Auth`, {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: JSON.stringify({ data }),
      });
      expect(response.status).toBe(200);
    },
  );

  test("spreads gRPC and HTTP sessions over the replicas, and moves them when one stops", async () => {
    const uri = await startNginx();
    const wallets = [
      ...(await openWalletsOnAllReplicas(() => grpcTransport(uri))),
      ...(await openWalletsOnAllReplicas(() => httpTransport(uri))),
    ];
    expect((await mobilecoinHere(["doctor", uri.href, "--timeout", "60"])).out).toMatch(
      /^No problem found\./,
    );
    expect((await mobilecoinHere(["doctor", `${uri}`, "--timeout", "60"])).out).toContain(
      "responder id is not localhost",
    );

    await replicas[0]!.stopLedger();
    for (const wallet of wallets) expect(await wallet.query()).toBe(1n);
  });
});
