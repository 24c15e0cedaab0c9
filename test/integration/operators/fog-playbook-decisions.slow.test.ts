/** Runs the playbook's checks with Ansible, on invented descriptions of the two machines. No machine is contacted. */

import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { FIRST_SAFE_NODE } from "../../../packages/operations/src/health/node-release.ts";
import { ANSIBLE_SETTINGS } from "./playbook-tasks.ts";

const PLAYBOOK = join(import.meta.dirname, "../../../deploy/fog/playbook");
const LOCK = readFileSync(
  join(import.meta.dirname, "../../../apps/cli/src/commands/enclave/enclaves.lock.json"),
  "utf8",
);
const run = promisify(execFile);
const hasAnsible = await run("ansible-playbook", ["--version"]).then(
  () => true,
  () => false,
);

const encode = (text: string) => Buffer.from(text).toString("base64");
const changeEnclave = (name: string) =>
  encode(LOCK.replace(new RegExp(`("${name}": \\{[^}]*?"sha256": ")`), "$1changed"));

const BLANK = {
  unfinished: "",
  has_host: false,
  has_host_files: false,
  has_database: false,
  has_backup: false,
  has_any_backup: false,
  has_archive: false,
  has_record: false,
  is_host_running: false,
  is_other_running: false,
  uses_external_database: false,
  database_checksum: "",
  requires_tokens: false,
  url: "",
  archives: encode('archives = ["https://archive.test/", "https://mirror.test/"]\n'),
  pccs_url: encode("https://pccs.test/"),
  installed_enclaves: "",
  backed_up_enclaves: "",
  prepared_enclaves: "",
  is_switching: false,
  node_version: "",
};
type Machine = Partial<typeof BLANK & { peer_address: string }>;

const STORAGE: Machine = {
  has_backup: true,
  has_any_backup: true,
  has_archive: true,
  has_record: true,
  url: encode("fog://fog.test"),
  backed_up_enclaves: encode(LOCK),
};
const HOST: Machine = { ...STORAGE, has_host: true, has_host_files: true, installed_enclaves: encode(LOCK) };
const FIRST: Machine = { ...HOST, has_database: true };
const OLD_NODE: Machine = { node_version: encode("26.9.0") };
const CREATE = { fog_create: "true" };
const REBUILD = { fog_rebuild: "true", fog_old_machines_are_off: "true" };
const CONTINUE = { fog_continue_on: "second", fog_old_machines_are_off: "true" };

/** Returns the chosen procedure and the database's machine, or Ansible's output if the playbook refuses. */
async function decide(first: Machine, second: Machine, variables: object): Promise<string> {
  using directory = mkdtempDisposableSync(join(tmpdir(), "fog-playbook-"));
  const describeHost = (machine: Machine, address: string) => ({
    fog_private_address: address,
    fog_machine: { ...BLANK, peer_address: encode(`${address}:8090`), ...machine },
  });
  const hosts = { first: describeHost(first, "127.0.0.11"), second: describeHost(second, "127.0.0.12") };
  const vars = {
    ansible_connection: "local",
    fog_domain: "fog.test",
    fog_archives: ["https://archive.test/", "https://mirror.test/"],
    fog_pccs_url: "https://pccs.test/",
    fog_backup_storage: "/mnt/fog-backup",
    fog_require_tokens: false,
    fog_package_lock: { stdout: LOCK },
    ...variables,
  };
  const tasks = [
    { import_tasks: join(PLAYBOOK, "choose-procedure.yaml") },
    {
      debug: {
        msg: "Decided: {{ fog_procedure }} on {{ fog_database_machine }}{{ (' to ' ~ fog_upgrade_stage) if fog_upgrade_stage != 'none' else '' }}",
      },
    },
  ];
  const play = {
    hosts: "fog_continue_on" in variables ? variables.fog_continue_on : "all",
    gather_facts: false,
    any_errors_fatal: true,
    vars_files: [join(PLAYBOOK, "vars.yaml")],
    tasks,
  };
  writeFileSync(join(directory.path, "inventory.json"), JSON.stringify({ all: { hosts, vars } }));
  writeFileSync(join(directory.path, "play.json"), JSON.stringify([play]));
  mkdirSync(join(directory.path, "home"));

  const env = {
    ...ANSIBLE_SETTINGS,
    PATH: process.env.PATH,
    HOME: join(directory.path, "home"),
    LC_ALL: "C.UTF-8",
  };
  return await new Promise((resolve) => {
    execFile(
      "ansible-playbook",
      ["-i", "inventory.json", "play.json"],
      { cwd: directory.path, env },
      (error, stdout) => resolve(error === null ? (/Decided: ([\w ]+)/.exec(stdout)?.[1] ?? stdout) : stdout),
    );
  });
}

