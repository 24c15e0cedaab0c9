import { stat } from "node:fs/promises";
import { isDeepStrictEqual } from "node:util";
import { reasonOf } from "@mobilecoin-ts/runtime";
import type { Logger } from "../logger.ts";

/** The interval at which the files are polled, in milliseconds. A change is loaded once it is stable for two polls. */
const POLL_INTERVAL_MS = 250;

/** The number of polls after which rejected files are read again. A certificate may have become valid since. */
const POLLS_PER_RETRY = 8;

export interface CertificateWatcherOptions<Material> {
  /** The name in log messages, such as `TLS certificate`. */
  readonly name: string;
  readonly paths: readonly string[];
  /** Reads the files. Throws if they are invalid or cannot replace `current`, which is undefined at startup. */
  readonly load: (current: Material | undefined) => Material;
  readonly onChange: (material: Material) => void;
  readonly logger: Logger;
}

/**
 * Loads a certificate and key, and calls `onChange` whenever the files change and are valid. Until the new files are
 * valid, the previous certificate and key stay in use. The paths are resolved on every poll, because certificates are
 * often renewed by updating a symlink to the file or to a parent directory. SIGHUP triggers an immediate reload, as in
 * the reference's servers.
 */
export class CertificateWatcher<Material> implements Disposable {
  readonly #options: CertificateWatcherOptions<Material>;
  readonly #reload = (): void => this.#load();
  readonly #timer: NodeJS.Timeout;
  #material: Material;
  /** The file fingerprints at the last load and at the last poll. Both are empty before the first poll. */
  #read = "";
  #seen = "";
  /** The reason that the last load failed, and the number of polls since then. */
  #failure: { readonly reason: string; polls: number } | undefined;

  /** @throws Any error from `load`. */
  constructor(options: CertificateWatcherOptions<Material>) {
    this.#options = options;
    this.#material = options.load(undefined);
    this.#timer = setInterval(() => void this.#poll(), POLL_INTERVAL_MS).unref();
    process.on("SIGHUP", this.#reload);
  }

  /** The certificate and key currently in use. */
  get material(): Material {
    return this.#material;
  }

  async #poll(): Promise<void> {
    const before = this.#seen;
    this.#seen = (await Promise.all(this.#options.paths.map(fingerprintOf))).join();
    if (this.#seen !== before) return;
    if (this.#seen !== this.#read) this.#load();
    else if (this.#failure && ++this.#failure.polls >= POLLS_PER_RETRY) this.#load(this.#failure.reason);
  }

  #load(loggedReason?: string): void {
    const { name, load, onChange, logger } = this.#options;
    this.#read = this.#seen;
    this.#failure = undefined;
    try {
      const material = load(this.#material);
      if (isDeepStrictEqual(material, this.#material)) return;
      onChange(material);
      this.#material = material;
      logger.info(`reloaded the ${name} and key`);
    } catch (error) {
      const reason = reasonOf(error);
      this.#failure = { reason, polls: 0 };
      if (reason !== loggedReason) logger.warn({ reason }, `reload failed; kept the ${name} that is in use`);
    }
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
    process.off("SIGHUP", this.#reload);
  }
}

/** Returns a fingerprint that changes if the path resolves to a different file or the file is modified. */
async function fingerprintOf(path: string): Promise<string> {
  try {
    const { dev, ino, size, mtimeNs, ctimeNs } = await stat(path, { bigint: true });
    return [dev, ino, size, mtimeNs, ctimeNs].join(":");
  } catch {
    return "none";
  }
}
