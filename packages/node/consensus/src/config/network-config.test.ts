import { bytesToHex, ed25519PublicKey, encodeEd25519PublicDer } from "@mobilecoin-ts/crypto";
import { describe, expect, it } from "vitest";
import {
  formatNetworkConfig,
  networkFileFormat,
  parseNetworkConfig,
  resolveNetworkConfig,
} from "./network-config.ts";

const key = (fill: number) => ed25519PublicKey(new Uint8Array(32).fill(fill));
const uri = (host: string, fill: number, rest = "") =>
  `mcp://${host}.example:8443/?consensus-msg-key=${bytesToHex(key(fill))}${rest}`;
const der = btoa(String.fromCharCode(...encodeEd25519PublicDer(key(3))))
  .replaceAll("+", "-")
  .replaceAll("/", "_");

const NETWORK = `
broadcast_peers = ["${uri("b", 2)}", "insecure-mcp://c.example/?consensus-msg-key=${der}&responder-id=see:1"]
tx_source_urls = ["https://archive.example/b/"]
known_peers = ["${uri("d", 4)}"]

[quorum_set]
threshold = 2
members = [
  { type = "Node", args = "d.example:8443" },
  { type = "InnerSet", args = { threshold = 1, members = [
    { type = "Node", args = "b.example:8443" },
    { type = "Node", args = "see:1" },
  ] } },
]
`;

const json = (overrides: object = {}) =>
  JSON.stringify({
    broadcast_peers: [uri("b", 2)],
    tx_source_urls: ["file:///archive"],
    known_peers: [uri("d", 4)],
    quorum_set: { threshold: 1, members: [{ type: "Node", args: "b.example:8443" }] },
    ...overrides,
  });

const rejection = (code: string) => expect.objectContaining({ name: "ConsensusError", code });

describe("parseNetworkConfig", () => {
  it("parses TOML and the equivalent JSON identically", () => {
    const config = parseNetworkConfig(NETWORK, "toml");
    expect(config.broadcastPeers.map(({ responderId }) => responderId)).toEqual(["b.example:8443", "see:1"]);
    expect(config.txSourceUrls).toEqual(["https://archive.example/b/"]);
    const again = parseNetworkConfig(formatNetworkConfig(config), "json");
    expect(again.quorumSet).toEqual(config.quorumSet);
    expect(formatNetworkConfig(again)).toBe(formatNetworkConfig(config));
  });

  it("warns about peers listed after the quorum_set header, which TOML nests inside it", () => {
    const misplaced = NETWORK.replace(/known_peers = .*\n/, "").concat(`known_peers = ["${uri("d", 4)}"]\n`);
    const warnings: string[] = [];
    const onWarning = (warning: string) => warnings.push(warning);
    expect(parseNetworkConfig(misplaced, "toml", { name: "network.toml", onWarning }).knownPeers).toEqual([]);
    expect(warnings).toEqual([
      expect.stringMatching(
        /^network\.toml, line 14: known_peers is not valid inside quorum_set .* top of the file/,
      ),
    ]);
    expect(parseNetworkConfig(NETWORK, "toml", { onWarning }).knownPeers).toHaveLength(1);
    expect(warnings).toHaveLength(1);
  });

  it("treats known_peers as optional", () => {
    expect(parseNetworkConfig(json({ known_peers: undefined }), "json").knownPeers).toEqual([]);
    expect(parseNetworkConfig(json({ known_peers: null }), "json").knownPeers).toEqual([]);
  });

  it("rejects a duplicate responder id in either list", () => {
    expect(() => parseNetworkConfig(json({ broadcast_peers: [uri("b", 2), uri("b", 3)] }), "json")).toThrow(
      rejection("DuplicateResponderId"),
    );
    expect(() => parseNetworkConfig(json({ known_peers: [uri("b", 2)] }), "json")).toThrow(
      rejection("DuplicateResponderId"),
    );
  });

  it("requires an archive only if there are broadcast peers", () => {
    expect(() => parseNetworkConfig(json({ tx_source_urls: [] }), "json")).toThrow(
      rejection("MissingTxSourceUrls"),
    );
    expect(() => parseNetworkConfig(json({ tx_source_urls: [], broadcast_peers: [] }), "json")).not.toThrow();
  });

  it.each<[string, object, string]>([
    ["the wrong scheme", { broadcast_peers: ["mc://b.example/"] }, "broadcast_peers[0] is not an mcp://"],
    ["an invalid URL", { known_peers: ["b.example"] }, "known_peers[0] is not an mcp://"],
    ["a missing quorum set", { quorum_set: undefined }, "quorum_set is missing"],
    ["missing peers", { broadcast_peers: undefined }, "broadcast_peers is missing"],
    [
      "a node without a colon",
      { quorum_set: { threshold: 1, members: [{ type: "Node", args: "b" }] } },
      "quorum_set.members[0].args is not of the form host:port",
    ],
    [
      "an unknown kind of member",
      { quorum_set: { threshold: 1, members: [{ type: "node", args: "b:1" }] } },
      "neither",
    ],
    ["a negative threshold", { quorum_set: { threshold: -1, members: [] } }, "quorum_set.threshold"],
  ])("refuses %s", (_, overrides, text) => {
    expect(() => parseNetworkConfig(json(overrides), "json")).toThrow(
      expect.objectContaining({ code: "InvalidField", message: expect.stringContaining(text) }),
    );
  });

  it("rejects an invalid responder id", () => {
    expect(() =>
      parseNetworkConfig(json({ broadcast_peers: [uri("b", 2, "&responder-id=b")] }), "json"),
    ).toThrow(rejection("InvalidUri"));
  });

  it("rejects content that is neither TOML nor JSON", () => {
    expect(() => parseNetworkConfig("{", "json")).toThrow(rejection("Malformed"));
    expect(() => parseNetworkConfig("{", "toml")).toThrow(rejection("Malformed"));
  });

  it("infers the format from the file extension", () => {
    expect(["a/network.toml", "network.v2.json", "NETWORK.TOML"].map(networkFileFormat)).toEqual([
      "toml",
      "json",
      "toml",
    ]);
    for (const name of ["network", "network.yaml", "a.json/network", ".toml/x"]) {
      expect(() => networkFileFormat(name)).toThrow(rejection("UnknownFileExtension"));
    }
  });
});

