/** Everything that an operator has before the playbook's first run. This process is the operator's computer. */
import { execFileSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { setDefaultCACertificates } from "node:tls";
import { stringify } from "yaml";
import type { Sandbox } from "../sandbox/sandbox.ts";
import type { Handover } from "./handover.ts";
import { Machine, STORAGE_MOUNT } from "./machine.ts";
import { type PrivateNetwork, startPrivateNetwork } from "./private-network.ts";
import { relay } from "./relay.ts";

const DOMAIN = "fog.test";

export interface Site {
  /** The operator's directory, with `inventory.yaml`, the unpacked `package`, and the received alerts in `alerts.log`. */
  readonly directory: string;
  /** The environment of the operator's commands. */
  readonly environment: Readonly<Record<string, string>>;
  readonly first: Machine;
  readonly second: Machine;
  /** A machine at another address. It is off, and not in the inventory. */
  readonly spare: Machine;
  /** Rewrites the inventory with these machines. */
  writeInventory(first: Machine, second: Machine): void;
  /** Rewrites the inventory with these settings, in addition to the others. */
  changeSettings(settings: Readonly<Record<string, unknown>>): void;
  /** Gives the domain one record for each machine. */
  pointDomainAt(...machines: Machine[]): void;
  /** Returns another machine, which is off. */
  addMachine(name: string): Promise<Machine>;
  /** The packed release with which the site starts. */
  readonly tarball: string;
  readonly storage: string;
  readonly network: PrivateNetwork;
  /** The directories to which the playbook moves the root key. */
  readonly keyDestinations: readonly string[];
  /** The secret path of the alert webhook's URL. */
  readonly webhookSecret: string;
}

/** Boots two blank machines, starts the services around them, and writes the inventory. */
export async function createSite(sandbox: Sandbox, handover: Handover): Promise<Site> {
  const directory = join(handover.directory, "operator");
  const storage = join(handover.directory, "storage");
  const keyDestinations = ["drive-a", "drive-b"].map((name) => join(directory, name));
  for (const path of [directory, storage, ...keyDestinations]) mkdirSync(path);
  // The playbook rejects two destinations on one drive.
  for (const path of keyDestinations) execFileSync("mount", ["--types", "tmpfs", "drive", path]);
  execFileSync("tar", ["-xzf", handover.tarball], { cwd: directory });
  const publicKey = configureSsh(directory);
  createCertificates(directory);

  for (const [host, registries = []] of Object.entries(
    Object.groupBy(handover.registries, ({ host }) => host),
  )) {
    const address = sandbox.network.addLocalAddress([host]);
    const sockets = new Map(registries.map(({ port, socket }) => [port, socket]));
    for (const [port, path] of sockets) await relay({ host: address, port }, { path });
  }
  const webhookSecret = randomUUID();
  const webhook = await startWebhook(sandbox, webhookSecret, join(directory, "alerts.log"));
  const network = await startPrivateNetwork(sandbox, directory);

  const addMachine = async (name: string) => {
    const host = await sandbox.network.addHost([name]);
    return new Machine(sandbox, handover, { name, host, storage, publicKey });
  };
  const first = await addMachine("first");
  const second = await addMachine("second");
  const spare = await addMachine("spare");
  const pointDomainAt = (...machines: Machine[]) =>
    sandbox.network.moveName(
      DOMAIN,
      machines.map(({ address }) => address),
    );
  pointDomainAt(first);
  await Promise.all([first.boot(), second.boot()]);

  const describe = ({ address }: Machine) => ({ ansible_host: address, fog_private_address: address });
  const vars = {
    ansible_user: "root",
    fog_domain: DOMAIN,
    fog_package: handover.tarball,
    fog_network: network.description,
    fog_backup_storage: STORAGE_MOUNT,
    fog_alert_webhook: webhook,
    fog_require_tokens: false,
    fog_key_destinations: keyDestinations,
    fog_archives: [network.archiveUrl],
    fog_development_root: network.developmentRoot,
    fog_tls_certificate: join(directory, "fullchain.pem"),
    fog_tls_key: join(directory, "privkey.pem"),
    fog_tls_ca: join(directory, "ca.pem"),
    fog_install_node: false,
  };
  const hosts = {};
  const changeSettings = (settings: object) => {
    Object.assign(vars, settings);
    writeFileSync(join(directory, "inventory.yaml"), stringify({ all: { hosts, vars } }));
  };
  const writeInventory = (asFirst: Machine, asSecond: Machine) => {
    Object.assign(hosts, { first: describe(asFirst), second: describe(asSecond) });
    changeSettings({});
  };
  writeInventory(first, second);

  const environment = {
    HOME: directory,
    LC_ALL: "C.UTF-8",
    // Concurrent runs use the same addresses, so they must not share Ansible's SSH connections.
    ANSIBLE_SSH_CONTROL_PATH_DIR: sandbox.newDirectory(),
    ANSIBLE_REMOTE_TMP: "/root/.ansible/tmp",
    NODE_EXTRA_CA_CERTS: vars.fog_tls_ca,
  };
  return {
    directory,
    environment,
    first,
    second,
    spare,
    writeInventory,
    changeSettings,
    pointDomainAt,
    addMachine,
    tarball: handover.tarball,
    storage,
    network,
    keyDestinations,
    webhookSecret,
  };
}

/** Creates a key, makes SSH use it inside the sandbox, and returns the public key's file. */
function configureSsh(directory: string): string {
  const key = join(directory, "ssh-key");
  execFileSync("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", key]);
  const settings = [
    `IdentityFile ${key}`,
    "IdentitiesOnly yes",
    "BatchMode yes",
    "StrictHostKeyChecking no",
    "UserKnownHostsFile /dev/null",
    "LogLevel ERROR",
  ];
  writeFileSync(join(directory, "ssh_config"), `${settings.join("\n")}\n`);
  execFileSync("mount", ["--bind", join(directory, "ssh_config"), "/etc/ssh/ssh_config"]);
  return `${key}.pub`;
}

