import { bytesToHex, concat, equalBytes } from "@mobilecoin-ts/crypto";
import { LruMap } from "@mobilecoin-ts/runtime";
import { sha256 } from "@noble/hashes/sha2.js";
import { verificationError } from "../error.ts";
import type { Collateral, DcapEvidence } from "../evidence.ts";
import { completeDcapEvidence } from "../session/evidence-payload.ts";
import { anchorOf } from "./anchor.ts";
import { type Certificate, parseCertificate } from "./certificate.ts";
import { requireChainDates, requireCrlDates, type VerifiedChain, verifyChain } from "./chain.ts";
import { parseRevocationList, type RevocationList } from "./crl.ts";
import { type PlatformTcb, pckChainOf, platformTcbOf, SGX_EXTENSION } from "./pck-certificates.ts";
import { parseQeIdentity, type QeIdentity, requireQeReport } from "./qe-identity.ts";
import { parseQuote, type Quote, requireCanonicalQuote } from "./quote.ts";
import { isDebug, type ReportBody } from "./report-body.ts";
import { type AttestationRoot, INTEL_SGX_ROOT } from "./roots.ts";
import { p256Point, verifyP256 } from "./signatures.ts";
import { parseSignedJson, parseStatementTime, requireSignedJson, type SignedJson } from "./signed-json.ts";
import { parseTcbInfo, type TcbInfo, tcbLevelOf } from "./tcb-info.ts";
import { matchIdentity, type TrustedIdentity } from "./trusted-identity.ts";
import { reportDataHash, type VerifiedEvidence, type VerifiedQuote } from "./verified-evidence.ts";

export interface DcapVerificationOptions {
  /** The trusted identities. The first match is used. Verification fails if the list is empty. */
  readonly identities: readonly TrustedIdentity[];
  /** The only trusted root. */
  readonly root: AttestationRoot;
  /** The time at which to check validity periods. If omitted, dates are not checked, because enclaves have no clock. */
  readonly time?: Date;
  /** Whether to accept debug enclaves, whose memory the host can read. */
  readonly allowDebug?: boolean;
  /**
   * The policy for expired revocation lists if `time` is set. `enforceDates` (the default) rejects them, and
   * `reference` accepts them as the reference does.
   */
  readonly crlPolicy?: "enforceDates" | "reference";
  /** The grace period for an expired revocation list, in milliseconds. Defaults to 7 days. */
  readonly crlGrace?: number;
  /**
   * Whether to also perform the checks that the reference omits (end of 05 section 2.11) and reject non-canonical
   * encodings. Defaults to true, except under the reference's simulation root, whose evidence fails these checks.
   */
  readonly strict?: boolean;
}

/**
 * The name of the root that the reference's simulation uses (05 section 2.14). Its key is public, so trusting it means
 * trusting anyone, including debug enclaves.
 */
const REFERENCE_SIMULATION =
  "C=US, ST=CA, L=Santa Clara, O=Intel Corporation, CN=Simulation Intel SGX Attestation Report Signing CA";

/**
 * The default grace period for an expired revocation list. Servers renew collateral every 18 hours, and Intel renews
 * its lists monthly. One week is long enough to cover a holiday outage, while still limiting an attacker's window.
 */
const DEFAULT_CRL_GRACE = 7 * 24 * 3600 * 1000;

const TCB_INFO_VERSION = 3;
const QE_IDENTITY_VERSION = 2;
/** The expected TCB info id. It must be checked, because the same key signs collateral for other technologies. */
const TCB_INFO_ID = "SGX";
const QE_IDENTITY_ID = "QE";

/**
 * Verifies DCAP evidence (05 section 2.11). Checks that a CPU with a genuine key and an acceptable TCB status runs one
 * of the trusted programs, and that the program committed to `reportData`. Throws `AttestationError` for the first step
 * that fails.
 */
export function verifyDcapEvidence(
  evidence: DcapEvidence,
  options: DcapVerificationOptions,
): VerifiedEvidence {
  const { quote, collateral, reportData } = completeDcapEvidence(evidence);
  const verified = verifyDcapQuote(quote, collateral, options);
  const found = verified.reportBody.reportData.subarray(0, 32);
  const wanted = reportDataHash(reportData);
  if (!equalBytes(found, wanted)) {
    throw verificationError(
      "ReportData",
      "report data",
      bytesToHex(found),
      `${bytesToHex(wanted)}, the hash of its contents`,
    );
  }
  return { ...verified, reportData };
}

/**
 * Performs every check of `verifyDcapEvidence` except for the contents of the report data, which the caller must check.
 */