const CREATING: Machine = { unfinished: "create", has_database: true, has_archive: true };

test.for<[string, Machine, Machine, object, string]>([
  ["creates a Fog on blank machines", {}, {}, CREATE, "create on first"],
  ["continues an interrupted creation", CREATING, { has_archive: true }, {}, "create on first"],
  [
    "rejoins a blank second machine",
    FIRST,
    { ...STORAGE, backed_up_enclaves: changeEnclave("fog-view") },
    {},
    "update on first",
  ],
  ["rebuilds the first machine", STORAGE, HOST, REBUILD, "rebuild on first"],
  ["continues an interrupted rebuild", { ...FIRST, unfinished: "rebuild" }, STORAGE, {}, "rebuild on first"],
  ["rebuilds the second machine", HOST, STORAGE, REBUILD, "rebuild on second"],
  ["rebuilds on the machine that has a backup", { has_archive: true }, STORAGE, REBUILD, "rebuild on second"],
  ["continues on the second machine", {}, HOST, CONTINUE, "failover on second"],
  [
    "continues on the first machine",
    HOST,
    {},
    { ...CONTINUE, fog_continue_on: "first" },
    "failover on first",
  ],
  [
    "accepts a safe Node.js",
    FIRST,
    { ...HOST, node_version: encode(FIRST_SAFE_NODE) },
    {},
    "update on first",
  ],
  ["rebuilds next to an old Node.js", STORAGE, { ...HOST, ...OLD_NODE }, REBUILD, "rebuild on first"],
  ["continues alone on an old Node.js", {}, { ...FIRST, ...OLD_NODE }, CONTINUE, "update on second"],
  ["continues alone without a restore", {}, FIRST, CONTINUE, "update on second"],
  [
    "finishes an interrupted failover",
    STORAGE,
    { ...FIRST, unfinished: "failover" },
    {},
    "failover on second",
  ],
  ["joins a blank first machine", { has_archive: true }, FIRST, {}, "update on second"],
  ["upgrades machines without a record", { ...FIRST, has_record: false }, HOST, {}, "update on first"],
  [
    "recreates the record after a confirmation",
    {},
    { ...FIRST, has_record: false },
    { fog_old_machines_are_off: "true" },
    "update on second",
  ],
])("%s", async ([, first, second, variables, procedure], { skip }) => {
  skip(!hasAnsible, "needs Ansible");
  expect(await decide(first, second, variables)).toBe(procedure);
});

