import { dirname, isAbsolute, resolve, sep } from "node:path";
import { pathToFileURL } from "node:url";
import { type AttestationRoot, INTEL_SGX_ROOT, parseTrustedIdentities } from "@mobilecoin-ts/attestation";
import { readAttestationRoot } from "@mobilecoin-ts/attestation/files";
import {
  bool,
  DocumentError,
  hexBytes,
  list,
  mapped,
  optional,
  type ParseOptions,
  readToml,
  refuseValue,
  type Shape,
  struct,
  text,
  withDefault,
} from "@mobilecoin-ts/documents";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { archiveAddress, type MetadataSigners, parseMetadataSigners } from "@mobilecoin-ts/ledger";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { LedgerSyncError } from "../error.ts";
import { type EvidenceJudge, evidenceJudge } from "./evidence-verifier.ts";

/** A watched node. */
interface WatchedSource {
  /** The archive that the node publishes to. */
  readonly txSourceUrl: string;
  /** The URL from which the node's attestation evidence is fetched. */
  readonly consensusClientUrl: ServiceUri | undefined;
  /** The secret (32 bytes) used to create access tokens for the node. */
  readonly authTokenSecret: Uint8Array | undefined;
}

/** A watcher's sources and trust configuration. */
export interface WatcherConfig {
  readonly sources: readonly WatchedSource[];
  /** The evidence verifier, or undefined if no trusted enclaves are configured. */
  readonly judgeEvidence: EvidenceJudge | undefined;
  /** The allowed metadata signers, or undefined if none are configured. */
  readonly metadataSigners: MetadataSigners | undefined;
}

/** The `[attestation]` table, with file paths not yet resolved. */
interface Trust {
  readonly identities: string;
  readonly enclave: string;
  readonly root: string | undefined;
  readonly chainId: string | undefined;
  readonly allowDebug: boolean | undefined;
  readonly strict: boolean | undefined;
}

interface ConfigFile {
  readonly sources: readonly WatchedSource[];
  readonly attestation: Trust | undefined;
  readonly metadataSigners: string | undefined;
}

const filled: Shape<string> = mapped(
  text,
  (value) => {
    if (value === "") throw refuseValue("is empty");
    return value;
  },
  (value) => value,
);

const clientUriShape: Shape<ServiceUri> = mapped(
  text,
  (uri) => {
    try {
      return new ServiceUri("consensusClient", uri);
    } catch (cause) {
      throw refuseValue("is not an mc:// or insecure-mc:// URI", cause);
    }
  },
  (uri) => uri.href,
);

const trustShape: Shape<Trust> = struct<Trust>({
  identities: ["trusted_identities", filled],
  enclave: ["enclave", withDefault(filled, () => "consensus")],
  root: ["root", optional(filled)],
  chainId: ["chain_id", optional(filled)],
  allowDebug: ["allow_debug", optional(bool)],
  strict: ["strict", optional(bool)],
});

/** @param directory the base directory for relative archive paths. */
function configShape(directory: string): Shape<ConfigFile> {
  const source = struct<WatchedSource>({
    txSourceUrl: [
      "tx_source_url",
      mapped(
        filled,
        (location) => archiveUrlOf(location, directory),
        (url) => url,
      ),
    ],
    consensusClientUrl: ["consensus_client_url", optional(clientUriShape)],
    authTokenSecret: ["consensus_client_auth_token_secret", optional(hexBytes(32))],
  });
  return struct<ConfigFile>({
    sources: ["sources", withDefault(list(source), () => [])],
    attestation: ["attestation", optional(trustShape)],
    metadataSigners: ["metadata_signers", optional(filled)],
  });
}

/**
 * Returns an archive's URL. The database identifies archives by URL, so a URL is left unchanged apart from a trailing
 * slash.
 */
