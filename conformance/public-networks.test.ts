import { addressOfPrintable, verifyFogAuthority } from "@mobilecoin-ts/account";
import { mainnet, testnet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { describeVectors, loadVectors } from "./vectors.ts";

interface WrapperRow {
  readonly b58: string;
  readonly valid: boolean;
}

describeVectors("b58_wrappers: the public networks", () => {
  test("test network Fog addresses use the same authority as the SDK's accounts", () => {
    const addresses = loadVectors<WrapperRow>("b58_wrappers/wrappers.jsonl")
      .filter(({ valid }) => valid)
      .flatMap(({ b58 }) => addressOfPrintable(b58) ?? [])
      .filter(({ fogReportUrl }) => fogReportUrl === testnet.fog!.reportUrl);
    expect(addresses).not.toHaveLength(0);
    for (const address of addresses) {
      verifyFogAuthority(address, testnet.fog!.authoritySpki);
      expect(() => verifyFogAuthority(address, mainnet.fog!.authoritySpki)).toThrow();
    }
  });
});
