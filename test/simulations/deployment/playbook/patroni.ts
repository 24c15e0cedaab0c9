/** A Patroni cluster from Debian's packages, on three machines that each also run a member of its etcd. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { z } from "zod";
import type { Sandbox } from "../sandbox/sandbox.ts";
import type { Machine } from "./machine.ts";
import { issueCertificate, type Site } from "./site.ts";

const NAMES = ["db1", "db2", "db3"];
const PATRONICTL = "patronictl --config-file /etc/patroni/config.yml";
const MEMBERS = z.array(z.object({ Member: z.string(), Role: z.string(), State: z.string() }));

export class Patroni {
  readonly password: string = `${randomUUID()}@/`;
  readonly #sandbox: Sandbox;
  readonly #site: Site;
  readonly #members: readonly Machine[];

  private constructor(sandbox: Sandbox, site: Site, members: readonly Machine[]) {
    this.#sandbox = sandbox;
    this.#site = site;
    this.#members = members;
  }

  /** Starts a cluster with Patroni's default settings, and creates Fog's role and an empty database. */
  static async start(sandbox: Sandbox, site: Site): Promise<Patroni> {
    const members: Machine[] = [];
    for (const name of NAMES) members.push(await site.addMachine(name));
    const cluster = new Patroni(sandbox, site, members);
    await Promise.all(members.map((member) => cluster.#install(member)));
    // The first member leads, so that its loss also delays each connection to the others.
    for (const member of members) {
      await member.run("systemctl start patroni");
      await sandbox.eventually(() => cluster.findLeader());
    }
    await cluster.query(`CREATE ROLE fog LOGIN PASSWORD $$${cluster.password}$$`);
    await cluster.query("CREATE DATABASE fog OWNER fog");
    return cluster;
  }

  /** The inventory's settings for this database. */
  get settings(): { fog_database_url: string; fog_database_ca: string } {
    const login = `fog:${encodeURIComponent(this.password)}`;
    return {
      fog_database_url: `postgres://${login}@${NAMES.join(",")}/fog?sslmode=verify-full&connect_timeout=2`,
      fog_database_ca: join(this.#site.directory, "ca.pem"),
    };
  }

  /** Applies the release's settings as the manual does, and waits until they are in effect. */
  async applyPublishedSettings(): Promise<void> {
    const file = "patroni-two-standbys.yaml";
    const leader = await this.findLeader();
    await leader.write(
      file,
      readFileSync(join(this.#site.directory, "package/deploy/postgresql", file), "utf8"),
    );
    await leader.run(`${PATRONICTL} edit-config --force --apply ${file}`);
    await this.waitUntilComplete();
  }

  /** Waits until the cluster has a leader, a synchronous standby and another standby, which both stream from it. */
  waitUntilComplete(): Promise<void> {
    return this.#sandbox.eventually(async () => {
      const roles = (await this.#listMembers()).map(({ Role }) => Role);
      assert.deepEqual(roles.sort(), ["Leader", "Replica", "Sync Standby"]);
      assert.equal(
        await this.query("SELECT count(*) FROM pg_stat_replication WHERE state = $$streaming$$"),
        "2",
      );
    });
  }

  /** Returns the leader's machine. Throws if no leader is running. */
  async findLeader(): Promise<Machine> {
    const leader = (await this.#listMembers()).find(
      ({ Role, State }) => Role === "Leader" && State === "running",
    );
    const machine = this.#members.find(({ name }) => name === leader?.Member);
    assert.ok(machine !== undefined, "Patroni has no leader");
    return machine;
  }

  /** Runs a statement on the leader, and returns its output. */
  async query(sql: string): Promise<string> {
    return (await this.findLeader()).query(sql);
  }

  async #listMembers(): Promise<z.infer<typeof MEMBERS>> {
    const listing = await this.#members.find(({ isOn }) => isOn)?.run(`${PATRONICTL} list --format json`);
    return MEMBERS.parse(JSON.parse(listing ?? "[]"));
  }

  async #install(member: Machine): Promise<void> {
    const { name, address } = member;
    await member.boot();
    await member.write(
      "/etc/postgresql-common/createcluster.d/patroni.conf",
      "create_main_cluster = false\n",
    );
    const peers = this.#members.map((peer) => `${peer.name}=http://${peer.address}:2380`);
    await member.run(`set -e
      printf '#!/bin/sh\\nexit 101\\n' | install /dev/stdin /usr/sbin/policy-rc.d
      export DEBIAN_FRONTEND=noninteractive
      apt-get update
      apt-get install --yes --no-install-recommends postgresql-15 patroni python3-etcd etcd-server`);

    await member.write(
      "/etc/default/etcd",
      `ETCD_NAME=${name}
ETCD_LISTEN_PEER_URLS=http://${address}:2380
ETCD_INITIAL_ADVERTISE_PEER_URLS=http://${address}:2380
ETCD_LISTEN_CLIENT_URLS=http://${address}:2379
ETCD_ADVERTISE_CLIENT_URLS=http://${address}:2379
ETCD_INITIAL_CLUSTER=${peers.join(",")}
`,
    );
    const { certificate, key } = issueCertificate(this.#site.directory, name);
    await member.write("/etc/patroni/server.pem", certificate);
    await member.write("/etc/patroni/server.key", key);
    await member.write("/etc/patroni/config.yml", stringify(this.#describe(member)));
    await member.run("chown postgres /etc/patroni/* && systemctl start --no-block etcd");
  }

  #describe({ name, address }: Machine): object {
    return {
      scope: "fog",
      name,
      restapi: { listen: `${address}:8008`, connect_address: `${address}:8008` },
      etcd3: { hosts: this.#members.map((member) => `${member.address}:2379`) },
      bootstrap: {
        // A former leader can have WAL that no standby received.
        dcs: { postgresql: { use_pg_rewind: true } },
        initdb: ["data-checksums", { encoding: "UTF8" }, { locale: "C.UTF-8" }],
      },
      postgresql: {
        listen: `${address}:5432`,
        connect_address: `${address}:5432`,
        use_unix_socket: true,
        data_dir: "/var/lib/postgresql/15/fog",
        bin_dir: "/usr/lib/postgresql/15/bin",
        authentication: {
          superuser: { username: "postgres", password: "superuser" },
          replication: { username: "replicator", password: "replicator" },
        },
        parameters: {
          unix_socket_directories: "/var/run/postgresql",
          ssl: "on",
          ssl_cert_file: "/etc/patroni/server.pem",
          ssl_key_file: "/etc/patroni/server.key",
        },
        pg_hba: [
          "local all all peer",
          "local replication replicator scram-sha-256",
          "hostssl all all samenet scram-sha-256",
          "hostssl replication replicator samenet scram-sha-256",
        ],
      },
    };
  }
}
