import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { devnetAccount, NetworkAccess } from "@mobilecoin-ts/devnet";
import { archiveBlockPath } from "@mobilecoin-ts/ledger";
import { numberedBlock } from "@mobilecoin-ts/ledger/testing";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { describe, expect, test } from "vitest";
import { startShell } from "../../testkit/cli/mobilecoin.ts";
import { validatorCommand } from "../../testkit/cli/validator-command.ts";
import { hasPromtool } from "../../testkit/monitoring/observer.ts";
import { prepareTransaction } from "../../testkit/network/prepare-transaction.ts";
import { alertsOf, diagnosisOf, planSingleNode } from "./validator.ts";

const MAIN = fileURLToPath(new URL("../../../apps/cli/src/main.ts", import.meta.url));
const DISK_BYTES = 8 * 1024 * 1024;

const canMount = spawnSync("unshare", ["-Urm", "mount", "-t", "tmpfs", "tmpfs", tmpdir()]).status === 0;

const quoted = (words: readonly string[]) => words.map((word) => `'${word}'`).join(" ");

/** Mounts a small file system in a new mount namespace, which exists until disposal. */
async function smallDisk(path: string, size = DISK_BYTES) {
  mkdirSync(path);
  const script = `mount -t tmpfs -o size=${size} tmpfs "$0" && echo mounted $$ && exec cat`;
  const holder = startShell(`exec unshare -Urm ${quoted(["sh", "-c", script, path])}`, {});
  const [, pid = ""] = await holder.says(/mounted (\d+)\n/);
  /** The path through which this process reaches the disk. */
  const outside = `/proc/${pid}/root${path}`;
  const filler = join(outside, "filler");
  return {
    path,
    outside,
    fill: () => expect(() => writeFileSync(filler, new Uint8Array(size + 1))).toThrow("ENOSPC"),
    free: () => rmSync(filler),
    /** Starts `mobilecoin` in the namespace. */
    start: (words: readonly string[]) =>
      startShell(
        `exec nsenter -t ${pid} -U -m --preserve-credentials ${quoted([process.execPath, MAIN, ...words])}`,
        {},
      ),
    [Symbol.asyncDispose]: () => holder[Symbol.asyncDispose](),
  };
}

describe.skipIf(!canMount || !hasPromtool())("on a full disk", () => {
  test("a node reports the path, exits if it cannot store a block, and continues after a restart", async () => {
    await using directory = await mkdtempDisposable(join(tmpdir(), "full-disk-"));
    await using disk = await smallDisk(join(directory.path, "disk"));
    const { plan, node } = await planSingleNode(join(directory.path, "network"));
    const ledgerPath = join(disk.path, "ledger");
    const command = validatorCommand(plan, node, ledgerPath);
    await using ledger = await NetworkAccess.open(plan);
    const alerts = alertsOf(node);
    const isFull = new RegExp(`"path":"${ledgerPath}".*the disk is full`);

    await using first = disk.start(command);
    await first.says(/consensus node started/);
    const tx = await prepareTransaction(
      { account: devnetAccount(1), network: ledger },
      { to: devnetAccount(2).defaultSubaddress, amount: 1n },
    );
    disk.fill();
    await first.says(isFull);
    expect(await alerts.firingAfter(10)).toContain("DiskNearlyFull");
    expect(await diagnosisOf(node)).toContain(ledgerPath);
    // The node may exit before it responds.
    await ledger.propose(tx).catch(() => undefined);
    expect(await first.ended).toMatchObject({
      status: 1,
      err: expect.stringMatching(/"level":60.*the disk that holds \S+ledger is full/),
    });

    disk.free();
    await using second = disk.start(command);
    await second.says(/consensus node started/);
    await expect.poll(() => ledger.propose(tx)).toMatchObject({ accepted: true });
    await second.says(/"blockIndex":1,.*block appended/);
    expect(await alerts.firingAfter(2)).toEqual([]);
  });

  test("distribution waits for space, and other commands fail with the path", async () => {
    await using directory = await mkdtempDisposable(join(tmpdir(), "full-disk-"));
    await using disk = await smallDisk(join(directory.path, "disk"));
    const { node } = await planSingleNode(join(directory.path, "network"));
    await using store = LedgerStore.open(join(node.folder, "ledger"));
    store.appendBlock(numberedBlock(store.latestBlock()));
    disk.fill();

    const copy = disk.start(["ledger", "import", join(disk.path, "copy"), join(node.folder, "archive")]);
    expect(await copy.ended).toMatchObject({
      status: 1,
      err: expect.stringMatching(/the disk that holds \S+copy\S* is full/),
    });

    const archive = join(disk.path, "archive");
    await using distribution = disk.start([
      "ledger-distribution",
      "--ledger-path",
      store.folder,
      "--dest",
      archive,
    ]);
    await distribution.says(/"code":"ENOSPC","path":"[^"]+archive[^"]+\.pb".*the disk is full/);
    await distribution.says(/publishing is paused/);
    disk.free();
    const published = join(disk.outside, "archive", archiveBlockPath(1n));
    await expect.poll(() => existsSync(published), { timeout: 60_000 }).toBe(true);
  });

  test("the wallet service is not ready, rejects a change, and continues once there is space", async () => {
    await using directory = await mkdtempDisposable(join(tmpdir(), "full-disk-"));
    await using disk = await smallDisk(join(directory.path, "disk"), 4 * DISK_BYTES);
    const { node } = await planSingleNode(join(directory.path, "network"));
    const passphrase = join(directory.path, "passphrase");
    writeFileSync(passphrase, "practice", { mode: 0o600 });
    await using service = disk.start([
      ...[
        "wallet-service",
        "--offline",
        "--ledger-db",
        join(node.folder, "ledger"),
        "--wallet-db",
        join(disk.path, "wallet"),
      ],
      ...["--passphrase-file", passphrase, "--listen-port", "0", "--no-mobilecoind", "--no-api-key"],
    ]);
    const [, url] = await service.says(/at (http:\S+)\/wallet\/v2/);
    const readReadiness = async () => (await fetch(`${url}/ready`)).json();
    const createAccount = async () => {
      const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method: "create_account", params: {} });
      return (
        await fetch(`${url}/wallet/v2`, {
          method: "POST",
          headers: { "content-type": "application/json" },
          body,
        })
      ).json();
    };
    await expect.poll(readReadiness).toMatchObject({ is_ready: true });

    disk.fill();
    await expect.poll(readReadiness).toMatchObject({ is_ready: false, state: "storeUnavailable" });
    expect(await (await fetch(`${url}/health`)).text()).toContain("is full");
    expect(await createAccount()).toMatchObject({ error: { data: { code: "StoreFull" } } });

    disk.free();
    await expect.poll(readReadiness).toMatchObject({ is_ready: true });
    expect(await createAccount()).toMatchObject({ result: { account: {} } });
  });
});
