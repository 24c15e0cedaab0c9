import { formatNetwork, mainnet, type Network, parseNetwork, testnet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { isSameNetwork, networkKind } from "./network-kind.ts";

test.each<[string, Network, string]>([
  ["the main network", mainnet, "main"],
  ["the main network behind a gateway", { ...mainnet, name: "Ours", consensus: ["mc://a.example/"] }, "main"],
  ["the test network under the main network's name", { ...testnet, name: mainnet.name }, "test"],
  ["a development root", { ...mainnet, developmentRoot: new Uint8Array(1) }, "development"],
  ["another chain id", { ...mainnet, chainId: "other" }, "custom"],
  [
    "an additional trusted enclave",
    {
      ...mainnet,
      trust: { ...mainnet.trust, fogView: [...mainnet.trust.fogView, ...mainnet.trust.fogLedger] },
    },
    "custom",
  ],
])("classifies %s", (_, network, kind) => {
  expect(networkKind(network)).toBe(kind);
});

test("recognizes the public networks when they are read from a file", () => {
  expect(networkKind(parseNetwork(formatNetwork(mainnet)))).toBe("main");
  expect(networkKind(parseNetwork(formatNetwork(testnet)))).toBe("test");
});

test("distinguishes a gateway from the network that it is named after", () => {
  expect(isSameNetwork(mainnet, parseNetwork(formatNetwork(mainnet)))).toBe(true);
  expect(isSameNetwork(mainnet, { ...mainnet, consensus: ["mc://gateway.example/"] })).toBe(false);
});
