import type { Collateral } from "@mobilecoin-ts/attestation";
import { bytesToHex } from "@mobilecoin-ts/crypto";

/** A collateral service's response for one path (relative to `/sgx/certification/v4/`, without the query string). */
export interface CollateralAnswer {
  readonly body: Uint8Array | string;
  readonly headers: Readonly<Record<string, string>>;
}

/** Returns the responses with which a PCCS would serve this collateral, by path (05 section 5.1). */
export function collateralAnswers(collateral: Collateral): Record<string, CollateralAnswer> {
  return {
    pckcrl: {
      body: collateral.pckCrl,
      headers: { "SGX-PCK-CRL-Issuer-Chain": pem(collateral.pckCrlIssuerChain) },
    },
    rootcacrl: { body: bytesToHex(collateral.rootCaCrl), headers: {} },
    tcb: {
      body: collateral.tcbInfo,
      headers: { "TCB-Info-Issuer-Chain": pem(collateral.tcbInfoIssuerChain) },
    },
    "qe/identity": {
      body: collateral.qeIdentity,
      headers: { "SGX-Enclave-Identity-Issuer-Chain": pem(collateral.qeIdentityIssuerChain) },
    },
  };
}

function pem(chain: readonly Uint8Array[]): string {
  const blocks = chain.map(
    (der) =>
      `-----BEGIN CERTIFICATE-----\n${Buffer.from(der).toString("base64")}\n-----END CERTIFICATE-----\n`,
  );
  return encodeURIComponent(blocks.join(""));
}
