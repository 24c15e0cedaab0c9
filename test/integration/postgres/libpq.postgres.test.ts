/** Compares connection strings with `psql`, against a primary with TLS and a standby without it. */
import { execFile, execFileSync } from "node:child_process";
import {
  chmodSync,
  copyFileSync,
  mkdirSync,
  mkdtempDisposableSync,
  readFileSync,
  writeFileSync,
} from "node:fs";
import { networkInterfaces, tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { PostgresError, PostgresServer } from "@mobilecoin-ts/service/postgres";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { startRelay } from "../../testkit/network/relay.ts";
import {
  hasPostgres,
  postgresProgram,
  temporaryPostgres,
} from "../../testkit/postgres/temporary-postgres.ts";

type Variables = Readonly<Record<string, string>>;
type Case = readonly [url: string, outcome: string, env?: Variables];

const TLS = "primary tls";
const PLAIN = "primary plain";
const STANDBY = "standby plain";
const FAILS = "fails";

/** Placeholders in braces stand for the ports and directories of the running servers. */
const PRIMARY_URL = "postgres://postgres@localhost:{primary}/postgres";
const STANDBY_URL = "postgres://postgres@localhost:{standby}/postgres";
const BY_ADDRESS = "postgres://postgres@127.0.0.1:{primary}/postgres";
const STANDBY_FIRST = "postgres://postgres@localhost:{standby},127.0.0.1:{primary}/postgres";
const PRIMARY_FIRST = "postgres://postgres@localhost:{primary},127.0.0.1:{standby}/postgres";
const as = (user: string) => `postgres://${user}@localhost:{primary}/postgres`;
const PASSWORD = "p@ss:w/rd+ '\\";
const SCRAM_URL = as(`scram:${encodeURIComponent(PASSWORD)}`);
const ROOT = "sslrootcert={files}/root.crt";
const OTHER_ROOT = "sslrootcert={files}/other.crt";
const CLIENT = "sslcert={files}/client.crt&sslkey={files}/client.key";

const CASES: readonly Case[] = [
  [PRIMARY_URL, TLS],
  [STANDBY_URL, STANDBY],
  [`${PRIMARY_URL}?sslmode=disable`, PLAIN],
  [`${PRIMARY_URL}?sslmode=allow`, PLAIN],
  [`${PRIMARY_URL}?sslmode=prefer`, TLS],
  [`${PRIMARY_URL}?sslmode=require`, TLS],
  [`${PRIMARY_URL}?ssl=true`, TLS],
  [`${STANDBY_URL}?sslmode=require`, FAILS],
  [`${STANDBY_URL}?ssl=true`, FAILS],
  [`${as("tls_only")}?sslmode=allow`, TLS],
  [`${as("tls_only")}?sslmode=disable`, FAILS],
  [`${as("plain_only")}?sslmode=prefer`, PLAIN],
  [`${as("plain_only")}?sslmode=require`, FAILS],
  [`${PRIMARY_URL}?sslmode=no-verify`, FAILS],
  [`${PRIMARY_URL}?sslmode=`, FAILS],
  [`${PRIMARY_URL}?ssl_min_protocol_version=TLSv1.3&sslmode=require`, FAILS],

  // Server certificates
  [`${PRIMARY_URL}?sslmode=require&${ROOT}`, TLS],
  [`${PRIMARY_URL}?sslmode=require&${OTHER_ROOT}`, FAILS],
  [`${PRIMARY_URL}?sslmode=require&sslrootcert={files}/missing`, TLS],
  [`${PRIMARY_URL}?sslmode=require&sslrootcert={files}/empty`, FAILS],
  [`${PRIMARY_URL}?sslmode=prefer&${OTHER_ROOT}`, PLAIN],
  [`${PRIMARY_URL}?sslmode=verify-ca`, FAILS],
  [`${PRIMARY_URL}?sslmode=verify-full`, FAILS],
  [`${BY_ADDRESS}?sslmode=verify-ca&${ROOT}`, TLS],
  [`${BY_ADDRESS}?sslmode=verify-ca&${OTHER_ROOT}`, FAILS],
  [`${PRIMARY_URL}?sslmode=verify-full&${ROOT}`, TLS],
  [`${BY_ADDRESS}?sslmode=verify-full&${ROOT}`, FAILS],
  [`${PRIMARY_URL}?sslmode=verify-full&${ROOT}&host=a.db.test&hostaddr=127.0.0.1`, TLS],
  [`${PRIMARY_URL}?sslmode=verify-full&${ROOT}&host=a.b.db.test&hostaddr=127.0.0.1`, FAILS],
  [`${PRIMARY_URL}?sslmode=verify-full&${ROOT}&host=server&hostaddr=127.0.0.1`, FAILS],
  [`${PRIMARY_URL}?sslmode=verify-full&${ROOT}&host=127.0.0.9&hostaddr=127.0.0.1`, TLS],
  [`${PRIMARY_URL}?sslmode=verify-full&sslrootcert=system`, FAILS],
  [`${PRIMARY_URL}?sslmode=verify-ca&${ROOT}&sslcrl={files}/none-revoked.crl`, TLS],
  [`${PRIMARY_URL}?sslmode=verify-ca&${ROOT}&sslcrl={files}/server-revoked.crl`, FAILS],
  [`${PRIMARY_URL}?sslmode=verify-full`, TLS, { HOME: "{files}/home" }],

  // Client certificates and passwords
  [as("client"), FAILS],
  [`${as("client")}?${CLIENT}`, TLS],
  [as("client"), TLS, { HOME: "{files}/home" }],
  [`${as("client")}?${CLIENT}&sslkey={files}/readable.key`, FAILS],
  [`${as("client")}?${CLIENT}&sslkey={files}/encrypted.key&sslpassword=secret`, TLS],
  [SCRAM_URL, TLS],
  [as("scram"), FAILS],
  [as("scram:wrong"), FAILS, { PGPASSWORD: PASSWORD }],
  [as("scram"), TLS, { PGPASSWORD: PASSWORD }],
  [as("scram"), TLS, { HOME: "{files}/home" }],
  [as("scram"), TLS, { PGPASSFILE: "{files}/home/.pgpass" }],
  [`${as("scram")}?passfile={files}/readable.pgpass`, FAILS],
  [`${SCRAM_URL}?channel_binding=require`, TLS],
  [`${SCRAM_URL}?channel_binding=disable`, TLS],
  [`${SCRAM_URL}?channel_binding=require&sslmode=disable`, FAILS],
  [`${PRIMARY_URL}?channel_binding=require`, FAILS],
  [as("cleartext:secret"), TLS],
  [`${as("cleartext:secret")}?channel_binding=require`, FAILS],
  [`${PRIMARY_URL}?gssencmode=require`, FAILS],

  // Hosts
  ["postgres://postgres@[::1]:{primary}/postgres", TLS],
  ["postgres://postgres@{encodedSockets}:{primary}/postgres?sslmode=verify-full", PLAIN],
  ["postgresql:///postgres?user=postgres&host={sockets}&port={standby}", STANDBY],
  ["postgres://postgres@%2Fnonexistent,localhost/postgres?port={primary}", TLS],
  ["postgres://postgres@127.0.0.1:{silent},localhost:{primary}/postgres?connect_timeout=2", TLS],
  ["postgres://postgres@localhost,localhost,localhost/postgres?port={primary},{standby}", FAILS],
  [STANDBY_FIRST, STANDBY],
  [`${STANDBY_FIRST}?target_session_attrs=read-write`, TLS],
  [`${STANDBY_FIRST}?target_session_attrs=primary`, TLS],
  [`${STANDBY_FIRST}?sslmode=require`, FAILS],
  [`${PRIMARY_FIRST}?target_session_attrs=read-only`, STANDBY],
  [`${PRIMARY_FIRST}?target_session_attrs=standby`, STANDBY],
  [`${PRIMARY_FIRST}?target_session_attrs=prefer-standby`, STANDBY],
  [`${PRIMARY_FIRST}?user=tls_only&sslmode=disable`, FAILS],
  [`${PRIMARY_URL}?target_session_attrs=prefer-standby`, TLS],
  [`${STANDBY_URL}?target_session_attrs=read-write`, FAILS],
  [`${PRIMARY_URL}?target_session_attrs=read-write&options=-cdefault_transaction_read_only%3Don`, FAILS],

  // Syntax and variables
  [`${PRIMARY_URL}?application_name=a+b%20c&`, `${TLS} a+b c`],
  [`${PRIMARY_URL}?options=-c%20search_path%3Dfog`, `${TLS} fog`],
  [`${PRIMARY_URL}?options=-c%20search_path=fog`, FAILS],
  [`${PRIMARY_URL}?application_name=%zz`, FAILS],
  [`${PRIMARY_URL}?statement_timeout=1`, FAILS],
  [`${PRIMARY_URL}?connect_timeout=soon`, FAILS],
  ["postgres://postgres@localhost:{primary}", TLS],
  ["postgres://postgres@localhost:{primary}/missing", FAILS],
  [
    String.raw` host=localhost port = {primary} user=postgres application_name='it\'s a\\b' `,
    `${TLS} it's a\\b`,
  ],
  ["host=localhost,localhost port={standby},{primary} user=postgres target_session_attrs=primary", TLS],
  ["host=localhost port={primary} user='postgres", FAILS],
  ["postgres://", STANDBY, { PGHOST: "localhost", PGPORT: "{standby}", PGUSER: "postgres" }],
  [PRIMARY_URL, PLAIN, { PGSSLMODE: "disable" }],
  [`${PRIMARY_URL}?sslmode=require`, TLS, { PGSSLMODE: "disable" }],
  [PRIMARY_URL, `${TLS} app fog`, { PGAPPNAME: "app", PGOPTIONS: "-c search_path=fog" }],
  [STANDBY_FIRST, TLS, { PGTARGETSESSIONATTRS: "read-write" }],
];

const DESCRIBE_SESSION = `SELECT concat_ws(' ', CASE WHEN pg_is_in_recovery() THEN 'standby' ELSE 'primary' END,
    CASE WHEN ssl THEN 'tls' ELSE 'plain' END, nullif(nullif(current_setting('application_name'), 'psql'), ''),
    nullif(current_setting('search_path'), '"$user", public')) AS outcome
  FROM pg_stat_ssl WHERE pid = pg_backend_pid()`;

const ACCESS_RULES = `
local all all trust
local replication all trust
hostssl all tls_only all trust
hostnossl all plain_only all trust
hostssl all client all cert
host all scram all scram-sha-256
host all cleartext all password
host all postgres all trust
`;

/** Creates certificates, revocation lists, password files and a home directory that has the default files. */
function createClientFiles(directory: string): void {
  const openssl = (words: string) =>
    execFileSync("openssl", words.split(" "), { cwd: directory, stdio: "pipe" });
  const write = (name: string, text: string) => writeFileSync(join(directory, name), text, { mode: 0o600 });
  const copy = (from: string, to: string, mode: number) => {
    copyFileSync(join(directory, from), join(directory, to));
    chmodSync(join(directory, to), mode);
  };
  const issue = (name: string, options = "") =>
    openssl(
      `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${name} -keyout ${name}.key -out ${name}.crt${options}`,
    );
  const leaf = " -CA root.crt -CAkey root.key -addext basicConstraints=CA:FALSE";
  issue("root");
  issue("other");
  issue("server", `${leaf} -addext subjectAltName=DNS:localhost,DNS:*.db.test,IP:127.0.0.9`);
  issue("client", leaf);
  openssl("pkey -in client.key -aes128 -passout pass:secret -out encrypted.key");
  copy("client.key", "readable.key", 0o644);
  write("empty", "");
  write("index", "");
  write(
    "ca.cnf",
    "[ca]\ndefault_ca = root\n[root]\ndatabase = index\ndefault_md = sha256\ndefault_crl_days = 1\n",
  );
  const ca = "ca -config ca.cnf -cert root.crt -keyfile root.key";
  openssl(`${ca} -gencrl -out none-revoked.crl`);
  openssl(`${ca} -revoke server.crt`);
  openssl(`${ca} -gencrl -out server-revoked.crl`);
  mkdirSync(join(directory, "home/.postgresql"), { recursive: true });
  copy("root.crt", "home/.postgresql/root.crt", 0o644);
  copy("client.crt", "home/.postgresql/postgresql.crt", 0o644);
  copy("client.key", "home/.postgresql/postgresql.key", 0o600);
  const entries = [
    "#*:*:*:*:wrong",
    "localhost:1:*:*:wrong",
    `localhost:*:postgres:scram:${PASSWORD.replace(/[:\\]/g, "\\$&")}`,
  ];
  write("home/.pgpass", `${entries.join("\r\n")}\n*:*:*:*:wrong\n`);
  copy("home/.pgpass", "readable.pgpass", 0o644);
}

async function withPsql(url: string, env: Variables): Promise<string> {
  const words = ["--no-psqlrc", "--no-password", "-At", "--command", DESCRIBE_SESSION, "--dbname", url];
  return promisify(execFile)(postgresProgram("psql"), words, {
    env: { ...env, PATH: process.env.PATH },
  }).then(
    ({ stdout }) => stdout.trim(),
    (error: unknown) => {
      if (error instanceof Error && "code" in error && error.code === 2) return FAILS;
      throw error;
    },
  );
}

async function withServer(url: string, env: Variables, writable = false): Promise<unknown> {
  try {
    await using session = await new PostgresServer(url, { env, writable }).connect();
    return (await session.query(DESCRIBE_SESSION))[0]?.outcome;
  } catch (error) {
    if (error instanceof PostgresError && !error.is("Statement")) return FAILS;
    throw error;
  }
}

describe.skipIf(!hasPostgres())("a connection string", () => {
  const resources = new DisposableStack();
  const hasIpv6 = Object.values(networkInterfaces()).some((list) =>
    list?.some(({ address }) => address === "::1"),
  );
  let values: Readonly<Record<string, string | number>> = {};
  const fill = (text: string) => text.replace(/\{(\w+)\}/g, (_, name: string) => String(values[name]));
  const variables = (env: Variables = {}) =>
    Object.fromEntries(
      Object.entries({ HOME: "{files}", ...env }).map(([name, value]) => [name, fill(value)]),
    );

  beforeAll(async () => {
    const files = resources.use(mkdtempDisposableSync(join(tmpdir(), "libpq-"))).path;
    createClientFiles(files);
    const read = (name: string) => [name, readFileSync(join(files, name), "utf8")] as const;
    const [primary = 0, standby = 0] = await freePorts(2);
    const postgres = resources.use(
      temporaryPostgres(undefined, {
        port: primary,
        settings: [
          "fsync = off",
          "ssl = on",
          "ssl_ca_file = 'root.crt'",
          "ssl_max_protocol_version = 'TLSv1.2'",
        ],
        files: {
          "pg_hba.conf": ACCESS_RULES,
          ...Object.fromEntries(["root.crt", "server.crt", "server.key"].map(read)),
        },
      }),
    );
    await using session = await new PostgresServer(postgres.url).connect();
    for (const user of [
      "tls_only",
      "plain_only",
      "client",
      "cleartext PASSWORD 'secret'",
      `scram PASSWORD $$${PASSWORD}$$`,
    ]) {
      await session.query(`CREATE USER ${user}`);
    }
    postgres.startStandby(standby);
    const relay = resources.use(await startRelay(primary));
    relay.silenceAll();
    const sockets = postgres.socketDirectory;
    values = {
      files,
      primary,
      standby,
      silent: relay.port,
      sockets,
      encodedSockets: encodeURIComponent(sockets),
    };
  });
  afterAll(() => resources.dispose());

  test.for(CASES)("case %#: %s", async ([template, outcome, env], { skip }) => {
    skip(template.includes("[::1]") && !hasIpv6, "IPv6 is not available");
    const url = fill(template);
    const [psql, ours] = await Promise.all([withPsql(url, variables(env)), withServer(url, variables(env))]);
    expect({ psql, ours }).toEqual({ psql: outcome, ours: outcome });
  });

  test("never selects a standby for a writer", async () => {
    expect(await withServer(fill(STANDBY_FIRST), variables(), true)).toBe(TLS);
    expect(await withServer(fill(STANDBY_URL), variables(), true)).toBe(FAILS);
  });

  test("fails with each host's reason, and without the password", async () => {
    const url = fill("postgres://scram:hunter2@%2Fnonexistent:1,127.0.0.1:{primary}/postgres");
    const error = await new PostgresServer(url, { env: variables() })
      .connect()
      .catch((error: unknown) => error);
    expect(error).toMatchObject({
      code: "Rejected",
      retryable: false,
      message: expect.stringMatching(
        /nonexistent:1: .*ENOENT.*127\.0\.0\.1:\d+: password authentication failed/,
      ),
    });
    expect(String(error)).not.toContain("hunter2");
  });
});
