import { type ChildProcessWithoutNullStreams, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import type { Image, Mount } from "../images/image.ts";
import type { Sandbox } from "./sandbox.ts";

const LOG_LINES_IN_ERRORS = 8;

export interface ContainerOptions {
  /** The name in errors, and the name of the log file. */
  readonly name: string;
  readonly image: Image;
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly mounts: readonly Mount[];
  readonly user: number;
  readonly group: number;
  readonly workingDirectory: string;
  readonly isRootReadOnly: boolean;
  /** The network namespace to join. Defaults to the sandbox's. */
  readonly net?: string;
  /** The PID namespace to join. By default, the command is process 1 of a new one. */
  readonly pid?: string | undefined;
}

/**
 * A process with its own root filesystem. It has no capabilities unless its user is 0. Its user is mapped to the one
 * who runs the test, so it owns all files, and only read-only mounts restrict its writes.
 */
export class Container {
  readonly name: string;
  readonly process: ChildProcessWithoutNullStreams;
  readonly #sandbox: Sandbox;
  readonly #environment: readonly string[];
  readonly #log: string;
  readonly #stopSignal: NodeJS.Signals;
  readonly #exit: Promise<unknown[]>;
  #isStopping = false;

  constructor(sandbox: Sandbox, options: ContainerOptions) {
    const { name, image, command, user, group, workingDirectory, net, pid } = options;
    this.name = name;
    this.#sandbox = sandbox;
    this.#stopSignal = image.stopSignal;
    this.#log = join(sandbox.logs, `${name.replaceAll("/", ".")}.log`);
    const variables = Object.entries({ ...image.env, ...options.env });
    this.#environment = ["/usr/bin/env", "-i", ...variables.map(([key, value]) => `${key}=${value}`)];
    const { root, fstab } = prepareRoot(sandbox, options);
    // Exactly one of these commands forks, and the others replace themselves, so the container's command is its child.
    const words = [
      ...(net === undefined ? [] : ["nsenter", `--net=${net}`]),
      ...(pid === undefined ? ["unshare", "--pid", "--fork"] : ["nsenter", `--pid=${pid}`]),
      ...["unshare", "--mount", "sh", "-c", 'mount --all --fstab "$0" && exec "$@"', fstab],
      ...[
        "unshare",
        `--map-user=${user}`,
        `--map-group=${group}`,
        `--root=${root}`,
        `--wd=${workingDirectory}`,
      ],
      ...this.#environment,
      ...command,
    ];
    this.process = spawn("env", words);
    for (const output of [this.process.stdout, this.process.stderr]) {
      output.on("data", (data) => appendFileSync(this.#log, data));
    }
    appendFileSync(this.#log, "");
    this.#exit = once(this.process, "close");
  }

  /** Fails the current check if the container ever exits without having been stopped. */
  keepRunning(): this {
    void this.#exit.then((exit) => {
      if (!this.#isStopping) this.#sandbox.fail(this.#exitError(exit));
    });
    return this;
  }

  /** Waits until the container exits. Throws unless its status is 0. */
  async succeeded(): Promise<void> {
    const exit = await this.#exit;
    if (exit[0] !== 0) throw this.#exitError(exit);
  }

  /** Sends the image's stop signal and waits until the container exits. Throws unless its status is 0. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    process.kill(this.#mainProcess(), this.#stopSignal);
    await this.succeeded();
  }

  /** Runs a command in the container and returns its output. Throws if it fails. */
  async exec(command: readonly string[]): Promise<string> {
    const enter = ["--user", "--preserve-credentials", "--mount", "--net", "--pid", "--root", "--wd"];
    const words = [`--target=${this.#mainProcess()}`, ...enter, ...this.#environment, ...command];
    return (await promisify(execFile)("nsenter", words)).stdout;
  }

  #mainProcess(): number {
    const { pid } = this.process;
    const child = Number.parseInt(readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8"), 10);
    if (Number.isNaN(child)) throw new Error(`${this.name} is not running`);
    return child;
  }

  #exitError([status, signal]: unknown[]): Error {
    const tail = readFileSync(this.#log, "utf8").trimEnd().split("\n").slice(-LOG_LINES_IN_ERRORS);
    return new Error([`${this.name} exited with ${signal ?? `status ${status}`}:`, ...tail].join("\n"));
  }
}

/** Copies the image's files, and returns the mount table that assembles the container's filesystem at `root`. */
function prepareRoot(sandbox: Sandbox, options: ContainerOptions): { root: string; fstab: string } {
  const { image, isRootReadOnly } = options;
  const directory = sandbox.newDirectory();
  const [files, root, fstab] = [join(directory, "files"), join(directory, "root"), join(directory, "fstab")];
  cpSync(image.files, files, { recursive: true, verbatimSymlinks: true });
  mkdirSync(root);
  const hosts = { source: sandbox.network.hostsFile, target: "/etc/hosts" };
  const mounts: Mount[] = [
    { source: files, target: "/", isWritable: !isRootReadOnly },
    ...image.mounts,
    hosts,
    ...options.mounts,
  ];
  for (const { source, target } of mounts) createMountPoint(join(files, target), source);
  const field = (path: string) => path.replaceAll(" ", "\\040");
  // A user namespace cannot clear these two flags, so set them in case the source has them.
  const lines = mounts.map(
    ({ source, target, isWritable }) =>
      `${field(source)} ${field(join(root, target))} none bind${isWritable === true ? "" : ",ro,nosuid,nodev"}`,
  );
  writeFileSync(fstab, `${lines.join("\n")}\nproc ${field(root)}/proc proc\n`);
  return { root, fstab };
}

function createMountPoint(path: string, source: string): void {
  if (existsSync(path)) return;
  const isDirectory = statSync(source).isDirectory();
  mkdirSync(isDirectory ? path : dirname(path), { recursive: true });
  if (!isDirectory) writeFileSync(path, "");
}
