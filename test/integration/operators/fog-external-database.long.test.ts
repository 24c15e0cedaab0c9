/** Runs the playbook's check of `fog_database_url` against real PostgreSQL servers. */
import { execFileSync } from "node:child_process";
import { describe, expect, test } from "vitest";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { selfSigned } from "../../../packages/node/service/src/testing/self-signed.ts";
import { hasPostgres, temporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";
import { hasAnsible, PlaybookTasks } from "./playbook-tasks.ts";

const PASSWORD = "secret@word";
const GUARANTEED = { fog_provider_guarantees_commits: true };

async function startDatabase(method = "scram-sha-256") {
  using resources = new DisposableStack();
  const tasks = resources.use(new PlaybookTasks());
  const [port = 0, otherPort = 0] = await freePorts(2);
  const { cert, key } = selfSigned("localhost");
  const postgres = resources.use(
    temporaryPostgres(undefined, {
      port,
      settings: ["ssl = on", `password_encryption = '${method === "md5" ? method : "scram-sha-256"}'`],
      files: {
        "server.crt": cert,
        "server.key": key,
        "pg_hba.conf": `local all all trust\nlocal replication all trust\nhostssl all all samehost ${method}\n`,
      },
    }),
  );
  const run = (...statements: string[]) =>
    execFileSync("psql", [postgres.url, "-XAtq", "-v", "ON_ERROR_STOP=1"], {
      input: ["SET synchronous_commit = local", ...statements, ""].join(";\n"),
      encoding: "utf8",
    }).trim();
  run(`CREATE ROLE fog LOGIN PASSWORD '${PASSWORD}'`, "CREATE DATABASE fog OWNER fog");
  const url = `postgres://fog:${encodeURIComponent(PASSWORD)}@localhost:${port}/fog?sslmode=verify-full`;
  const ca = tasks.write("ca.pem", cert);
  const running = resources.move();
  return {
    tasks,
    postgres,
    port,
    otherPort,
    url,
    run,
    async configure(name: string, value: string) {
      run(`ALTER SYSTEM SET ${name} = '${value}'`, "SELECT pg_reload_conf()");
      await expect.poll(() => run(`SHOW ${name}`)).toBe(value);
    },
    /** Returns the message of a rejection, or else the output. */
    async check(vars: object = {}) {
      const { ok, output } = await tasks.run(["check-database.yaml"], {
        vars: { fog_database_url: url, fog_database_ca: ca, ...vars },
        flags: ["--check", "-vvv"],
      });
      expect(output).not.toContain("secret");
      return ok ? `Accepted: ${output}` : /"msg": "(.*?) Nothing was changed\."/.exec(output)?.[1];
    },
    [Symbol.dispose]: () => running.dispose(),
  };
}

describe.runIf(hasAnsible && hasPostgres() && process.platform === "linux")("an external database", () => {
  test("needs a connected synchronous standby, unless its provider guarantees its commits", async () => {
    using database = await startDatabase();
    const { check, configure, postgres, run } = database;
    postgres.startReplica({ slot: "db2" });
    await expect.poll(() => run("SELECT count(*) FROM pg_stat_replication")).toBe("1");
    expect(await check()).toContain("synchronous_standby_names is empty");
    expect(await check(GUARANTEED)).toMatch(/^Accepted: .*"is_empty": true/);
    for (const [names, result] of [
      ["*", "cannot be promoted"],
      ["db3", "Expected 1 of the synchronous standbys (db3)"],
      ["ANY 2 (db2, db3)", "got 1"],
      ['FIRST 1 (db3, "DB2")', "Accepted"],
    ] as const) {
      await configure("synchronous_standby_names", names);
      expect(await check()).toContain(result);
    }

    run("ALTER ROLE fog SET synchronous_commit = local");
    expect(await check()).toContain("got local");
    run("ALTER ROLE fog RESET ALL");
    const unflushed = `${database.url}&options=-csynchronous_commit%3Doff`;
    expect(await check({ ...GUARANTEED, fog_database_url: unflushed })).toContain("got off");
    await configure("fsync", "off");
    expect(await check()).toContain("fsync is off");
  });

  test("needs verified TLS on every server that is up, and one primary", async () => {
    using database = await startDatabase();
    const { url, port, otherPort, tasks, postgres } = database;
    const check = (changed: string) => database.check({ ...GUARANTEED, fog_database_url: changed });
    expect(await check(url.replace("verify-full", "require"))).toContain("must have sslmode=verify-full");
    expect(await check(url.replace("localhost", "127.0.0.1"))).toContain("IP address mismatch");
    const otherCa = tasks.write("other.pem", selfSigned("localhost").cert);
    expect(await database.check({ fog_database_ca: otherCa })).toContain("is not trusted");
    expect(await database.check({ fog_database_ca: undefined })).toContain("is not trusted");
    expect(await check(url.replace("word@", "@"))).toContain("password authentication failed");
    for (const character of "@:[]")
      expect(await check(url.replace("%40", character))).toContain("Percent-encode");
    expect(await check(`${url}&sslmode=verify-full`)).toContain("repeated or unsupported");
    expect(await check(`${url}&target_session_attrs=any`)).toContain("must use the primary");

    const both = url.replace(`:${port}`, `:${port},localhost:${otherPort}`);
    expect(await check(both)).toMatch(/^Accepted: .*Warning: localhost:\d+ is unavailable/);
    postgres.startStandby(otherPort);
    expect(await check(both)).toContain("does not accept TLS");
    database.run("ALTER ROLE fog SET default_transaction_read_only = on");
    expect(await check(url)).toContain("that accepts writes, got 0");
  });

  test.for(["md5", "password"])("reports its Fog after a login with %s", async (method) => {
    using database = await startDatabase(method);
    database.run(
      "\\connect fog fog - -\nCREATE TABLE ingress_keys AS SELECT 1",
      `CREATE TABLE fog_hosts (address, seen_at) AS
         VALUES ('10.0.0.1:8090/view', now() + interval '1 hour'), ('10.0.0.2:8090', now() - interval '1 minute')`,
    );
    const output = await database.check(GUARANTEED);
    expect(output).toContain('"has_keys": true');
    expect(output).toContain('"running_hosts": [ "10.0.0.1:8090" ]');
    expect(output).toContain('"10.0.0.2:8090"');
  });
});
