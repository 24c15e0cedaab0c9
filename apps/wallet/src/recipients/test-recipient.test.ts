import { mainnet, testnet } from "@mobilecoin-ts/sdk/worker";
import { expect, test } from "vitest";
import { listTestRecipients } from "./test-recipient.ts";

test("offers a test recipient only on a devnet", () => {
  const local = { ...testnet, chainId: "local", consensus: ["insecure-mc://localhost:3200/"] };
  const devnet = { ...local, developmentRoot: Uint8Array.of(1) };
  expect(listTestRecipients(devnet)).toMatchObject([{ name: "devnet-1" }]);

  const remote = { ...devnet, consensus: ["mc://node.example/"] };
  for (const network of [mainnet, testnet, local, remote, { ...devnet, chainId: "staging" }]) {
    expect(listTestRecipients(network)).toEqual([]);
  }
});
