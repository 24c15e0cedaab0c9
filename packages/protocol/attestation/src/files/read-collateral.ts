import { X509Certificate } from "node:crypto";
import { readFile } from "node:fs/promises";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { AttestationError } from "../error.ts";
import type { Collateral } from "../evidence.ts";
import { textOf } from "./decode-text.ts";

/** The paths of the files that make up the collateral. */
export interface CollateralFiles {
  /** The files of the chain, in leaf-first order. Each holds one DER certificate or any number of PEM certificates. */
  readonly pckCrlIssuerChain: readonly string[];
  /** The root CA's revocation list, in DER. */
  readonly rootCaCrl: string;
  /** The PCK revocation list, in DER. */
  readonly pckCrl: string;
  readonly tcbInfoIssuerChain: readonly string[];
  /** The signed JSON, which must not be reformatted. */
  readonly tcbInfo: string;
  readonly qeIdentityIssuerChain: readonly string[];
  readonly qeIdentity: string;
}

const PEM_CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;

/**
 * Reads collateral from files, such as those written by another implementation's simulation or by a caching service.
 * Throws `InvalidContents` if a chain file has no certificates, and the system error if a file cannot be read.
 */
export async function readCollateral(files: CollateralFiles): Promise<Collateral> {
  return {
    pckCrlIssuerChain: await readChain(files.pckCrlIssuerChain),
    rootCaCrl: new Uint8Array(await readFile(files.rootCaCrl)),
    pckCrl: new Uint8Array(await readFile(files.pckCrl)),
    tcbInfoIssuerChain: await readChain(files.tcbInfoIssuerChain),
    tcbInfo: readTextFile(files.tcbInfo),
    qeIdentityIssuerChain: await readChain(files.qeIdentityIssuerChain),
    qeIdentity: readTextFile(files.qeIdentity),
  };
}

async function readChain(files: readonly string[]): Promise<Uint8Array[]> {
  return (await Promise.all(files.map(readCertificates))).flat();
}

async function readCertificates(file: string): Promise<Uint8Array[]> {
  const content = await readFile(file);
  const blocks = textOf(content)?.match(PEM_CERTIFICATE);
  try {
    return (blocks ?? [content]).map((block) => Uint8Array.from(new X509Certificate(block).raw));
  } catch (cause) {
    throw new AttestationError(
      "InvalidContents",
      `collateral ${file}: found no certificate, expected one DER certificate or a list of PEM certificates`,
      { cause, data: { field: file } },
    );
  }
}
