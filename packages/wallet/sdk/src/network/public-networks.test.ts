import { INTEL_SGX_ROOT } from "@mobilecoin-ts/attestation";
import { expect, test } from "vitest";
import { mainnet } from "./mainnet.ts";
import { formatNetwork, parseNetwork } from "./network-file.ts";
import { testnet } from "./testnet.ts";

test.each([mainnet, testnet])(
  "$name is a valid network description and has an identity for every enclave",
  (network) => {
    expect(parseNetwork(formatNetwork(network), { strict: true })).toEqual(network);
    for (const identities of Object.values(network.trust)) expect(identities).not.toHaveLength(0);
  },
);

test("rejects a development root in a public network", () => {
  const { der } = INTEL_SGX_ROOT;
  expect(() => parseNetwork(formatNetwork({ ...testnet, developmentRoot: der }))).toThrow(
    "the document has a development_root, which a public network must not have",
  );
  const local = { ...testnet, chainId: "local", developmentRoot: der };
  expect(parseNetwork(formatNetwork(local))).toEqual(local);
});
