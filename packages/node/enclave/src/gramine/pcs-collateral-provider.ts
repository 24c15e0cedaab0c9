import { type Collateral, parseQuote, pckChainOf, platformTcbOf } from "@mobilecoin-ts/attestation";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { EnclaveError } from "../error.ts";
import {
  type CollateralAnswer,
  CollateralService,
  type CollateralServiceOptions,
} from "./collateral-service.ts";

const CERTIFICATE = /-----BEGIN CERTIFICATE-----([A-Za-z0-9+/=\s]+?)-----END CERTIFICATE-----/g;
const DER_SEQUENCE = 0x30;

export interface PcsCollateralProviderOptions extends CollateralServiceOptions {
  /**
   * The URL of the root CA's revocation list. Defaults to the `rootcacrl` endpoint of a PCCS. Intel's PCS does not have
   * that endpoint.
   */
  readonly rootCrlUrl?: string;
}

/** Fetches the collateral for a quote from a PCCS or Intel's PCS, using API version 4 (05 section 5.1). */
export class PcsCollateralProvider {
  readonly #service: CollateralService;
  readonly #rootCrl: string;

  constructor({ rootCrlUrl = "rootcacrl", ...service }: PcsCollateralProviderOptions) {
    this.#service = new CollateralService(service);
    this.#rootCrl = rootCrlUrl;
  }

  /**
   * Returns the collateral needed to verify a quote.
   *
   * @param quote A quote from the platform whose collateral is needed.
   * @throws EnclaveError `Collateral` if the service does not respond or the response is invalid. `retryAfterMs` is set
   * if a retry may succeed.
   * @throws AttestationError if the quote has no certificate chain.
   */
  async collateral(quote: Uint8Array, signal?: AbortSignal): Promise<Collateral> {
    const [leaf, authority] = pckChainOf(parseQuote(quote), false);
    const ca = ["platform", "processor"].find((kind) =>
      authority?.subjectText.toLowerCase().includes(`pck ${kind} ca`),
    );
    if (leaf === undefined || ca === undefined) {
      throw new EnclaveError(
        "Collateral",
        `the quote's certificate was issued by ${authority?.subjectText ?? "an unknown issuer"}, expected a PCK platform CA or a PCK processor CA`,
      );
    }
    const fmspc = bytesToHex(platformTcbOf(leaf).fmspc);
    const [pckCrl, rootCaCrl, tcbInfo, qeIdentity] = await Promise.all([
      this.#service.get(`pckcrl?ca=${ca}&encoding=der`, signal),
      this.#service.get(this.#rootCrl, signal),
      this.#service.get(`tcb?fmspc=${fmspc}`, signal),
      this.#service.get("qe/identity", signal),
    ]);
    return {
      pckCrlIssuerChain: chainIn(pckCrl, "SGX-PCK-CRL-Issuer-Chain"),
      rootCaCrl: revocationListIn(rootCaCrl),
      pckCrl: revocationListIn(pckCrl),
      tcbInfoIssuerChain: chainIn(tcbInfo, "TCB-Info-Issuer-Chain", "SGX-TCB-Info-Issuer-Chain"),
      // Keep the text unmodified, because the signatures cover its exact bytes.
      tcbInfo: textIn(tcbInfo),
      qeIdentityIssuerChain: chainIn(qeIdentity, "SGX-Enclave-Identity-Issuer-Chain"),
      qeIdentity: textIn(qeIdentity),
    };
  }
}

/**
 * Returns the certificates in a header that holds URL-encoded PEM. `legacyName` is the header's name in API version 3,
 * which some caches still use.
 */
function chainIn({ url, headers }: CollateralAnswer, name: string, legacyName = name): Uint8Array[] {
  let pem: string;
  try {
    pem = decodeURIComponent(headers.get(name) ?? headers.get(legacyName) ?? "");
  } catch (cause) {
    throw new EnclaveError("Collateral", `${url} returned a malformed ${name} header`, { cause });
  }
  const chain = [...pem.matchAll(CERTIFICATE)].map((found) =>
    Uint8Array.from(Buffer.from(found[1] ?? "", "base64")),
  );
  if (chain.length === 0) {
    throw new EnclaveError("Collateral", `${url} returned no certificates in the ${name} header`);
  }
  return chain;
}

/**
 * Returns a revocation list as DER. The response may be raw DER or hex-encoded DER, which a PCCS uses for the root CA's
 * list.
 */
function revocationListIn({ url, body }: CollateralAnswer): Uint8Array {
  if (body[0] === DER_SEQUENCE && body[1] !== undefined && body[1] >= 0x80) return body;
  const text = textIn({ url, body }).trim();
  if (!/^30([0-9a-f]{2})+$/i.test(text)) {
    throw new EnclaveError(
      "Collateral",
      `${url} returned an invalid revocation list: expected DER or hex-encoded DER`,
    );
  }
  return Uint8Array.from(Buffer.from(text, "hex"));
}

function textIn({ url, body }: Pick<CollateralAnswer, "url" | "body">): string {
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(body);
  } catch (cause) {
    throw new EnclaveError("Collateral", `${url} returned a response that is not valid UTF-8`, { cause });
  }
}
