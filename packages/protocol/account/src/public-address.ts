import { bytesToHex, type Digestible, d, digest32, equalBytes } from "@mobilecoin-ts/crypto";

/**
 * A recipient's public keys and Fog details.
 *
 * For an address that comes from an account key, a wallet, a payment, a history entry, a printable code or an address file,
 * `String(address)` returns the printable base58 address. Copies made by spreading or cloning are plain data: encode them with `encodePrintable`.
 */
export interface PublicAddress {
  /** The view public key (32 bytes, `C` in the protocol). */
  readonly viewPublicKey: Uint8Array;
  /** The spend public key (32 bytes, `D` in the protocol). */
  readonly spendPublicKey: Uint8Array;
  /**
   * The Fog report URL, or an empty string if the recipient does not use Fog. Keep it exactly as written, and never
   * normalize it.
   */
  readonly fogReportUrl: string;
  /** The id that selects one of the report server's reports. It is usually an empty string. */
  readonly fogReportId: string;
  /** The 64-byte Ristretto signature of the Fog authority's key. Empty if the recipient does not use Fog. */
  readonly fogAuthoritySig: Uint8Array;
}

/** The length of a short address hash, in bytes. */
export const SHORT_ADDRESS_HASH_LENGTH = 16;

/**
 * The digest schema of an address.
 *
 * @see 01 section 2.13.4
 */
export const publicAddressDigestible: Digestible<PublicAddress> = d.struct<PublicAddress>("PublicAddress", [
  ["view_public_key", d.ristretto],
  ["spend_public_key", d.ristretto],
  ["fog_report_url", d.str, { neverOmit: true }],
  ["fog_report_id", d.str, { neverOmit: true }],
  ["fog_authority_sig", d.bytes, { neverOmit: true }],
]);

/**
 * Returns the 16-byte hash that identifies an address in memos. Compare it with `equalBytes`, and display it as
 * lowercase hex.
 */
export function shortAddressHash(address: PublicAddress): Uint8Array {
  return digest32("mc-address", publicAddressDigestible, address).slice(0, SHORT_ADDRESS_HASH_LENGTH);
}

/** Returns whether two addresses are equal in every field. */
export function addressesEqual(a: PublicAddress, b: PublicAddress): boolean {
  return (
    equalBytes(a.viewPublicKey, b.viewPublicKey) &&
    equalBytes(a.spendPublicKey, b.spendPublicKey) &&
    a.fogReportUrl === b.fogReportUrl &&
    a.fogReportId === b.fogReportId &&
    equalBytes(a.fogAuthoritySig, b.fogAuthoritySig)
  );
}

/**
 * Formats an address for logs: `MOB`, both keys in uppercase hex (spend key first), the Fog URL and the report id. Do
 * not show this format to users.
 */
export function describeAddress(address: PublicAddress): string {
  const keys = bytesToHex(address.spendPublicKey) + bytesToHex(address.viewPublicKey);
  const url = address.fogReportUrl === "" ? "" : `:'${address.fogReportUrl}'`;
  const id = address.fogReportId === "" ? "" : `#${address.fogReportId}`;
  return `MOB${keys.toUpperCase()}${url}${id}`;
}
