import { X509Certificate } from "node:crypto";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { CertificateWatcher } from "../certificates/certificate-watcher.ts";
import { findExpiry, trackExpiry } from "../certificates/expiry.ts";
import { checkKeyPair } from "../certificates/key-pair.ts";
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

/** Reads both files and checks that the key matches the certificate. @throws ServiceError `TlsFiles` */
export function readTlsFiles(files: TlsFiles): TlsMaterial {
  try {
    const material = {
      cert: readTextFile(files.chainFile),
      key: readTextFile(files.keyFile),
    };
    checkKeyPair(material);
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

/** Returns the reason that clients would reject a chain, if the file shows one. */
function findChainFault({ cert }: TlsMaterial): string | undefined {
  if (/-----END [^-]+-----\s*-(?![\s\S]*-----END [^-]+-----)/.test(cert)) return "is truncated";
  const now = new Date();
  const isCurrent = ({ validFromDate, validToDate }: X509Certificate) =>
    validFromDate <= now && now <= validToDate;
  const leaf = new X509Certificate(cert);
  if (!isCurrent(leaf)) return "is expired or not yet valid; check its dates and the clock";
  const blocks = cert.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  const chain = blocks.map((pem) => new X509Certificate(pem));
  // Clients ignore extra certificates, and may already have the issuer of a single one.
  const hasIssuer = chain.some((issuer) => isCurrent(issuer) && leaf.verify(issuer.publicKey));
  return chain.length <= 1 || hasIssuer ? undefined : "is not signed by a valid certificate in that file";
}

/** Loads a listener's certificate and key, reloads them when they are renewed, and reports their expiry. */
export class TlsFileWatcher {
  readonly #watcher: CertificateWatcher<TlsMaterial>;
  readonly #expiry: Disposable;

  /** @throws ServiceError `TlsFiles` */
  constructor(files: TlsFiles, onChange: (material: TlsMaterial) => void, logger: Logger) {
    this.#watcher = new CertificateWatcher<TlsMaterial>({
      name: "TLS certificate",
      paths: [files.chainFile, files.keyFile],
      load(current) {
        const material = readTlsFiles(files);
        // Only a working chain is protected from being replaced.
        if (current === undefined || findChainFault(current) !== undefined) return material;
        const fault = findChainFault(material);
        if (fault === undefined) return material;
        throw new ServiceError("TlsFiles", `the certificate in ${files.chainFile} ${fault}`);
      },
      onChange,
      logger,
    });
    this.#expiry = trackExpiry("tls_server", () => ({ [files.chainFile]: findExpiry(this.material.cert) }));
  }

  /** The certificate and key currently in use. */
  get material(): TlsMaterial {
    return this.#watcher.material;
  }

  close(): void {
    this.#watcher[Symbol.dispose]();
    this.#expiry[Symbol.dispose]();
  }
}
