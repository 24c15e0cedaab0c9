import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { AccountKey } from "./account-key.ts";
import { AccountError } from "./error.ts";
import { accountKeyOfKeyFile, formatKeyFile, type KeyFile } from "./key-file.ts";
import { mnemonicFromEntropy } from "./mnemonic.ts";
import { parseKeyFile } from "./parse-key-file.ts";
import { privateKeysFromRootEntropy } from "./root-entropy.ts";

const mnemonic = mnemonicFromEntropy(new Uint8Array(32));
const fog = { reportUrl: "fog://example.com", reportId: "id", authoritySpki: Uint8Array.of(0x30, 0) };
const rootEntropy = new Uint8Array(32).fill(7);

describe("key files", () => {
  test("round trip in both forms, with and without Fog", () => {
    const files: KeyFile[] = [
      { kind: "mnemonic", mnemonic, accountIndex: 3 },
      { kind: "mnemonic", mnemonic, accountIndex: 0, fog },
      { kind: "rootEntropy", rootEntropy },
      { kind: "rootEntropy", rootEntropy, fog },
      { kind: "privateKeys", keys: privateKeysFromRootEntropy(rootEntropy) },
      { kind: "privateKeys", keys: privateKeysFromRootEntropy(rootEntropy), fog },
    ];
    for (const file of files) expect(parseKeyFile(formatKeyFile(file))).toEqual(file);
  });

  test("yield the account that they describe", () => {
    const account = accountKeyOfKeyFile({ kind: "mnemonic", mnemonic, accountIndex: 3, fog });
    expect(account.equals(AccountKey.fromMnemonic(mnemonic, 3, fog))).toBe(true);
    expect(
      accountKeyOfKeyFile({ kind: "rootEntropy", rootEntropy }).equals(
        AccountKey.fromRootEntropy(rootEntropy),
      ),
    ).toBe(true);
  });

  test("are written in the reference's format", () => {
    expect(JSON.parse(formatKeyFile({ kind: "mnemonic", mnemonic, accountIndex: 0 }))).toEqual({
      mnemonic,
      account_index: 0,
      fog_report_url: null,
      fog_report_id: null,
      fog_authority_spki: null,
    });
    expect(JSON.parse(formatKeyFile({ kind: "rootEntropy", rootEntropy, fog }))).toEqual({
      root_entropy: [...rootEntropy],
      fog_url: "fog://example.com",
      fog_report_id: "id",
      fog_authority_spki: [0x30, 0],
    });
  });

  test("have no Fog if the mnemonic form omits the Fog fields", () => {
    expect(parseKeyFile(JSON.stringify({ mnemonic, account_index: 1 }))).toEqual({
      kind: "mnemonic",
      mnemonic,
      accountIndex: 1,
    });
  });

  test("require both the Fog URL and the authority key, or neither", () => {
    for (const half of [
      { ...fog, reportUrl: "" },
      { ...fog, authoritySpki: new Uint8Array(0) },
    ]) {
      expect(() => formatKeyFile({ kind: "mnemonic", mnemonic, accountIndex: 0, fog: half })).toThrow(
        expect.objectContaining({ code: "MissingFogDetails" }),
      );
    }
  });

  test("are not written with an invalid phrase", () => {
    expect(() => formatKeyFile({ kind: "mnemonic", mnemonic: "abandon", accountIndex: 0 })).toThrow(
      expect.objectContaining({ code: "InvalidMnemonic" }),
    );
  });

  test("arbitrary JSON is parsed or rejected with a typed error", async () => {
    const fields = fc.record(
      {
        mnemonic: fc.oneof(fc.constant(mnemonic), fc.jsonValue()),
        account_index: fc.oneof(fc.nat(), fc.jsonValue()),
        root_entropy: fc.jsonValue(),
        entropy: fc.oneof(fc.constant("00".repeat(32)), fc.jsonValue()),
        key_derivation_version: fc.oneof(fc.constantFrom("1", "2"), fc.jsonValue()),
        view_private_key: fc.oneof(fc.constant("07".repeat(32)), fc.jsonValue()),
        spend_private_key: fc.oneof(
          fc.constant("ff".repeat(32)),
          fc.constant("07".repeat(32)),
          fc.jsonValue(),
        ),
        account_key: fc.jsonValue(),
        fog_report_url: fc.jsonValue(),
        fog_authority_spki: fc.oneof(fc.array(fc.nat(255)), fc.jsonValue()),
      },
      { requiredKeys: [] },
    );
    await fc.assert(
      fc.property(fc.oneof(fields, fc.jsonValue()), (value) => {
        try {
          parseKeyFile(JSON.stringify(value));
        } catch (error) {
          expect(error).toBeInstanceOf(AccountError);
        }
      }),
    );
  });
});