export function verifyDcapQuote(
  quoteBytes: Uint8Array,
  collateral: Collateral,
  rawOptions: DcapVerificationOptions,
): VerifiedQuote {
  const { identities, root } = rawOptions;
  const anchor = anchorOf(root, INTEL_SGX_ROOT);
  const isReferenceSimulation = anchor.subjectText === REFERENCE_SIMULATION;
  const { strict = !isReferenceSimulation } = rawOptions;
  const allowDebug = isReferenceSimulation || rawOptions.allowDebug === true;
  const options = { ...rawOptions, strict };
  const quote = parseQuote(quoteBytes);
  if (strict) requireCanonicalQuote(quote);
  const statements = statementsOf(collateral);
  const pckChain = pckChainOf(quote, strict);
  const leaf = pckChain[0]!;
  const platform = platformTcbOf(leaf);
  const { tcbInfo } = statements;
  const level = tcbLevelOf(tcbInfo, platform);

  const certificates = new ChainChecks(collateral, anchor, options);
  const tcbSigner = certificates.signer("TCB info's chain", collateral.tcbInfoIssuerChain);
  const qeSigner = certificates.signer("QE identity's chain", collateral.qeIdentityIssuerChain);
  certificates.platform(pckChain);
  requireTcbInfo(statements.signedTcbInfo, tcbInfo, tcbSigner, options);
  requireQeIdentity(statements.signedQeIdentity, statements.qeIdentity, qeSigner, options);
  if (strict) requirePlatform(leaf, platform, tcbInfo);
  requireQeReport(quote, statements.qeIdentity);
  requireQuoteSignatures(quote, leaf);
  const identity = matchIdentity(quote.reportBody, level, identities);
  requireProduction(quote.reportBody, allowDebug);
  return {
    reportBody: quote.reportBody,
    identity,
    advisories: level.ids,
    tcbStatus: level.status,
    trust: root.kind,
  };
}

/** Throws `DebugEnclave` for a debug enclave, unless `allowDebug` is true. */
export function requireProduction(body: ReportBody, allowDebug: boolean): void {
  if (!allowDebug && isDebug(body)) {
    throw verificationError(
      "DebugEnclave",
      "attributes",
      "an enclave in debug mode",
      "one in production mode",
    );
  }
}

interface Statements {
  readonly signedTcbInfo: SignedJson;
  readonly tcbInfo: TcbInfo;
  readonly signedQeIdentity: SignedJson;
  readonly qeIdentity: QeIdentity;
}

/** The size of the cache of parsed collateral. Every quote in a network comes with the same documents. */
const COLLATERAL_CACHE_SIZE = 16;
const read = new LruMap<Statements>(COLLATERAL_CACHE_SIZE);

function statementsOf({ tcbInfo: tcbText, qeIdentity: qeText }: Collateral): Statements {
  const key = `${qeText.length}:${qeText}${tcbText}`;
  const known = read.get(key);
  if (known !== undefined) return known;
  const signedQeIdentity = parseSignedJson(qeText, "enclaveIdentity", "QE identity");
  const qeIdentity = parseQeIdentity(signedQeIdentity.node);
  const signedTcbInfo = parseSignedJson(tcbText, "tcbInfo", "TCB info");
  const tcbInfo = parseTcbInfo(signedTcbInfo.node);
  const statements = { signedTcbInfo, tcbInfo, signedQeIdentity, qeIdentity };
  read.set(key, statements);
  return statements;
}

/** Verifies the three certificate chains in the evidence against one root and its revocation list. */
class ChainChecks {
  readonly #anchor: Certificate;
  readonly #rootCrl: RevocationList;
  readonly #pckCrl: RevocationList;
  readonly #options: DcapVerificationOptions;

  constructor(collateral: Collateral, anchor: Certificate, options: DcapVerificationOptions) {
    this.#anchor = anchor;
    this.#options = options;
    this.#rootCrl = parseRevocationList(collateral.rootCaCrl, "root's revocation list");
    this.#pckCrl = parseRevocationList(collateral.pckCrl, "PCK revocation list");
    for (const der of collateral.pckCrlIssuerChain) parseCertificate(der, "PCK CRL issuer chain");
  }

  /**
   * Verifies the chain of a collateral signer and returns the signer's certificate. In strict mode, that certificate
   * must be issued directly by the root and must not be a platform certificate.
   */
  signer(step: string, ders: readonly Uint8Array[]): Certificate {
    const chain = ders.map((der) => parseCertificate(der, step));
    const { path } = this.#verify(step, chain, [this.#rootCrl]);
    const signer = path[0]!;
    if (this.#options.strict !== false && (path.length !== 1 || signer.extensions.has(SGX_EXTENSION))) {
      throw verificationError(
        "CertificatePurpose",
        step,
        `signer "${signer.subjectText}"`,
        "a TCB signing certificate issued directly by the root",
      );
    }
    return signer;
  }

