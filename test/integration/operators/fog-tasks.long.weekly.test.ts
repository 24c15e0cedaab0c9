import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { expect, test } from "vitest";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { HostRegistry } from "../../../packages/operations/src/fog-host/keys/host-registry.ts";
import { Operator, type Procedure, readProcedure, sliceProcedure } from "../../testkit/cli/procedure.ts";
import { installCommand } from "../../testkit/cli/terminal.ts";
import { hasPostgres, temporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";

test.skipIf(!hasPostgres())(
  "each task of a Fog host works in a new shell, and preserves every payment",
  { timeout: 1_200_000 },
  async () => {
    using directory = mkdtempDisposableSync(join(tmpdir(), "fog-tasks-"));
    using postgres = temporaryPostgres(undefined, { settings: ["fsync = off"] });
    using operator = new Operator(directory.path, { PATH: installCommand(directory.path) });
    const read = (file: string) => readFileSync(join(directory.path, file), "utf8");
    const [publicPort, adminPort, peerPort, secondPeerPort] = await freePorts(4);
    const PEER_ADDRESS = `127.0.0.1:${peerPort}`;
    const host = { MC_FOG_DIR: "fog" };

    /** Follows a procedure on free ports, and records the process id of the host that it starts. */
    function follow(task: string | Procedure, inputs: Record<string, string>, restoreFlags = "") {
      const procedure = typeof task === "string" ? readProcedure(task) : task;
      const steps = procedure.steps.map((step) => ({
        ...step,
        started: "Ctrl-C|run: mobilecoin fog restore",
      }));
      return operator.follow({ ...procedure, steps }, inputs, (commands) =>
        commands
          .replace(
            "localhost:8600",
            `localhost:${publicPort} --admin 127.0.0.1:${adminPort} --peer-address ${PEER_ADDRESS}`,
          )
          .replace(
            /mobilecoin fog run(?: --dir (\w+))?/,
            (command, name = inputs.MC_FOG_DIR ?? "fog") => `echo $BASHPID > ${name}.pid; exec ${command}`,
          )
          .replace("join --dir fog2", `$& --peer-address 127.0.0.1:${secondPeerPort}`)
          .replace("fog restore", `$& ${restoreFlags}`),
      );
    }
    async function createDatabase(name: string): Promise<string> {
      await operator.run(`createdb --maintenance-db '${postgres.url}' ${name}`);
      return postgres.url.replace("/postgres?", `/${name}?`);
    }
    const stop = (name: string) =>
      operator.run(`kill $(< ${name}.pid); tail --pid $(< ${name}.pid) -f /dev/null`);
    const lose = (name: string) =>
      follow("fog-drills.md#lose-a-fog-host", { PID: read(`${name}.pid`).trim(), PRACTICE_DIR: name });
    let balance = 12.5;
    const pay = () =>
      operator.run(`export MC_PASSWORD=practice
      mobilecoin send --network fog/wallets.json --from devnet-0 --to alice --amount 1 --yes --idempotency-key ${balance}
      until mobilecoin account balance alice --network fog/wallets.json | grep -F '${++balance} MOB'; do sleep 1; done`);

    let DATABASE_URL = await createDatabase("original");
    await follow("fog-quick-start.md#start-one-host", { DATABASE_URL });
    await follow("fog-quick-start.md#add-a-second-host", { DATABASE_URL });
    await follow("fog-quick-start.md#check-it", {});
    await operator.run("cp fog/token .; mv fog/certificates/root.key .");

    const chain = read("fog/certificates/report-chain.pem");
    await follow("fog-maintenance.md#check-a-host", host);
    await follow("fog-backup.md#back-up-a-host", { ...host, BACKUP: "host.tar" });
    await follow("fog-maintenance.md#renew-the-report-certificate", { ...host, ROOT_KEY: "root.key" });
    await expect.poll(() => read("fog2/certificates/report-chain.pem")).not.toBe(chain);

    /** Follows a procedure that replaces the first host, once the database no longer lists it as running. */
    async function replaceHost(anchor: string) {
      await using database = RecoveryDatabase.onServer({ url: DATABASE_URL });
      const registry = new HostRegistry(database, read("token").trim());
      await expect
        .poll(() => registry.read(), { interval: 500 })
        .toContainEqual(expect.objectContaining({ address: PEER_ADDRESS, isRunning: false }));
      return await follow(`fog-replace-host.md#${anchor}`, {
        ...host,
        DATABASE_URL,
        TOKEN_FILE: "token",
        PEER_ADDRESS,
      });
    }
    await lose("fog");
    expect((await replaceHost("replace-one-host")).output).toMatch(/Failover would work +yes/);
    await follow("fog-backup.md#create-a-dump", { DATABASE_URL, DUMP: "fog.dump" });
    await pay();

    // The first recovery has a dump that lacks a payment, and the second has no backup.
    for (const [lost, name] of [
      ["original", "restored"],
      ["restored", "empty"],
    ] as const) {
      const checkDatabase = () => follow("fog-recovery.md#check-the-database", { DATABASE_URL });
      await checkDatabase();
      await follow("fog-drills.md#lose-the-fog-database", {
        ADMIN_URL: postgres.url,
        PRACTICE_DATABASE: lost,
      });
      await expect(checkDatabase()).rejects.toThrow();

      const hosts = ["fog", "fog2"];
      await Promise.all(hosts.map(stop));
      const NEW_DATABASE_URL = await createDatabase(name);
      if (name === "restored")
        await follow("fog-restore-database.md#restore-without-an-archive", {
          NEW_DATABASE_URL,
          DUMP: "fog.dump",
        });
      for (const file of hosts.map((name) => `${name}/fog.toml`))
        writeFileSync(join(directory.path, file), read(file).replace(DATABASE_URL, NEW_DATABASE_URL));
      DATABASE_URL = NEW_DATABASE_URL;
      await Promise.all([
        follow("fog-recovery.md#resume-fog", host),
        follow("fog-maintenance.md#restart-a-host", { MC_FOG_DIR: "fog2" }),
      ]);
      await pay();
    }

    expect((await follow("fog-maintenance.md#rotate-the-ingress-key", host)).output).toContain("rotation");
    await lose("fog2");
    await lose("fog");
    await replaceHost("recover-from-the-loss-of-every-host");
    // The final check passes only after the second host has been replaced too.
    await follow(sliceProcedure(readProcedure("fog-recovery.md#resume-fog"), 0, -1), host, "--yes");
    await pay();
  },
);

test.skipIf(!hasPostgres())("a promoted standby accepts writes", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "fog-standby-"));
  using postgres = temporaryPostgres();
  using operator = new Operator(directory.path, { PATH: process.env.PATH });
  const { url } = postgres.startReplica({ slot: "db2" });
  postgres.stop();

  await operator.follow(readProcedure("fog-restore-database.md#promote-a-standby"), { STANDBY_URL: url });
  expect(await operator.run(`psql '${url}' --command 'CREATE TABLE written ()'`)).toBe("CREATE TABLE");
});
