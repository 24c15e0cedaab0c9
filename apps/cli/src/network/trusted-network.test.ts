import { archivesOf, peersOf } from "@mobilecoin-ts/operations/chain";
import { mainnet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { withOverrides } from "./trusted-network.ts";

test("specified peers and archives replace those of the preset", () => {
  const peer = ["mc://node.test/"];
  expect(peersOf(withOverrides(mainnet, { chainId: "main", peer }))).toEqual({ peers: peer });
  expect(archivesOf(mainnet, ["/archive"])).toEqual(["/archive"]);
  expect(() => archivesOf(undefined, [])).toThrow("--tx-source-url is required");
});

test("servers trust the enclave signer of the main network unless the enclaves are pinned", () => {
  expect(withOverrides(mainnet, { chainId: "main" }).trust.consensus).toMatchObject([
    { kind: "mrEnclave" },
    { kind: "mrSigner", productId: 1, minimumSvn: 10 },
  ]);
  expect(withOverrides(mainnet, { chainId: "main", pinEnclaves: true }).trust).toEqual(mainnet.trust);
});