test.for<[string, Machine, Machine, object, string]>([
  ["a creation without its variable", {}, {}, { fog_create: "false" }, "add -e fog_create=true"],
  ["a creation next to an archive", {}, { has_archive: true }, CREATE, "a Fog exists"],
  ["a creation next to a host's backup", { has_any_backup: true }, {}, CREATE, "a Fog exists"],
  ["a creation next to a second host", CREATING, { has_host_files: true }, CREATE, "a Fog exists"],
  ["a repeated creation", FIRST, HOST, CREATE, "a Fog exists"],
  ["a creation during a rebuild", { unfinished: "rebuild", ...STORAGE }, {}, CREATE, "other procedure"],
  ["an unconfirmed rebuild", STORAGE, STORAGE, { fog_rebuild: "true" }, "fog_old_machines_are_off"],
  ["a rebuild over a database", { ...STORAGE, has_database: true }, HOST, REBUILD, "never overwrites"],
  ["a rebuild over a host's files", { ...STORAGE, has_host_files: true }, HOST, REBUILD, "never overwrites"],
  ["a rebuild next to a database", STORAGE, FIRST, REBUILD, "The other machine has a database"],
  ["a rebuild without a host's backup", { has_archive: true }, HOST, REBUILD, "A rebuild needs"],
  ["two databases", FIRST, FIRST, {}, "The other machine has a database"],
  ["an unconfirmed failover", {}, HOST, { fog_continue_on: "second" }, "fog_old_machines_are_off"],
  ["a failover to a blank machine", HOST, STORAGE, CONTINUE, "a machine that has a Fog host"],
  ["a failover from a running database", {}, { ...HOST, is_other_running: true }, CONTINUE, "turn it off"],
  [
    "a failover without an archive",
    {},
    { ...HOST, has_archive: false },
    CONTINUE,
    "needs the database's archive",
  ],
  ["a new record next to a blank machine", { ...FIRST, has_record: false }, {}, {}, "cannot confirm"],
  [
    "a rebuild without an archive",
    { ...STORAGE, has_archive: false },
    {},
    REBUILD,
    "needs the database's archive",
  ],
  [
    "a rebuild with other enclaves",
    { ...STORAGE, backed_up_enclaves: changeEnclave("fog-ingest") },
    {},
    REBUILD,
    "other enclaves",
  ],
  ["a first machine without its database", HOST, HOST, {}, "lost its database"],
  ["a creation on an old Node.js", OLD_NODE, {}, CREATE, "Node.js 26.9.0 lets any client crash"],
  ["an update on an old Node.js", FIRST, { ...HOST, ...OLD_NODE }, {}, `at least ${FIRST_SAFE_NODE}`],
  ["fewer archives", FIRST, HOST, { fog_archives: ["https://archive.test/"] }, "never rewrites"],
  ["another PCCS", FIRST, HOST, { fog_pccs_url: "https://pccs.test/v4/" }, "never rewrites"],
  ["another domain", FIRST, HOST, { fog_domain: "other.test" }, "Set fog_domain back"],
  [
    "another private address",
    FIRST,
    { ...HOST, peer_address: encode("127.0.0.13:8090") },
    {},
    "fog_private_address back",
  ],
  [
    "tokens that the hosts do not require",
    FIRST,
    HOST,
    { fog_require_tokens: true },
    "differs from the host's",
  ],
])("refuses %s", async ([, first, second, variables, problem], { skip }) => {
  skip(!hasAnsible, "needs Ansible");
  expect(await decide(first, second, variables)).toContain(problem);
});

const DATABASE_URL =
  "postgres://fog:a@db/fog?sslmode=verify-full&target_session_attrs=read-write&sslrootcert=system";
const useDatabase = (contents: object, variables: object = {}) => ({
  fog_database_url: DATABASE_URL,
  fog_database: { is_empty: false, has_keys: true, running_hosts: [], ...contents },
  ...variables,
});
const EMPTY = { is_empty: true, has_keys: false };
const MOVE = { fog_move_database: "true" };
const EXTERNAL_BACKUP: Machine = {
  ...STORAGE,
  has_archive: false,
  has_record: false,
  uses_external_database: true,
};
const EXTERNAL: Machine = {
  ...HOST,
  ...EXTERNAL_BACKUP,
  is_host_running: true,
  database_checksum: createHash("sha256").update(DATABASE_URL).digest("hex"),
};
const OTHER_URL: Machine = { ...EXTERNAL, database_checksum: "other" };
const STOPPED: Machine = { ...OTHER_URL, is_host_running: false };
const LIVE = { running_hosts: ["127.0.0.11:8090"] };

