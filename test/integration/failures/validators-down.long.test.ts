import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createClient } from "@connectrpc/connect";
import { clientResponderId, Devnet, devnetAccount } from "@mobilecoin-ts/devnet";
import { createIdempotencyKey, openWallet } from "@mobilecoin-ts/sdk";
import { grpcTransport } from "@mobilecoin-ts/service/client";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { Health, HealthCheckResponse_ServingStatus as Status } from "@mobilecoin-ts/wire/gen/health_pb";
import { expect, test } from "vitest";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { startMobilecoin } from "../../testkit/cli/mobilecoin.ts";
import { AlertObserver, doctorFindings, hasPromtool } from "../../testkit/monitoring/observer.ts";
import { describeDevnet, startWalletServiceProcess } from "./wallet-service-process.ts";

const PATIENTLY = { timeout: 120_000, interval: 500 };

/** Returns the number of blocks in a server's ledger, or NaN if the server is not listening. */
async function blockCountAt(url: string): Promise<number> {
  const metrics = await fetch(url).then(
    (response) => response.text(),
    () => "",
  );
  return Number(/^ledger_db_gauge\{op="num_blocks".* (\d+)$/m.exec(metrics)?.[1]);
}

test.skipIf(!hasPromtool())(
  "ledger copies follow with one of three validators down, report two down, and recover",
  async () => {
    await using directory = await mkdtempDisposable(join(tmpdir(), "validators-down-"));
    await using devnet = await Devnet.start(join(directory.path, "net"), {
      topology: "dense3",
      anyPorts: true,
    });
    await using service = await startWalletServiceProcess(directory.path, await describeDevnet(devnet));
    const [adminPort] = await freePorts(1);
    const admin = `insecure-mca://127.0.0.1:${adminPort}/`;
    await using sync = startMobilecoin([
      ...["ledger-sync", "--network", service.networkFile, "--ledger-db", join(directory.path, "copy")],
      ...["--poll-interval", "1", "--admin-listen-uri", admin],
    ]);
    using transport = grpcTransport(new ServiceUri("admin", admin));
    const targets = [
      { job: "wallet-service", url: `${service.url}/metrics` },
      { job: "ledger-sync", url: `http://127.0.0.1:${adminPort}/metrics` },
    ];
    const alerts = new AlertObserver(targets);
    const health = async () => [
      (await fetch(`${service.url}/health`)).status,
      (await createClient(Health, transport).check({})).status,
    ];
    await using payer = await openWallet({ account: devnetAccount(0), network: devnet.ledger });
    const expectToFollowTo = async (blockCount: number) => {
      await (
        await payer.pay(
          { to: devnetAccount(1).defaultSubaddress, amount: 1n },
          { idempotencyKey: createIdempotencyKey() },
        )
      ).confirmed();
      await expect
        .poll(() => Promise.all(targets.map(({ url }) => blockCountAt(url))), PATIENTLY)
        .toEqual([blockCount, blockCount]);
      await expect.poll(health, PATIENTLY).toEqual([200, Status.SERVING]);
    };

    await devnet.stopNode("node2");
    await expectToFollowTo(2);
    await Promise.all([service, sync].map(({ says }) => says(/failed to poll a node/)));
    const withOneDown = await alerts.firingAfter(20);
    expect(withOneDown).toContain("LedgerSyncPeerIsDown");
    expect(withOneDown).not.toContain("LedgerSyncIsStalled");

    await devnet.stopNode("node1");
    await expect.poll(health, PATIENTLY).toEqual([503, Status.NOT_SERVING]);
    expect((await fetch(`${service.url}/ready`)).status).toBe(503);
    const silent = `no response from ${devnet.plan.nodes.slice(1).map(clientResponderId).join(", ")}`;
    expect(await (await fetch(`${service.url}/health`)).json()).toEqual({
      cause: "noQuorum",
      reason: expect.stringContaining(silent),
    });
    await Promise.all([service, sync].map(({ says }) => says(new RegExp(silent))));
    expect(await alerts.firingAfter(5)).toContain("LedgerSyncIsStalled");
    const findings = await doctorFindings(service.url, admin, "--timeout", "60");
    const problems = findings.filter((line) => /^problem: .*too few peers respond/.test(line));
    expect(problems).toEqual([expect.stringContaining(silent), expect.stringContaining(silent)]);

    await devnet.startNode("node1");
    await devnet.startNode("node2");
    await expectToFollowTo(3);
    await expect
      .poll(async () => (await alerts.firingAfter(1)).join(), PATIENTLY)
      .not.toContain("LedgerSync");
  },
);