function archiveUrlOf(location: string, directory: string): string {
  if (isAbsolute(location) || /^\.{1,2}\//.test(location.replace(sep, "/")))
    return pathToFileURL(`${resolve(directory, location)}/`).href;
  try {
    archiveAddress(location);
  } catch (cause) {
    throw refuseValue("is not a URL or a path such as ./archive or /srv/archive", cause);
  }
  return location.endsWith("/") || location.includes("?") ? location : `${location}/`;
}

function invalid(reason: string, cause?: unknown): LedgerSyncError<"watcher"> {
  return new LedgerSyncError("watcher", "InvalidConfig", reason, { cause });
}

/**
 * Reads a watcher's TOML configuration: the reference's `sources` list (03 section 2.13) and the trust settings. Paths are
 * relative to the directory of the configuration file.
 *
 * ```toml
 * metadata_signers = "metadata-signers.toml"       # 03 section 2.6.1; if omitted, any signer is accepted
 *
 * [[sources]]
 * tx_source_url = "https://archive1.example/"      # or a directory path
 * consensus_client_url = "mc://node1.example:443/" # optional
 *
 * [attestation]                                    # if omitted, evidence is stored but not verified
 * trusted_identities = "trusted-identities.json"   # 05 section 2.13
 * root = "development-root.pem"                    # defaults to Intel's root
 * ```
 *
 * `attestation` also accepts `enclave` (a name in the identities file, `consensus` by default), `chain_id` (`main` and
 * `test` do not allow a development root), `allow_debug` and `strict`.
 *
 * Unknown fields are rejected, because a typo could disable a check. Unknown fields in the signer list are only reported to
 * `onWarning`, because the reference implementation reads that file too.
 *
 * @throws LedgerSyncError area `watcher`: `InvalidConfig`, with the file and the location of the problem.
 */
export async function readWatcherConfig(
  file: string,
  options: Pick<ParseOptions, "onWarning"> = {},
): Promise<WatcherConfig> {
  const directory = dirname(resolve(file));
  const { sources, attestation, metadataSigners } = reading(() =>
    readToml(readTextFile(file), configShape(directory), { name: file, strict: true }),
  );
  if (sources.length === 0) {
    throw invalid(
      `${file}: no sources are configured; add [[sources]] with a tx_source_url for each node to watch`,
    );
  }
  const urls = sources.map(({ txSourceUrl }) => txSourceUrl);
  const twice = urls.find((url, i) => urls.indexOf(url) !== i);
  if (twice !== undefined) throw invalid(`${file}: ${twice} is listed twice`);
  return {
    sources,
    judgeEvidence: attestation && (await loadEvidenceVerifier(attestation, directory)),
    metadataSigners:
      metadataSigners === undefined ? undefined : signersOf(resolve(directory, metadataSigners), options),
  };
}

/** Runs `read` and converts a `DocumentError`, which already includes the location, into an `InvalidConfig` error. */
function reading<T>(read: () => T): T {
  try {
    return read();
  } catch (cause) {
    if (!(cause instanceof DocumentError)) throw cause;
    throw invalid(cause.message, cause);
  }
}

async function loadEvidenceVerifier(
  { identities, enclave, root, chainId, allowDebug, strict }: Trust,
  directory: string,
): Promise<EvidenceJudge> {
  const file = resolve(directory, identities);
  const json = reading(() => readTextFile(file));
  try {
    return evidenceJudge({
      identities: parseTrustedIdentities(json, { name: file }).forEnclave(enclave),
      root: await rootOf(root, directory),
      ...(chainId === undefined ? {} : { chainId }),
      ...(allowDebug === undefined ? {} : { allowDebug }),
      ...(strict === undefined ? {} : { strict }),
    });
  } catch (cause) {
    throw invalid(`invalid [attestation] settings: ${reasonOf(cause)}`, cause);
  }
}

async function rootOf(file: string | undefined, directory: string): Promise<AttestationRoot> {
  return file === undefined ? INTEL_SGX_ROOT : readAttestationRoot(resolve(directory, file));
}

function signersOf(file: string, options: Pick<ParseOptions, "onWarning">): MetadataSigners {
  const content = reading(() => readTextFile(file));
  try {
    return parseMetadataSigners(file, content, siblingFiles(dirname(file)), options);
  } catch (cause) {
    throw invalid(reasonOf(cause), cause);
  }
}

function siblingFiles(directory: string) {
  return (path: string): string | undefined => {
    try {
      return readTextFile(resolve(directory, path));
    } catch {
      return undefined;
    }
  };
}
