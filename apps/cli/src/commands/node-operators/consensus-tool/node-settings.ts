import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { resolveUserPath, UserError } from "@mobilecoin-ts/operations";
import { replaceWildcard } from "@mobilecoin-ts/operations/chain";
import { ServiceUri, WireError } from "@mobilecoin-ts/wire";
import { readEnvironmentFile } from "./environment-file.ts";

/**
 * A node's settings, as its systemd unit supplies them. The caller's own variables are ignored, because they may describe
 * another node. The getters throw a `UserError` for a missing or invalid setting, and never quote its value.
 */
export class NodeSettings {
  readonly #file: string;
  readonly #variables: ReadonlyMap<string, string>;
  readonly #directory: string;

  /** Reads `NAME.env`, and then any `NAME.consensus-node.env` next to it. @throws UserError; DocumentError */
  constructor(file: string) {
    this.#file = resolve(file);
    const base = this.#file.replace(/(\.consensus-node)?\.env$/, "");
    const candidates = base === this.#file ? [base] : [`${base}.env`, `${base}.consensus-node.env`];
    const files = candidates.filter((path) => path === this.#file || existsSync(path));
    this.#variables = new Map(files.flatMap((path) => [...readEnvironmentFile(path)]));

    const unitDirectory = base.replace(/\/etc\/mobilecoin\/(?=[^/]+$)/, "/var/lib/mobilecoin/");
    this.#directory = unitDirectory === base ? "." : unitDirectory;
  }

  get ledger(): string {
    return resolveUserPath(this.#read("MC_LEDGER_PATH"), this.#directory);
  }

  get sealedKey(): string {
    return resolveUserPath(this.#read("MC_SEALED_BLOCK_SIGNING_KEY"), this.#directory);
  }

  /** The URI at which a client on the node's machine reaches the admin port. */
  get adminUri(): ServiceUri {
    try {
      const url = new URL(new ServiceUri("admin", this.#read("MC_ADMIN_LISTEN_URI")).href);
      url.hostname = replaceWildcard(url.hostname);
      return new ServiceUri("admin", url.href);
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      throw this.#error("MC_ADMIN_LISTEN_URI is not an admin URI, such as insecure-mca://127.0.0.1:8001/");
    }
  }

  #read(name: string): string {
    // systemd ignores lines with `export`, but a start script may load the file with a shell.
    const exported = this.#variables.get(`export ${name}`);
    const value = this.#variables.get(name) ?? exported ?? "";
    if (exported !== undefined && (exported !== value || /[$`;]|\s(#|\w+=)/.test(exported)))
      throw this.#error(
        `systemd and a shell would read different values of ${name}; set it once, to a literal value`,
      );
    if (value.trim() === "") throw this.#error(`${name} is not set`);
    // The next line may hold a secret, which an error about the path would print.
    if (/\n|\bMC_\w+=|_(KEY|SECRET)=/.test(value))
      throw this.#error(`${name} includes another line or setting; check its quotes and backslashes`);
    return value;
  }

  #error(problem: string): UserError {
    return new UserError(`${this.#file}: ${problem}`, {
      advice: "correct the file, or pass the one with which the node runs",
      exitCode: 2,
    });
  }
}
