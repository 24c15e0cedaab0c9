import { globSync, mkdtempDisposableSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Devnet, devnetAccount, nodeArchiveFolder } from "@mobilecoin-ts/devnet";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { formatNetwork } from "@mobilecoin-ts/sdk";
import { PostgresServer } from "@mobilecoin-ts/service/postgres";
import { expect, test } from "vitest";
import { readSourceLock } from "../../../apps/cli/src/commands/enclave/lock-files.ts";
import { findNetwork } from "../../../apps/cli/src/commands/fog-operators/fog/find-network.ts";
import { freePorts, isFree } from "../../../packages/node/service/src/run/free-ports.ts";
import { readArchive } from "../../../packages/operations/src/fog-host/backup/archive.ts";
import { readSiteSettings } from "../../../packages/operations/src/fog-host/config/read-settings.ts";
import { hasPostgres, temporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";
import { runCommand } from "../record-release/clients.ts";
import { FOG_BACKUP_FILE, fogUserSchema, openFogUser, startFogHost } from "../record-release/fog-host.ts";
import { describeReleases, extractArchive, listArchive } from "./released.ts";

const ARCHIVE = "fog-host.tar";

function hasOtherIngestEnclave(released: string): boolean {
  const lock = readFileSync(join(released, "enclaves.lock.json"), "utf8");
  return !lock.includes(readSourceLock().bundles["fog-ingest"]!.sha256);
}

/** Starts the recorded chain and database, and points the host's configuration at them. */
async function restoreHost(released: string, resources: AsyncDisposableStack) {
  const { path } = resources.use(mkdtempDisposableSync(join(tmpdir(), "released-")));
  extractArchive(released, ARCHIVE, path);
  const { dataDir, plan } = resources.use(await Devnet.start(join(path, "chain"), { fog: false }));
  const { url } = resources.use(temporaryPostgres());
  await using session = await new PostgresServer(url).connect();
  await session.query(readFileSync(join(path, "fog.sql"), "utf8"));

  const host = join(path, "fog");
  const { files, listen } = await readSiteSettings(host);
  const [adminPort] = await freePorts(1);
  const settings = {
    database: url,
    archives: plan.nodes.map(nodeArchiveFolder),
    admin: `127.0.0.1:${adminPort}`,
  };
  let config = readFileSync(files.config, "utf8");
  for (const [key, value] of Object.entries(settings))
    config = config.replace(new RegExp(`^${key} = .*`, "m"), `${key} = ${JSON.stringify(value)}`);
  writeFileSync(files.config, config);
  // The node may have another port or a newer enclave.
  writeFileSync(files.network, formatNetwork((await findNetwork({ network: "local", dataDir })).network));
  // The public port is part of the user's address, so it cannot change.
  await expect.poll(() => isFree(listen.port)).toBe(true);

  // The recorded report certificate expires after a year.
  await runCommand(["fog", "renew", "--dir", host]);

  const user = fogUserSchema.parse(JSON.parse(readFileSync(join(path, "fog-expected.json"), "utf8")));
  return { host, files, url, user };
}

describeReleases(
  "Fog host directory",
  (released) => {
    test.skipIf(!hasPostgres())("its token lets a second host join", async () => {
      await using resources = new AsyncDisposableStack();
      const { host, files, url } = await restoreHost(released, resources);
      const second = `${host}2`;
      await runCommand(["fog", "join", "--dir", second, "--database", url, "--token-file", files.token]);
      const { files: copies } = await readSiteSettings(second);
      for (const name of ["rootCertificate", "reportKey"] as const)
        expect(readFileSync(copies[name], "utf8")).toBe(readFileSync(files[name], "utf8"));
    });

    if (hasOtherIngestEnclave(released)) {
      test.skipIf(!hasPostgres())("the host names each step that its new enclaves need", async () => {
        await using resources = new AsyncDisposableStack();
        const { host } = await restoreHost(released, resources);
        const start = async () => resources.use(await startFogHost(host));
        await expect(start()).rejects.toThrow("run fog prepare-upgrade");
        await runCommand(["fog", "prepare-upgrade", "--dir", host]);
        await expect(start()).rejects.toThrow("install the previous release");
      });
      return;
    }

    test.skipIf(!hasPostgres())(
      "the host keeps its ingress key, and its user finds old and new outputs",
      async () => {
        await using resources = new AsyncDisposableStack();
        const { host, url, user } = await restoreHost(released, resources);
        const database = resources.use(RecoveryDatabase.onServer({ url }));
        const [key] = await database.ingressKeyRecords();
        resources.use(await startFogHost(host));

        const wallet = await openFogUser(host, user.mnemonic, resources);
        expect((await wallet.sync()).balance().total).toBe(BigInt(user.balance));
        const block = await (
          await wallet.pay({ to: devnetAccount(1).defaultSubaddress, amount: 1n })
        ).confirmed();

        // A new wallet can find the change only through the host.
        const restored = await openFogUser(host, user.mnemonic, resources);
        const balance = BigInt(user.balance) - 1n - (await wallet.minimumFee());
        await expect.poll(async () => (await restored.sync()).balance().total).toBe(balance);
        expect(await database.ingressKeyRecords({ includeRetired: true })).toMatchObject([
          { ingressPublicKey: key!.ingressPublicKey, lastScannedBlock: block, retired: false, lost: false },
        ]);
      },
    );
  },
  ARCHIVE,
);

describeReleases(
  "Fog host backup",
  (released) => {
    test("restores every file of the host, except for its downloaded blocks and its root key", async () => {
      using scratch = mkdtempDisposableSync(join(tmpdir(), "released-"));
      extractArchive(released, ARCHIVE, scratch.path);
      const restored = join(scratch.path, "restored");
      await runCommand(["fog", "restore-host", join(scratch.path, FOG_BACKUP_FILE), "--dir", restored]);

      const readFiles = (cwd: string, exclude: string[] = []) =>
        globSync("**", { cwd, exclude })
          .filter((name) => statSync(join(cwd, name)).isFile())
          .sort()
          .map((name) => [name, readFileSync(join(cwd, name), "base64")]);
      const files = readFiles(join(scratch.path, "fog"), ["data", "certificates/root.key"]);
      expect(files.map(([name]) => name)).toContain("fog.toml");
      expect(readFiles(restored)).toEqual(files);
    });

    test("a new backup replaces it, and has the same files", async () => {
      using scratch = mkdtempDisposableSync(join(tmpdir(), "released-"));
      extractArchive(released, ARCHIVE, scratch.path);
      const backup = join(scratch.path, FOG_BACKUP_FILE);
      const listNames = () => [...readArchive(backup).entries.keys()];
      const before = listNames();
      await runCommand(["fog", "backup-host", backup, "--dir", join(scratch.path, "fog")]);
      expect(listNames()).toEqual(before);
    });
  },
  ARCHIVE,
  (released) => listArchive(released, ARCHIVE).includes(FOG_BACKUP_FILE),
);
