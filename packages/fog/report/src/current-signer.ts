import { parseCertificate } from "@mobilecoin-ts/attestation";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import type { ReportSigner } from "@mobilecoin-ts/fog";
import { CertificateWatcher, findExpiry, type Logger, trackExpiry } from "@mobilecoin-ts/service";
import { referenceRejection } from "./reference-rejection.ts";
import { parseReportSigner, SigningFilesError } from "./signing-files.ts";

/** The paths of the PEM files that `parseReportSigner` accepts. */
export interface SigningFiles {
  readonly chainFile: string;
  readonly keyFile: string;
}

/**
 * The signer that a report server uses. It follows renewals of the signing files, and reports the chain's expiry. A renewal
 * for the existing key replaces only the chain, so the two files match throughout.
 */
export class CurrentSigner implements Disposable {
  readonly #parts = new DisposableStack();
  readonly #logger: Logger;
  readonly #source: { readonly material: ReportSigner };
  #expiresAt = 0;
  #wasExpired = false;

  /** @throws SigningFilesError, or the error from reading a file. */
  constructor(signer: ReportSigner | SigningFiles, logger: Logger) {
    this.#logger = logger;
    this.#source = "chainFile" in signer ? this.#parts.use(this.#watch(signer)) : { material: signer };
    this.#inspect(this.signer);
    const name = "chainFile" in signer ? signer.chainFile : "memory";
    this.#parts.use(trackExpiry("report_chain", () => ({ [name]: this.#expiresAt })));
  }

  get signer(): ReportSigner {
    return this.#source.material;
  }

  /** Returns whether a certificate in the chain has expired, and logs an error when that first happens. */
  checkExpired(): boolean {
    const isExpired = Date.now() > this.#expiresAt;
    if (isExpired && !this.#wasExpired) {
      this.#logger.error(
        { expiredAt: new Date(this.#expiresAt).toISOString() },
        "the report certificate chain has expired, so senders reject the reports; renew it",
      );
    }
    this.#wasExpired = isExpired;
    return isExpired;
  }

  [Symbol.dispose](): void {
    this.#parts.dispose();
  }

  #watch(files: SigningFiles): CertificateWatcher<ReportSigner> {
    return new CertificateWatcher<ReportSigner>({
      name: "report certificate",
      paths: [files.chainFile, files.keyFile],
      load: (current) => loadSigner(files, current),
      onChange: (signer) => this.#inspect(signer),
      logger: this.#logger,
    });
  }

  #inspect({ chain }: ReportSigner): void {
    this.#expiresAt = findExpiry(chain);
    const reason = referenceRejection(chain, new Date());
    if (reason === undefined) return;
    this.#logger.warn(
      { reason },
      "wallets built on the reference implementation will reject the certificate chain",
    );
  }
}

/**
 * Follows the signing files for a server that also works without them. Its `material` is undefined until they are valid. The
 * report server reports the chain's expiry and any other problem with it.
 */
export function watchOptionalSigner(
  files: SigningFiles,
  logger: Logger,
): CertificateWatcher<ReportSigner | undefined> {
  let isStarting = true;
  const watcher = new CertificateWatcher<ReportSigner | undefined>({
    name: "report certificate",
    paths: [files.chainFile, files.keyFile],
    load(current) {
      try {
        return loadSigner(files, current);
      } catch (error) {
        // The watcher's first poll reads the files again, logs the error, and keeps retrying.
        if (isStarting) return undefined;
        throw error;
      }
    },
    onChange() {},
    logger,
  });
  isStarting = false;
  return watcher;
}

function loadSigner({ chainFile, keyFile }: SigningFiles, current: ReportSigner | undefined): ReportSigner {
  const signer = parseReportSigner(readTextFile(chainFile), readTextFile(keyFile), new Date());
  const readRootKey = ({ chain }: ReportSigner) => parseCertificate(chain.at(-1)!).spki;
  if (current === undefined || equalBytes(readRootKey(current), readRootKey(signer))) return signer;
  throw new SigningFilesError(
    "Chain",
    `${chainFile} has a different root key, which existing addresses do not endorse; use the same root, or restart the server to change it`,
  );
}
