import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";

/** A network namespace and a PID namespace that containers can join, like those of a pod's pause container. */
export interface Host {
  readonly address: string;
  /** The paths of the two namespaces. */
  readonly net: string;
  readonly pid: string;
}

/** A bridge inside the sandbox's network namespace, and the hosts file that replaces DNS. */
export class Network {
  readonly hostsFile: string;
  #addresses = 0;

  constructor(hostsFile: string) {
    this.hostsFile = hostsFile;
    writeFileSync(hostsFile, "127.0.0.1 localhost\n");
    execFileSync("mount", ["--bind", hostsFile, "/etc/hosts"]);
    ip([], ["link set lo up", "link add name cluster up type bridge"]);
    // Without an IPv4 address on a device, the C library does not resolve names to IPv4 addresses.
    this.addLocalAddress(["sandbox"]);
  }

  #newAddress(): string {
    return `10.0.0.${++this.#addresses}`;
  }

  /** Returns a new address on which this process can listen, and makes the names resolve to it. */
  addLocalAddress(names: readonly string[]): string {
    const address = this.#newAddress();
    ip([], [`address add ${address}/24 dev cluster`]);
    appendFileSync(this.hostsFile, `${address} ${names.join(" ")}\n`);
    return address;
  }

  /** Makes a name resolve to other addresses. */
  moveName(name: string, addresses: readonly string[]): void {
    const lines = readFileSync(this.hostsFile, "utf8").split("\n");
    const others = lines.filter((line) => !line.endsWith(` ${name}`));
    const records = addresses.map((address) => `${address} ${name}\n`);
    writeFileSync(this.hostsFile, `${others.join("\n")}${records.join("")}`);
  }

  /** Creates a host, and connects it to the bridge. The names resolve to its address. */
  async addHost(names: readonly string[] = []): Promise<Host> {
    const address = this.#newAddress();
    if (names.length > 0) appendFileSync(this.hostsFile, `${address} ${names.join(" ")}\n`);
    const device = `host${this.#addresses}`;
    const pause = spawn("unshare", ["--net", "--pid", "--fork", "sh", "-c", "echo; exec sleep infinity"]);
    await once(pause.stdout, "data");
    const net = `/proc/${pause.pid}/ns/net`;
    ip([], [`link add name ${device} master cluster up type veth peer name eth0 netns ${pause.pid}`]);
    ip(
      ["nsenter", `--net=${net}`],
      ["link set lo up", `address add ${address}/24 dev eth0`, "link set eth0 up"],
    );
    return { address, net, pid: `/proc/${pause.pid}/ns/pid_for_children` };
  }
}

function ip(prefix: readonly string[], commands: readonly string[]): void {
  execFileSync("env", [...prefix, "ip", "-batch", "-"], { input: commands.join("\n") });
}