  platform(chain: readonly Certificate[]): void {
    this.#verify("PCK chain", chain, [this.#rootCrl, this.#pckCrl]);
  }

  #verify(step: string, chain: readonly Certificate[], crls: readonly RevocationList[]): VerifiedChain {
    const { time, strict = true, crlPolicy = "enforceDates", crlGrace = DEFAULT_CRL_GRACE } = this.#options;
    const verified = verifyChain({ step, chain, anchor: this.#anchor, crls, strict });
    if (time !== undefined && strict) requireChainDates(step, [...verified.path, this.#anchor], time);
    if (time !== undefined && crlPolicy === "enforceDates") requireCrlDates(step, verified, time, crlGrace);
    return verified;
  }
}

function requireTcbInfo(
  signed: SignedJson,
  info: TcbInfo,
  signer: Certificate,
  { time, strict = true }: DcapVerificationOptions,
): void {
  const step = "TCB info";
  requireSignedJson(signed, signer, step);
  if (info.version !== TCB_INFO_VERSION) {
    throw verificationError("TcbInfoVersion", step, `version ${info.version}`, `${TCB_INFO_VERSION}`);
  }
  if (strict && info.id !== TCB_INFO_ID) {
    throw verificationError("TcbInfoId", step, `id "${info.id}"`, `"${TCB_INFO_ID}"`);
  }
  if (time === undefined) return;
  const from = parseStatementTime(info.issueDate, step);
  const until = parseStatementTime(info.nextUpdate, step);
  if (time < from)
    throw verificationError(
      "TcbInfoNotYetValid",
      step,
      `an issue date in the future (${info.issueDate})`,
      "a current document",
    );
  if (time >= until)
    throw verificationError(
      "TcbInfoExpired",
      step,
      `a document that expired at ${info.nextUpdate}`,
      "a current one",
    );
}

function requireQeIdentity(
  signed: SignedJson,
  identity: QeIdentity,
  signer: Certificate,
  { time, strict = true }: DcapVerificationOptions,
): void {
  const step = "QE identity";
  requireSignedJson(signed, signer, step);
  if (identity.version !== QE_IDENTITY_VERSION) {
    throw verificationError(
      "QeIdentityVersion",
      step,
      `version ${identity.version}`,
      `${QE_IDENTITY_VERSION}`,
    );
  }
  if (strict && identity.id !== QE_IDENTITY_ID) {
    throw verificationError("QeIdentityId", step, `id "${identity.id}"`, `"${QE_IDENTITY_ID}"`);
  }
  if (time === undefined) return;
  const { issueDate: from, nextUpdate: until } = identity;
  if (time < from) {
    throw verificationError(
      "QeIdentityNotYetValid",
      step,
      `an issue date in the future (${from.toISOString()})`,
      "a current document",
    );
  }
  if (time >= until) {
    throw verificationError(
      "QeIdentityExpired",
      step,
      `a document that expired at ${until.toISOString()}`,
      "a current one",
    );
  }
}

function requirePlatform(leaf: Certificate, platform: PlatformTcb, info: TcbInfo): void {
  if (leaf.isAuthority) {
    throw verificationError(
      "CertificatePurpose",
      "PCK chain",
      "a PCK certificate that is an authority",
      "a leaf",
    );
  }
  const pceId = platform.pceId === undefined ? "none" : bytesToHex(platform.pceId);
  if (pceId !== info.pceId.toLowerCase()) {
    throw verificationError(
      "PceIdMismatch",
      "TCB info",
      `PCE id ${info.pceId}`,
      `${pceId} from the PCK certificate`,
    );
  }
}

function requireQuoteSignatures(quote: Quote, leaf: Certificate): void {
  const { publicKey } = leaf;
  if (publicKey.kind !== "ec" || !verifyP256(publicKey.point, quote.qeReportBytes, quote.qeReportSignature)) {
    throw verificationError(
      "SignatureVerification",
      "quoting enclave's report",
      "an invalid signature",
      "a signature by the platform's key (PCK)",
    );
  }
  const found = quote.qeReportBody.reportData;
  const wanted = concat(sha256(concat(quote.attestationKey, quote.authData)), new Uint8Array(32));
  if (!equalBytes(found, wanted)) {
    throw verificationError(
      "QeReportData",
      "quoting enclave's report",
      `report data ${bytesToHex(found)}`,
      `${bytesToHex(wanted)}, the hash of the attestation key`,
    );
  }
  if (!verifyP256(p256Point(quote.attestationKey)!, quote.signedBytes, quote.signature)) {
    throw verificationError(
      "SignatureVerification",
      "quote",
      "an invalid report signature",
      "a signature by the attestation key",
    );
  }
}
