/** Upgrades two hosts to a copy of the packed release with other enclaves, with the commands of "Upgrade by hand". */
import { existsSync, mkdtempDisposableSync, readFileSync, realpathSync, renameSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { generateMnemonic } from "@mobilecoin-ts/account";
import { DEVNET_TEST_PHRASE, Devnet } from "@mobilecoin-ts/devnet";
import { readNetworkPlan } from "@mobilecoin-ts/devnet/access";
import {
  createIdempotencyKey,
  memoryStore,
  type Network,
  openWallet,
  parseNetwork,
} from "@mobilecoin-ts/sdk";
import { connectLedger } from "@mobilecoin-ts/sdk/files";
import { expect, test } from "vitest";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { type RunningCommand, startCommand } from "../../testkit/cli/running-command.ts";
import { buildPackages } from "../../testkit/package/installed-package.ts";
import { packWithOtherEnclaves } from "../../testkit/package/other-enclaves.ts";
import { hasPostgres, temporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";
import { listProcessTree, readCommandLine } from "../../testkit/runs/process-tree.ts";

const INSTALL = join(import.meta.dirname, "../../../deploy/install.sh");
const HOSTS = ["first", "second"] as const;
const MOB = 1_000_000_000_000n;
/** A retired key is finished after this many blocks. */
const RETIREMENT_BLOCKS = 102;

type HostName = (typeof HOSTS)[number];

const poll = <T>(read: () => T) => expect.poll(read, { timeout: 180_000, interval: 500 });
const countTrusted = ({ trust }: Network) =>
  [trust.fogIngest, trust.fogView, trust.fogLedger].map(({ length }) => length);

test.skipIf(!hasPostgres())(
  "hosts keep the previous ingest server until its key is finished, and no interruption hides a payment",
  { timeout: 1_800_000 },
  async () => {
    using directory = mkdtempDisposableSync(join(tmpdir(), "fog-upgrade-"));
    const cwd = directory.path;
    using postgres = temporaryPostgres(undefined, { settings: ["fsync = off"] });
    const dataDir = join(cwd, "devnet-data");
    await using _devnet = await Devnet.start(dataDir, { topology: "single", anyPorts: true, fog: false });
    await using processes = new AsyncDisposableStack();

    const { whole } = await buildPackages();
    const other = packWithOtherEnclaves(whole, cwd);
    const env = { ...process.env, npm_config_prefer_offline: "true" };
    const install = (...words: string[]) =>
      startCommand("sh", [INSTALL, ...words, cwd], { cwd, env }).succeeds();
    const installed = join(cwd, "bin/mobilecoin");
    const fog = (host: HostName, words: string, command = installed) =>
      processes.use(startCommand(command, ["fog", ...words.split(" "), "--dir", host], { cwd, env }));
    const readWallets = (host: HostName) =>
      parseNetwork(readFileSync(join(cwd, host, "wallets.json"), "utf8"));

    const running = new Map<HostName, RunningCommand>();
    const start = async (host: HostName) => {
      const command = fog(host, "run");
      running.set(host, command);
      await command.says(/^Fog is ready/m);
    };
    const findProcesses = (host: HostName, words: string) => {
      const pid = running.get(host)?.pid;
      return pid === undefined
        ? []
        : listProcessTree(pid).filter((id) => readCommandLine(id).includes(words));
    };
    const findPrevious = (host: HostName) => findProcesses(host, "fog-ingest-server");
    const stop = async (host: HostName, signal: NodeJS.Signals) => {
      const tree = findProcesses(host, "");
      running.get(host)?.kill(signal);
      await poll(() => tree.map(readCommandLine).filter(Boolean)).toEqual([]);
    };
    const waitForFailover = () =>
      poll(async () => (await fog("first", "status").ended).out).toMatch(/Failover would work +yes/);

    await install(whole);
    const previousCommand = realpathSync(installed);
    const [listen, ...ports] = await freePorts(6);
    const init = `init --network local --url insecure-fog://localhost:${listen}`;
    const addresses = () => `--admin 127.0.0.1:${ports.pop()} --peer-address 127.0.0.1:${ports.pop()}`;
    await fog("first", `${init} --database ${postgres.url} ${addresses()}`).succeeds();
    await start("first");
    const joining = `join --database ${postgres.url} --token-file first/token --listen 127.0.0.1:${ports.pop()}`;
    const secondAddresses = addresses();
    await fog("second", `${joining} ${secondAddresses}`).succeeds();
    await start("second");
    await waitForFailover();

    let network = readWallets("first");
    const account = generateMnemonic();
    let balance = 0n;
    /** Opens a sender, which reuses the first report that it fetches until that expires. */
    const openSender = async () => {
      const ledger = join(readNetworkPlan(dataDir).nodes[0]?.folder ?? "", "ledger");
      const connection = processes.use(connectLedger(ledger, network));
      const sender = processes.use(
        await openWallet({ network: connection, account: DEVNET_TEST_PHRASE, store: memoryStore() }),
      );
      await using recipient = await openWallet({ network, account, store: memoryStore() });
      const to = recipient.address;
      return async () => {
        await sender.pay({ to, amount: MOB }, { idempotencyKey: createIdempotencyKey() });
        balance += MOB;
      };
    };
    const checkBalance = () =>
      poll(async () => {
        await using wallet = await openWallet({ network, account, store: memoryStore() });
        return (await wallet.sync()).balance().total;
      }).toBe(balance);
    const pay = async () => {
      await (await openSender())();
      await checkBalance();
    };
    await pay();

    // Until the upgrade is prepared, the new release changes nothing.
    const [, nextCommand = ""] = /^Installed (.*)$/m.exec(await install("--no-switch", other)) ?? [];
    for (const words of ["run", init]) {
      const { status, out, err } = await fog("first", words, nextCommand).ended;
      expect({ status, out }).toEqual({ status: 1, out: "" });
      expect(err).toContain("run fog prepare-upgrade");
    }
    expect(readWallets("first")).toEqual(network);

    for (const host of HOSTS) {
      const output = await fog(host, "prepare-upgrade", nextCommand).succeeds();
      expect(output).not.toMatch(/restart|fog run/);
    }
    network = readWallets("first");
    expect(countTrusted(network)).toEqual([2, 2, 2]);
    await fog("first", "prepare-upgrade", nextCommand).succeeds();
    await stop("first", "SIGKILL");
    await start("first");
    await pay();
    expect(readWallets("first")).toEqual(network);

    await install(other);
    await stop("first", "SIGTERM");
    const previousRelease = join(previousCommand, "../..");
    renameSync(previousRelease, join(cwd, "moved"));
    expect((await fog("first", "run").ended).err).toContain("install the previous release");
    renameSync(join(cwd, "moved"), previousRelease);
    await start("first");
    await waitForFailover();
    expect((await fog("first", "rotate --if-outdated").ended).err).toContain("runs another ingest enclave");

    // Only the first host's previous ingest server can scan this payment.
    await stop("second", "SIGTERM");
    await pay();
    await start("second");
    await waitForFailover();
    expect((await fog("first", "status").ended).out).toContain("run mobilecoin fog rotate");

    const payWithOldKey = await openSender();
    await payWithOldKey();
    expect(await fog("first", "rotate --if-outdated").succeeds()).toContain("old key");
    expect(await fog("second", "rotate --if-outdated").succeeds()).toContain("no key was created");
    await payWithOldKey();
    await pay();

    await Promise.all(HOSTS.map((host) => stop(host, "SIGKILL")));
    await payWithOldKey();
    await Promise.all(HOSTS.map(start));
    await checkBalance();

    const killed = HOSTS.flatMap(findPrevious);
    expect(killed).toHaveLength(2);
    for (const pid of killed) process.kill(pid, "SIGKILL");
    await payWithOldKey();
    await checkBalance();
    await waitForFailover();
    expect(HOSTS.map(readWallets).map(countTrusted)).toEqual([
      [2, 2, 2],
      [2, 2, 2],
    ]);

    // A blank host replaces the second one. It cannot copy the old key, and that is not a problem that an operator could fix.
    await stop("second", "SIGKILL");
    renameSync(join(cwd, "second"), join(cwd, "lost"));
    await poll(() => fog("second", `${joining} ${secondAddresses}`).ended).toMatchObject({ status: 0 });
    await start("second");
    for (const host of HOSTS) {
      await poll(() => fog(host, "status").ended).toMatchObject({
        status: 0,
        out: expect.stringContaining("once that key is finished"),
      });
      expect(countTrusted(readWallets(host))).toEqual([2, 2, 2]);
    }
    await payWithOldKey();
    await checkBalance();

    const payWithNewKey = await openSender();
    for (let i = 0; i < RETIREMENT_BLOCKS; i++) await payWithNewKey();
    await poll(() => HOSTS.flatMap(findPrevious)).toEqual([]);
    for (const host of HOSTS) await poll(() => countTrusted(readWallets(host))).toEqual([1, 1, 1]);
    const { trust } = network;
    network = readWallets("first");
    expect(network.trust.fogIngest).toEqual(trust.fogIngest.slice(1));
    await pay();
    await waitForFailover();
    await using user = await openWallet({ network, account, store: memoryStore() });
    await (await user.pay({ to: user.address, amount: 3n * MOB })).confirmed();
    expect(existsSync(previousCommand)).toBe(true);
  },
);
