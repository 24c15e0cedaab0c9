import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { formatNetwork, testnet } from "@mobilecoin-ts/sdk";
import { afterAll, afterEach, expect, test, vi } from "vitest";
import { networkInEnvironment } from "./network-in-environment.ts";

const directory = mkdtempSync(join(tmpdir(), "network-in-environment-"));
const described = join(directory, "wallet-network.json");
const peers = join(directory, "network.toml");
const laterPeers = join(directory, "later.toml");
writeFileSync(laterPeers, "version = 2\n");
writeFileSync(described, formatNetwork(testnet));
writeFileSync(
  peers,
  "broadcast_peers = []\ntx_source_urls = []\n[quorum_set]\nthreshold = 0\nmembers = []\n",
);

afterEach(() => {
  vi.unstubAllEnvs();
});
afterAll(() => {
  rmSync(directory, { recursive: true });
});

test.for([
  ["a network name", "testnet", "testnet"],
  ["a network description file", described, described],
  ["a consensus node's peer file, which is ignored", peers, undefined],
  ["a peer file of a later format, which is ignored", laterPeers, undefined],
  ["a missing file, which is reported later", "/nowhere.json", "/nowhere.json"],
  ["nothing", undefined, undefined],
] as const)("handles MC_NETWORK set to %s", ([, value, network]) => {
  vi.stubEnv("MC_NETWORK", value);
  expect(networkInEnvironment()).toBe(network);
});
