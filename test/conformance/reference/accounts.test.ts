import {
  AccountKey,
  apiPublicAddressCodec,
  decodeAccountKey,
  decodeApiAccountKey,
  encodeAccountKey,
  publicAddressCodec,
  publicAddressFromApi,
  publicAddressToApi,
  shortAddressHash,
  verifyFogAuthority,
} from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "../vector-sets.ts";

interface AccountRow {
  readonly name: string;
  readonly mnemonic: string | null;
  readonly account_index: number | null;
  readonly root_entropy: string | null;
  readonly fog_report_url: string | null;
  readonly fog_report_id: string | null;
  readonly fog_authority_spki: string | null;
  readonly subaddress_index: string;
  readonly account_key: string;
  readonly public_address: string;
  readonly public_address_api: string;
  readonly short_address_hash: string;
}

function accountOf(row: AccountRow): AccountKey {
  const fog =
    row.fog_report_url === null
      ? undefined
      : {
          reportUrl: row.fog_report_url,
          reportId: row.fog_report_id ?? "",
          authoritySpki: hexToBytes(row.fog_authority_spki ?? ""),
        };
  return row.mnemonic === null
    ? AccountKey.fromRootEntropy(hexToBytes(row.root_entropy ?? ""), fog)
    : AccountKey.fromMnemonic(row.mnemonic, row.account_index ?? 0, fog);
}

describe("reference: accounts", () => {
  test.each(referenceVectors.rows<AccountRow>("accounts/reference_accounts.jsonl"))("$name", (row) => {
    const account = accountOf(row);
    expect(bytesToHex(encodeAccountKey(account))).toBe(row.account_key);
    for (const decode of [decodeAccountKey, decodeApiAccountKey]) {
      expect(bytesToHex(encodeAccountKey(decode(hexToBytes(row.account_key))))).toBe(row.account_key);
    }

    const address = account.subaddress(BigInt(row.subaddress_index));
    expect(bytesToHex(publicAddressCodec.encode(address))).toBe(row.public_address);
    expect(publicAddressCodec.decode(hexToBytes(row.public_address))).toEqual(address);
    expect(bytesToHex(apiPublicAddressCodec.encode(publicAddressToApi(address), "wire"))).toBe(
      row.public_address_api,
    );
    const received = apiPublicAddressCodec.decode(hexToBytes(row.public_address_api), { form: "wire" });
    expect(publicAddressFromApi(received)).toEqual(address);
    expect(bytesToHex(shortAddressHash(address))).toBe(row.short_address_hash);
    if (row.fog_authority_spki !== null) verifyFogAuthority(address, hexToBytes(row.fog_authority_spki));
  });
});
