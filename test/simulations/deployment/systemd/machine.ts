import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { Image, Mount } from "../images/image.ts";
import { SERVICE_USER } from "../images/mobilecoin-image.ts";
import { Container } from "../sandbox/container.ts";
import type { Sandbox } from "../sandbox/sandbox.ts";
import { readEnvironment, readUnit } from "./unit.ts";

const SETTINGS = "/etc/mobilecoin";
const STATE = "/var/lib/mobilecoin";
const FOG_STATE = "/var/lib/mobilecoin-fog";

/** A machine on which the package and the units are installed. Unlike systemd, it never restarts a unit. */
export class Machine {
  /** The directories of the machine that the operator writes to. */
  readonly mounts: readonly Mount[];
  readonly #sandbox: Sandbox;
  readonly #image: Image;
  readonly #files: string;
  readonly #units: Container[] = [];

  constructor(sandbox: Sandbox, image: Image) {
    this.#sandbox = sandbox;
    this.#image = image;
    this.#files = sandbox.newDirectory();
    this.mounts = [SETTINGS, STATE, FOG_STATE].map((path) => this.#mount(path, true));
  }

  /** Runs `systemctl enable --now UNIT...`, which is the only form that the manual uses. */
  async systemctl([verb, now, ...units]: readonly string[]): Promise<string> {
    if (verb !== "enable" || now !== "--now") throw new Error("the test does not implement this command");
    for (const unit of units) this.#start(unit);
    return "";
  }

  /** Stops all units in reverse order. Throws unless each exits with status 0. */
  async shutDown(): Promise<void> {
    for (const unit of this.#units.toReversed()) await unit.stop();
  }

  #mount(target: string, isWritable: boolean): Mount {
    const source = join(this.#files, target);
    mkdirSync(source, { recursive: true });
    return { source, target, isWritable };
  }

  #start(name: string): void {
    const [template, instance = ""] = name.split(/(?<=@)/);
    const unit = readUnit(join(this.#sandbox.deploy, "systemd", `${template}.service`), instance);
    const container = new Container(this.#sandbox, {
      name,
      image: this.#image,
      command: ["sh", "-c", 'umask "$0" && exec "$@"', unit.umask, ...unit.command],
      env: readEnvironment(unit, (path) => join(this.#files, path)),
      mounts: [
        this.#mount(STATE, false),
        this.#mount(unit.stateDirectory, true),
        { source: this.#sandbox.newDirectory(), target: "/tmp", isWritable: true },
      ],
      user: SERVICE_USER,
      group: SERVICE_USER,
      workingDirectory: unit.workingDirectory,
      isRootReadOnly: true,
      // All units of a machine share its process ids.
      pid: "/proc/self/ns/pid",
    });
    this.#units.push(container.keepRunning());
    this.#sandbox.progress(`started ${name}`);
  }
}