/** Creates a CA and the domain's certificate, and makes this process trust only that CA. */
function createCertificates(directory: string): void {
  requestCertificate(directory, "-subj /CN=test-ca -keyout ca.key -out ca.pem");
  const { certificate, key } = issueCertificate(directory, DOMAIN);
  writeFileSync(join(directory, "fullchain.pem"), certificate);
  writeFileSync(join(directory, "privkey.pem"), key, { mode: 0o600 });
  setDefaultCACertificates([readFileSync(join(directory, "ca.pem"), "utf8")]);
}

/** Returns a server's certificate and key, from the CA in the operator's directory. */
export function issueCertificate(directory: string, name: string): { certificate: string; key: string } {
  requestCertificate(
    directory,
    `-subj /CN=${name} -keyout ${name}.key -out ${name}.pem -CA ca.pem -CAkey ca.key
    -addext subjectAltName=DNS:${name} -addext basicConstraints=CA:FALSE`,
  );
  const read = (extension: string) => readFileSync(join(directory, `${name}.${extension}`), "utf8");
  return { certificate: read("pem"), key: read("key") };
}

function requestCertificate(directory: string, flags: string): void {
  const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90";
  execFileSync("openssl", `${request} ${flags}`.split(/\s+/), { cwd: directory, stdio: "pipe" });
}

/** Starts a server that appends each notification to `file`, and returns its URL. */
async function startWebhook(sandbox: Sandbox, secret: string, file: string): Promise<string> {
  writeFileSync(file, "");
  const server = createServer((request, response) => {
    if (request.url !== `/${secret}`) return void response.writeHead(404).end();
    request.on("data", (chunk: Buffer) => appendFileSync(file, chunk)).on("end", () => response.end());
  });
  await once(server.listen(80, sandbox.network.addLocalAddress(["pager.test"])), "listening");
  return `http://pager.test/${secret}`;
}
