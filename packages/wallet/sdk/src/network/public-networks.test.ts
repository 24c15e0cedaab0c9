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

test.each([mainnet, testnet])(
  "$name lists an archive for each node of its quorum",
  ({ archives, quorum }) => {
    const hosts = quorum?.nodes.map((node) => new URL(node).hostname);
    expect(archives?.map((url) => url.split("/").at(-2))).toEqual(hosts);
    expect(new Set(hosts).size).toBeGreaterThanOrEqual(5);
  },
);

test.each([0, 5, 11])("rejects a quorum of %i of 10 nodes", (threshold) => {
  const quorum = { threshold, nodes: mainnet.quorum?.nodes ?? [] };
  expect(() => parseNetwork(formatNetwork({ ...mainnet, quorum }))).toThrow("not a majority of its 10 nodes");
});
