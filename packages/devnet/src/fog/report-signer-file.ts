import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { encodeEd25519PrivateDer, encodePem } from "@mobilecoin-ts/crypto";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { createDevelopmentReportSigner, type ReportSigner } from "@mobilecoin-ts/fog";
import { parseReportSigner } from "@mobilecoin-ts/fog-report";
import { pathExists, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { REPORT_CHAIN_FILE } from "./fog-info.ts";

/**
 * Loads the report server's signing key and certificate chain, creating them on first use. They must be persisted
 * because, as in production, each Fog address contains a signature over the chain's root.
 */
export async function loadOrCreateReportSigner(directory: string): Promise<ReportSigner> {
  const chainFile = join(directory, REPORT_CHAIN_FILE);
  const keyFile = join(directory, "report-key.pem");
  if (!pathExists(chainFile) || !pathExists(keyFile)) {
    const { chain, privateKey } = await createDevelopmentReportSigner(new Date());
    mkdirSync(directory, { recursive: true });
    writeFileAtomicallySync(keyFile, encodePem("PRIVATE KEY", encodeEd25519PrivateDer(privateKey)), {
      secret: true,
    });
    writeFileAtomicallySync(
      chainFile,
      chain.map((certificate) => encodePem("CERTIFICATE", certificate)).join(""),
    );
  }
  return parseReportSigner(readTextFile(chainFile), readTextFile(keyFile), new Date());
}
