import { mainnet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { archivesOf, openBlockSources, peersOf } from "./block-sources.ts";

// Opening the sources sends nothing, because connections are established by the first call.

test.each([
  ["mc://node.test/", "mc://NODE.test.:443/"],
  ["mc://node.test/", "mc://node.test/?responder-id=other.test:443"],
  ["mc://node.test/", "mc://192.0.2.1/?tls-hostname=node.test"],
  ["insecure-mc://localhost:3200/", "insecure-mc://127.0.0.1:3200/"],
])("rejects %s and %s as one node", (...peers) => {
  expect(() => openBlockSources({ peers, archives: [] })).toThrow("would count twice");
});

test("the main network's preset supplies a quorum of 7 of 10 nodes and their archives", () => {
  using sources = openBlockSources({ ...peersOf(mainnet), archives: archivesOf(mainnet, []) });
  const names = sources.peers.map(({ name }) => name);
  expect([names.length, sources.archives.length]).toEqual([10, 10]);
  expect([6, 7].map((count) => sources.network.isBlockingAndQuorum(names.slice(0, count)))).toEqual([
    false,
    true,
  ]);
});
