/**
 * A Debian machine with systemd as process 1. It shares the test machine's kernel, so `/sys` and `/proc/sys` are
 * read-only, `/dev` has no hardware, and it lacks the capabilities that change the kernel or the clock.
 */
import { type ChildProcess, execFile, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { promisify } from "node:util";
import { PLAYBOOK_CACHE } from "../paths.ts";
import type { Host } from "../sandbox/network.ts";
import type { Sandbox } from "../sandbox/sandbox.ts";
import { DEBIAN_ROOT } from "./base-root.ts";
import type { Handover } from "./handover.ts";

export const STORAGE_MOUNT = "/mnt/fog-backup";
export const HOST_DIRECTORY = "/var/lib/mobilecoin-fog";

const NPM_CACHE = join(PLAYBOOK_CACHE, "npm");
const DROPPED_CAPABILITIES =
  "-sys_module,-sys_time,-sys_rawio,-sys_pacct,-syslog,-audit_control,-audit_read,-mac_admin,-mac_override,-wake_alarm";

const BOOT = `cd "$DISK"
  # A volatile overlay skips syncs, and cannot reuse its work directory.
  rm -rf work
  mkdir -p upper work root
  mount -t overlay overlay -o "lowerdir=$LAYERS,upperdir=upper,workdir=work,volatile" root
  cd root
  mkdir -p .${STORAGE_MOUNT} root/.npm root/.ssh
  mount --bind "$STORAGE" .${STORAGE_MOUNT}
  mount --bind "$NPM_CACHE" root/.npm
  cp "$PUBLIC_KEY" root/.ssh/authorized_keys
  touch etc/hosts
  mount --bind -o ro /etc/hosts etc/hosts
  echo "$NAME" > etc/hostname

  mount -t proc proc proc
  for path in proc/sys proc/sysrq-trigger proc/irq proc/bus; do
    [ ! -e $path ] || mount --bind -o ro $path $path
  done
  mount -t sysfs -o ro sysfs sys
  mount -t cgroup2 cgroup2 sys/fs/cgroup
  mount -t tmpfs -o mode=755 tmpfs dev
  cp -a /dev/null /dev/zero /dev/full /dev/random /dev/urandom /dev/tty dev
  mkdir dev/pts
  mount -t devpts -o newinstance,ptmxmode=666,mode=620,gid=5 devpts dev/pts
  ln -s pts/ptmx dev/ptmx

  pivot_root . .
  umount --lazy --no-canonicalize .
  cd /
  exec setpriv --bounding-set ${DROPPED_CAPABILITIES} env -i container=unshare /lib/systemd/systemd`;

export interface MachineOptions {
  readonly name: string;
  readonly host: Host;
  /** The directory that is mounted as the backup storage. */
  readonly storage: string;
  /** The file with the SSH key that may log in as root. */
  readonly publicKey: string;
}

export class Machine {
  readonly name: string;
  readonly address: string;
  readonly #sandbox: Sandbox;
  readonly #handover: Handover;
  readonly #options: MachineOptions;
  readonly #disk: string;
  #running:
    | { readonly process: ChildProcess; readonly exit: Promise<unknown>; readonly cgroup: string }
    | undefined;

  constructor(sandbox: Sandbox, handover: Handover, options: MachineOptions) {
    this.name = options.name;
    this.address = options.host.address;
    this.#sandbox = sandbox;
    this.#handover = handover;
    this.#options = options;
    this.#disk = join(handover.directory, this.name);
  }

  get isOn(): boolean {
    return this.#running !== undefined;
  }

  /** Cuts the power if the machine is running, boots it from its disk, and waits until it accepts SSH logins. */
  async boot(): Promise<void> {
    await this.powerOff();
    this.#setLink("up");
    for (const directory of [this.#disk, NPM_CACHE]) mkdirSync(directory, { recursive: true });
    const { host, storage, publicKey } = this.#options;
    const cgroup = mkdtempSync(join(this.#handover.cgroup, `${this.name}-`));
    // The group in which a process creates a cgroup namespace becomes that namespace's root.
    const enterCgroup = 'echo 0 > "$CGROUP/cgroup.procs" && exec unshare --cgroup sh -ec "$0"';
    const namespaces = ["--mount", "--uts", "--ipc", "--pid", "--fork"];
    const words = [`--net=${host.net}`, "unshare", ...namespaces, "sh", "-c", enterCgroup, BOOT];
    const child = spawn("nsenter", words, {
      env: {
        PATH: "/usr/sbin:/usr/bin:/sbin:/bin",
        NAME: this.name,
        DISK: this.#disk,
        LAYERS: `${this.#handover.additions}:${DEBIAN_ROOT}`,
        STORAGE: storage,
        NPM_CACHE,
        PUBLIC_KEY: publicKey,
        CGROUP: cgroup,
      },
      stdio: ["ignore", "ignore", "pipe"],
    });
    const errors = text(child.stderr);
    const exit = once(child, "exit").then(async ([status]) => {
      if (this.#running?.process !== child) return;
      this.#running = undefined;
      this.#sandbox.fail(
        new Error(`the machine ${this.name} stopped with status ${status}: ${await errors}`),
      );
    });
    this.#running = { process: child, exit, cgroup };
    await this.#sandbox.eventually(() => this.run("systemctl is-active multi-user.target"));
  }

  /** Kills every process of the machine. */
  async powerOff(): Promise<void> {
    const running = this.#running;
    if (running === undefined) return;
    this.#running = undefined;
    const { pid } = running.process;
    process.kill(Number.parseInt(readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8"), 10), "SIGKILL");
    await running.exit;
  }

  /** Disconnects the machine, and then cuts its power. Its peers get no response, as when a real machine fails. */
  async vanish(): Promise<void> {
    this.#setLink("down");
    await this.powerOff();
  }

  #setLink(state: "up" | "down"): void {
    execFileSync("nsenter", [`--net=${this.#options.host.net}`, "ip", "link", "set", "eth0", state]);
  }

  /** Suspends or resumes every process of the machine, as a hypervisor can. Throws if the machine is off. */
  setFrozen(isFrozen: boolean): void {
    if (this.#running === undefined) throw new Error(`the machine ${this.name} is off`);
    writeFileSync(join(this.#running.cgroup, "cgroup.freeze"), isFrozen ? "1" : "0");
  }

  /** Destroys the machine and its disk, and boots a blank one with the same address. */
  async replace(): Promise<void> {
    await this.powerOff();
    rmSync(this.#disk, { recursive: true, force: true });
    await this.boot();
  }

  /** Runs a shell command as root over SSH, and returns its output. Throws if it fails. */
  async run(command: string): Promise<string> {
    const { stdout } = await promisify(execFile)("ssh", ["-n", this.name, command], { maxBuffer: 1 << 26 });
    return stdout.trim();
  }

  /** Writes a file that only root can read, and creates its directory. */
  async write(path: string, contents: string): Promise<void> {
    await this.run(
      `echo ${Buffer.from(contents).toString("base64")} | base64 -d | install -D -m 600 /dev/stdin ${path}`,
    );
  }

  /** Runs a statement without single quotes in this machine's PostgreSQL, and returns its output. */
  query(sql: string, database = "postgres"): Promise<string> {
    return this.run(`cd / && runuser -u postgres -- psql -XAtc '${sql}' ${database}`);
  }
}
