/** Upgrades one host to a copy of the packed release with other enclaves, and kills its processes along the way. */
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { formatNetwork, parseNetwork } from "@mobilecoin-ts/sdk/internal/network";
import { expect, test } from "vitest";
import { FogUser } from "../../../packages/fog/ingest/src/testing/fog-user.ts";
import { TestCluster } from "../../../packages/fog/ingest/src/testing/test-cluster.ts";
import { serveNode } from "../../../packages/node/ledger-sync/src/testing/node-server.ts";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { prepareSite } from "../../../packages/operations/src/fog-host/testing/site-fixture.ts";
import { type RunningCommand, startCommand } from "../../testkit/cli/running-command.ts";
import { serveLedgerArchive } from "../../testkit/ledger/serve-archive.ts";
import { buildPackages } from "../../testkit/package/installed-package.ts";
import { packWithOtherEnclaves } from "../../testkit/package/other-enclaves.ts";
import { hasPostgres, temporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";
import { listProcessTree, readCommandLine } from "../../testkit/runs/process-tree.ts";

const poll = <T>(read: () => T) => expect.poll(read, { timeout: 300_000, interval: 1_000 });

/** Unpacks a release where install.sh would put it, with this checkout's dependencies, and returns its command. */
function unpackRelease(tarball: string, prefix: string, name: string): string {
  const release = join(prefix, "lib/mobilecoin/releases", name);
  mkdirSync(release, { recursive: true });
  execFileSync("tar", ["-xzf", tarball, "--strip-components", "1"], { cwd: release });
  symlinkSync(join(import.meta.dirname, "../../../node_modules"), join(release, "node_modules"));
  return join(release, "bin/mobilecoin.mjs");
}

test.skipIf(!hasPostgres())(
  "a host runs the previous ingest server until its key is finished, and no crash hides a payment",
  { timeout: 1_800_000 },
  async () => {
    const { parent, options, files } = await prepareSite();
    const { whole } = await buildPackages();
    const previous = unpackRelease(whole, parent, "previous");
    const next = unpackRelease(packWithOtherEnclaves(whole, parent), parent, "next");
    using postgres = temporaryPostgres(undefined, { settings: ["fsync = off"] });
    const database = RecoveryDatabase.onServer({ url: postgres.url, writable: true });
    await database.migrate();
    await using cluster = await TestCluster.create(database);
    const { chain } = cluster;
    const listBlocks = () =>
      Array.from({ length: Number(chain.ledger.blockCount()) }, (_, i) => chain.ledger.blockData(BigInt(i)));
    chain.addEmpty(2);
    const blocks = listBlocks();
    const publishBlocks = () => blocks.push(...listBlocks().slice(blocks.length));
    await using node = await serveNode(blocks, { responderId: "node:8443", publicKey: new Uint8Array(32) });
    await using archive = await serveLedgerArchive(() => chain.ledger);
    const network = parseNetwork(readFileSync(options.network, "utf8"));
    const consensus = [`insecure-mc://127.0.0.1:${node.port}/`];
    writeFileSync(
      options.network,
      formatNetwork({ ...network, consensus, archives: [`http://${archive.address}/`] }),
    );

    await using processes = new AsyncDisposableStack();
    // Each command gets a session, as a service does.
    const fog = (command: string, ...words: string[]) =>
      processes.use(
        startCommand(process.execPath, [command, "fog", ...words, "--dir", options.dir], { detached: true }),
      );
    const listProcesses = ({ pid }: RunningCommand) => (pid === undefined ? [] : listProcessTree(pid));
    const findPrevious = (host: RunningCommand) =>
      listProcesses(host).filter((pid) => readCommandLine(pid).includes("fog-ingest-server"));
    const kill = async (host: RunningCommand) => {
      const tree = listProcesses(host);
      host.kill("SIGKILL");
      await poll(() => tree.map(readCommandLine).filter(Boolean)).toEqual([]);
    };
    const countTrusted = () => parseNetwork(readFileSync(files.wallets, "utf8")).trust.fogView.length;

    const user = new FogUser();
    const paid: bigint[] = [];
    const payEachKey = async () => {
      for (const { ingressPublicKey } of await database.ingressKeyRecords({ includeRetired: true })) {
        paid.push(BigInt(paid.length + 1));
        chain.add(user.output(BigInt(paid.length), ingressPublicKey, 2));
      }
      publishBlocks();
    };
    const findPayments = () => poll(() => cluster.valuesOf(user)).toEqual(paid);

    const [listen, admin, peer] = await freePorts(3);
    await fog(
      previous,
      ...["init", "--network", options.network, "--development-root", options.developmentRoot],
      ...["--url", `insecure-fog://localhost:${listen}`, "--database", postgres.url],
      ...["--admin", `127.0.0.1:${admin}`, "--peer-address", `127.0.0.1:${peer}`],
    ).succeeds();
    const original = fog(previous, "run");
    await poll(() => database.reports()).toHaveLength(1);
    expect((await fog(next, "run").ended).err).toContain("run fog prepare-upgrade");
    await fog(next, "prepare-upgrade").succeeds();
    await kill(original);

    await payEachKey();
    const switched = fog(next, "run");
    await findPayments();
    await poll(async () => (await fog(next, "rotate", "--if-outdated").ended).status).toBe(0);
    expect(await fog(next, "rotate", "--if-outdated").succeeds()).toContain("no key was created");
    await kill(switched);

    await payEachKey();
    const restarted = fog(next, "run");
    await findPayments();
    expect(paid).toHaveLength(3);
    expect(findPrevious(restarted)).toHaveLength(1);
    for (const pid of findPrevious(restarted)) process.kill(pid, "SIGKILL");
    await payEachKey();
    await findPayments();
    expect(countTrusted()).toBe(2);

    chain.addEmpty(102);
    publishBlocks();
    await poll(countTrusted).toBe(1);
    expect(findPrevious(restarted)).toEqual([]);
    expect(await database.missedBlockRanges()).toEqual([]);
    await kill(restarted);
  },
);