test.for<[string, Machine, Machine, object, string]>([
  ["creates a Fog", {}, {}, useDatabase(EMPTY, CREATE), "create on first"],
  ["continues a creation", { unfinished: "create" }, {}, useDatabase({}), "create on first"],
  ["joins a blank first machine", EXTERNAL_BACKUP, EXTERNAL, useDatabase({}), "update on second"],
  ["runs on one machine", {}, EXTERNAL, useDatabase({}, { fog_continue_on: "second" }), "update on second"],
  [
    "rebuilds without an archive",
    EXTERNAL_BACKUP,
    {},
    useDatabase({}, { fog_rebuild: "true" }),
    "rebuild on first",
  ],
  ["changes the URL of the same database", OTHER_URL, OTHER_URL, useDatabase(LIVE), "update on first"],
  ["changes the URL of stopped hosts", STOPPED, STOPPED, useDatabase({}), "update on first"],
  ["moves the database", HOST, FIRST, useDatabase(EMPTY, MOVE), "move on second"],
  ["continues a move", { ...EXTERNAL, unfinished: "move" }, OTHER_URL, useDatabase({}), "move on first"],
  [
    "adopts an operator's move",
    { ...OTHER_URL, has_database: true },
    OTHER_URL,
    useDatabase(LIVE, MOVE),
    "move on first",
  ],
  ["refuses to create a Fog next to tables", {}, {}, useDatabase({}, CREATE), "needs an empty one"],
  ["refuses to move onto tables", FIRST, EXTERNAL, useDatabase({}, MOVE), "needs an empty one"],
  [
    "refuses to leave the built-in database behind",
    FIRST,
    HOST,
    useDatabase({}),
    "has the built-in database",
  ],
  ["refuses a second move", EXTERNAL, EXTERNAL, useDatabase({}, MOVE), "remove fog_move_database"],
  ["refuses a database without a Fog", EXTERNAL, EXTERNAL, useDatabase(EMPTY), "has no Fog"],
  ["refuses a copy while a host runs", STOPPED, OTHER_URL, useDatabase({}), "do not write to that database"],
  [
    "refuses an inventory without it",
    { ...EXTERNAL, has_database: true },
    EXTERNAL,
    {},
    "Set fog_database_url",
  ],
  [
    "refuses to restore the outdated archive",
    { ...EXTERNAL_BACKUP, has_archive: true },
    {},
    REBUILD,
    "Set fog_database_url",
  ],
])("with an external database, %s", async ([, first, second, variables, result], { skip }) => {
  skip(!hasAnsible, "needs Ansible");
  expect(await decide(first, second, variables)).toContain(result);
});

const OUTDATED: Machine = { installed_enclaves: changeEnclave("fog-ledger") };
const PREPARED: Machine = { ...OUTDATED, prepared_enclaves: encode(LOCK) };
const SWITCHED: Machine = { prepared_enclaves: encode(LOCK), is_switching: true };
const OTHER_NODE: Machine = {
  installed_enclaves: encode(LOCK.replaceAll(/"securityVersion": \d+/g, '"securityVersion": 1')),
};
const SWITCH = { fog_switch_enclaves: "true" };

test.for<[string, Machine, Machine, object, string]>([
  ["is prepared by an ordinary run", {}, OUTDATED, {}, "update on first to prepare"],
  ["is needed on SGX if only the security version differs", OTHER_NODE, OTHER_NODE, {}, "to prepare"],
  ["does not switch without the confirmation", PREPARED, PREPARED, {}, "to prepare"],
  ["switches once both machines are prepared", PREPARED, PREPARED, SWITCH, "update on first to switch"],
  [
    "does not switch while a machine is unprepared",
    PREPARED,
    OUTDATED,
    SWITCH,
    "without fog_switch_enclaves first",
  ],
  [
    "does not switch to another package than the prepared one",
    PREPARED,
    { ...OUTDATED, prepared_enclaves: changeEnclave("fog-view") },
    SWITCH,
    "without fog_switch_enclaves first",
  ],
  ["continues an interrupted switch", SWITCHED, SWITCHED, SWITCH, "to switch"],
  ["needs the confirmation again after an interruption", SWITCHED, PREPARED, {}, "To finish it"],
  ["lets a blank machine join an interrupted switch", SWITCHED, BLANK, {}, "update on first"],
  [
    "rejects the confirmation until that machine has joined",
    SWITCHED,
    BLANK,
    SWITCH,
    "needs two existing hosts",
  ],
  ["continues the switch once that machine has joined", SWITCHED, {}, SWITCH, "to switch"],
  ["is not part of a recovery", {}, PREPARED, CONTINUE, "only an ordinary run"],
  ["waits for a blank machine to join", PREPARED, BLANK, SWITCH, "only an ordinary run"],
])("an upgrade to new enclaves %s", async ([, first, second, variables, result], { skip }) => {
  skip(!hasAnsible, "needs Ansible");
  expect(await decide({ ...FIRST, ...first }, { ...HOST, ...second }, variables)).toContain(result);
});
