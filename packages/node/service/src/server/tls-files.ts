import { stat } from "node:fs/promises";
import { createSecureContext } from "node:tls";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { ServiceError } from "../error.ts";
import type { Logger } from "../logger.ts";

/** The paths of a server's certificate chain and private key, both in PEM format. */
export interface TlsFiles {
  readonly chainFile: string;
  readonly keyFile: string;
}

export interface TlsMaterial {
  readonly cert: string;
  readonly key: string;
}

/** The interval at which the files are polled, in milliseconds. A change is loaded once it is stable for two polls. */
const POLL_INTERVAL_MS = 250;

/** Reads both files and checks that the key matches the certificate. @throws ServiceError `TlsFiles` */
function readTlsFiles(files: TlsFiles): TlsMaterial {
  try {
    const material = {
      cert: readTextFile(files.chainFile),
      key: readTextFile(files.keyFile),
    };
    createSecureContext(material);
    return material;
  } catch (cause) {
    throw new ServiceError(
      "TlsFiles",
      `cannot use the certificate chain ${files.chainFile} with the key ${files.keyFile}: ${
        cause instanceof Error ? cause.message : "unknown reason"
      }; specify matching PEM files (tls-chain, tls-key)`,
      cause,
    );
  }
}

/**
 * Loads a certificate and key, and calls `onChange` whenever the files change and are valid. Until the new files are
 * valid, the previous certificate and key stay in use. The paths are resolved on every poll, because certificates are
 * often renewed by updating a symlink to the file or to a parent directory. SIGHUP triggers an immediate reload, as in
 * the reference's servers.
 */
export class TlsFileWatcher {
  readonly #files: TlsFiles;
  readonly #onChange: (material: TlsMaterial) => void;
  readonly #logger: Logger;
  readonly #reload = (): void => this.#load();
  readonly #timer: NodeJS.Timeout;
  #material: TlsMaterial;
  /** The file fingerprints at the last load and at the last poll. Both are empty before the first poll. */
  #read = "";
  #seen = "";

  /** @throws ServiceError `TlsFiles` */
  constructor(files: TlsFiles, onChange: (material: TlsMaterial) => void, logger: Logger) {
    this.#files = files;
    this.#onChange = onChange;
    this.#logger = logger;
    this.#material = readTlsFiles(files);
    this.#timer = setInterval(() => void this.#poll(), POLL_INTERVAL_MS).unref();
    process.on("SIGHUP", this.#reload);
  }

  /** The certificate and key currently in use. */
  get material(): TlsMaterial {
    return this.#material;
  }

  async #poll(): Promise<void> {
    const before = this.#seen;
    this.#seen = (
      await Promise.all([fingerprintOf(this.#files.chainFile), fingerprintOf(this.#files.keyFile)])
    ).join();
    if (this.#seen !== this.#read && this.#seen === before) this.#load();
  }

  #load(): void {
    this.#read = this.#seen;
    try {
      const material = readTlsFiles(this.#files);
      if (material.cert === this.#material.cert && material.key === this.#material.key) return;
      this.#material = material;
      this.#onChange(material);
      this.#logger.info("reloaded the TLS certificate and key");
    } catch (error) {
      this.#logger.warn(
        { reason: reasonOf(error) },
        "reload failed; kept the TLS certificate that is in use",
      );
    }
  }

  close(): void {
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
