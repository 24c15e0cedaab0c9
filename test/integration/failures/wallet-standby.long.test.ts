import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { startMobilecoin } from "../../testkit/cli/mobilecoin.ts";
import { AlertObserver, doctorFindings, hasPromtool } from "../../testkit/monitoring/observer.ts";
import { hasPostgres, temporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";

test("a standby with its own directory takes over, and both services survive a database outage", async ({
  skip,
}) => {
  skip(!hasPostgres() || !hasPromtool(), "PostgreSQL or promtool is not installed");
  using directory = mkdtempDisposableSync(join(tmpdir(), "wallet-standby-"));
  using postgres = temporaryPostgres();
  const ports = await freePorts(2);
  const [firstUrl = "", secondUrl = ""] = ports.map((port) => `http://127.0.0.1:${port}`);
  const start = (index: number) =>
    startMobilecoin(
      [
        ...[
          "wallet-service",
          "--offline",
          "--standby",
          "--no-mobilecoind",
          "--no-api-key",
          "--lease-seconds",
          "6",
        ],
        ...["--wallet-db", join(directory.path, `machine${index}`), "--listen-port", String(ports[index])],
      ],
      { ...process.env, MC_PASSWORD: "green cup", MC_WALLET_DATABASE_URL: postgres.url },
    );
  const call = (url: string, method: string, params = {}) =>
    fetch(`${url}/wallet/v2`, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }),
    }).then((response) => response.text(), String);
  const alerts = new AlertObserver(
    [firstUrl, secondUrl].map((url) => ({ job: "wallet-service", url: `${url}/metrics` })),
  );
  const standbyAlerts = async () =>
    (await alerts.firingAfter(5)).filter((name) => /Database|NoActive/.test(name));

  await using first = start(0);
  await first.says(/Wallet service for/);
  expect(await call(firstUrl, "create_account", { name: "hot wallet" })).toContain("hot wallet");
  await using second = start(1);
  await second.says(/waiting for the lease/);
  expect(await call(secondUrl, "get_accounts")).toContain('"state":"standby"');
  expect(await standbyAlerts()).toEqual([]);

  postgres.stop();
  await first.says(/lost the lease on the wallet database/);
  for (const url of [firstUrl, secondUrl]) {
    await expect.poll(() => call(url, "get_accounts")).toContain('"state":"database_unreachable"');
  }
  expect(await standbyAlerts()).toEqual(["NoActiveWalletService", "WalletDatabaseIsUnreachable"]);
  expect(await doctorFindings(firstUrl)).toContainEqual(expect.stringMatching(/^problem: .*database/));

  postgres.start();
  const servesAccount = async (url: string) => (await call(url, "get_accounts")).includes("hot wallet");
  await expect
    .poll(async () => (await servesAccount(firstUrl)) || (await servesAccount(secondUrl)))
    .toBe(true);
  expect(await standbyAlerts()).toEqual([]);

  const [active, standbyUrl] = (await servesAccount(firstUrl)) ? [first, secondUrl] : [second, firstUrl];
  active.kill("SIGKILL");
  await expect.poll(() => servesAccount(standbyUrl)).toBe(true);
});
