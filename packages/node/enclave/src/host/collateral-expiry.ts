import {
  AttestationError,
  type Collateral,
  parseQeIdentity,
  parseQuote,
  parseRevocationList,
  parseSignedJson,
  parseTcbInfo,
  pckChainOf,
} from "@mobilecoin-ts/attestation";
import { findExpiry } from "@mobilecoin-ts/service";

/** The expiry date of each part of the collateral, in milliseconds since the Unix epoch. */
export type CollateralExpiry = Readonly<Record<string, number>>;

/** Returns the dates after which clients may reject evidence. Parts without a date are omitted. */
export function readCollateralExpiry(quote: Uint8Array, collateral: Collateral): CollateralExpiry {
  const { tcbInfo, qeIdentity, pckCrlIssuerChain, tcbInfoIssuerChain, qeIdentityIssuerChain } = collateral;
  const readers = {
    tcb_info: () => Date.parse(parseTcbInfo(parseSignedJson(tcbInfo, "tcbInfo", "TCB info").node).nextUpdate),
    qe_identity: () =>
      parseQeIdentity(parseSignedJson(qeIdentity, "enclaveIdentity", "QE identity").node).nextUpdate,
    root_ca_crl: () => parseRevocationList(collateral.rootCaCrl).nextUpdate,
    pck_crl: () => parseRevocationList(collateral.pckCrl).nextUpdate,
    pck_chain: () => findExpiry(pckChainOf(parseQuote(quote), false).map(({ der }) => der)),
    issuer_chains: () =>
      Math.min(...[pckCrlIssuerChain, tcbInfoIssuerChain, qeIdentityIssuerChain].map(findExpiry)),
  };
  const expiry: Record<string, number> = {};
  for (const [part, read] of Object.entries(readers)) {
    try {
      const expiresAt = Number(read());
      if (Number.isFinite(expiresAt)) expiry[part] = expiresAt;
    } catch (error) {
      // The enclave decides whether evidence is valid, so an unreadable date must not fail the renewal.
      if (!(error instanceof AttestationError)) throw error;
    }
  }
  return expiry;
}