describe("resolveNetworkConfig", () => {
  it("looks up the keys of quorum set members in both peer lists", () => {
    const resolved = resolveNetworkConfig(parseNetworkConfig(NETWORK, "toml"), "a.example:8443");
    const node = (responderId: string, fill: number) => ({
      kind: "node",
      node: { responderId, publicKey: key(fill) },
    });
    expect(resolved.quorumSet).toEqual({
      threshold: 2,
      members: [
        node("d.example:8443", 4),
        { kind: "innerSet", set: { threshold: 1, members: [node("b.example:8443", 2), node("see:1", 3)] } },
      ],
    });
    expect(resolved.broadcastPeers.map(({ nodeId }) => nodeId.responderId)).toEqual([
      "b.example:8443",
      "see:1",
    ]);
    expect(resolved.knownPeers.map(({ nodeId }) => nodeId.responderId)).toEqual(["d.example:8443"]);
  });

  const resolve = (overrides: object, self = "a.example:8443") =>
    resolveNetworkConfig(parseNetworkConfig(json(overrides), "json"), self);

  it("rejects a node that lists itself as a peer", () => {
    expect(() => resolve({}, "b.example:8443")).toThrow(rejection("KnownPeersContainsSelf"));
    expect(() => resolve({}, "d.example:8443")).toThrow(rejection("KnownPeersContainsSelf"));
  });

  it("rejects peers without a key, even outside the quorum set", () => {
    expect(() => resolve({ known_peers: ["mcp://d.example/"] })).toThrow(rejection("InvalidUri"));
    expect(() => resolve({ broadcast_peers: ["mcp://b.example/?consensus-msg-key=zz"] })).toThrow(
      rejection("InvalidUri"),
    );
  });

  it.each([0, 1, 2])("rejects a quorum set if only member %i of 3 is invalid", (i) => {
    const node = (args: string) => ({ type: "Node", args });
    const innerSet = (threshold: number, ...members: object[]) => ({
      type: "InnerSet",
      args: { threshold, members },
    });
    const known: object[] = [node("b.example:8443"), node("d.example:8443")];
    const withMember = (member: object) => () =>
      resolve({ quorum_set: { threshold: 2, members: known.toSpliced(i, 0, member) } });
    const unknown = node("e.example:1");
    expect(withMember(unknown)).toThrow(rejection("UnknownQuorumSetMember"));
    expect(withMember(innerSet(1, ...known, unknown))).toThrow(rejection("UnknownQuorumSetMember"));
    expect(withMember(innerSet(1, innerSet(3, ...known)))).toThrow(rejection("InvalidQuorumSet"));
  });

  it("rejects a threshold above the number of members at any depth", () => {
    const members = [{ type: "Node", args: "b.example:8443" }];
    expect(() => resolve({ quorum_set: { threshold: 2, members } })).toThrow(rejection("InvalidQuorumSet"));
    const inner = { type: "InnerSet", args: { threshold: 2, members } };
    expect(() => resolve({ quorum_set: { threshold: 1, members: [inner] } })).toThrow(
      rejection("InvalidQuorumSet"),
    );
  });
});

describe("a later format", () => {
  const fields = { broadcast_peers: [], tx_source_urls: [], quorum_set: { threshold: 0, members: [] } };

  it.for([
    ["json", JSON.stringify({ ...fields, version: 2, tx_source_urls: { "b:1": "https://b.example/" } }), 2],
    ["json", JSON.stringify({ version: 3 }), 3],
    ["toml", `version = 2\n${NETWORK}`, 2],
  ] as const)("is rejected by its version, whatever else the %s file contains", ([format, text, version]) => {
    expect(() => parseNetworkConfig(text, format, { name: "peers" })).toThrow(
      expect.objectContaining({
        code: "UnsupportedNetworkConfigVersion",
        message: expect.stringMatching(`^peers: network file version ${version} .* remove version`),
      }),
    );
  });

  it("is not assumed for version 1", () => {
    expect(parseNetworkConfig(`version = 1\n${NETWORK}`, "toml")).toEqual(
      parseNetworkConfig(NETWORK, "toml"),
    );
  });
});
