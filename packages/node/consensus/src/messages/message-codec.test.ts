import { checkEd25519PublicKey, concat, hexToBytes, utf8 } from "@mobilecoin-ts/crypto";
import type { Document } from "@mobilecoin-ts/documents";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { encodeCbor } from "../document/cbor.ts";
import { ConsensusError } from "../error.ts";
import { signConsensusMessage, verifyConsensusMessage } from "./consensus-message.ts";
import type { ConsensusValue } from "./consensus-value.ts";
import { MAX_NEW_KEYS } from "./key-schemas.ts";
import { decodeConsensusMessage, encodeConsensusMessage } from "./message-codec.ts";
import { consensusMessage, mintTx, nodeId, sampleMessage } from "./testing/arbitrary-message.ts";
import { decodeTxProposeAad, encodeTxProposeAad } from "./tx-propose-aad.ts";

const PREVIOUS = new Uint8Array(32).fill(7);
const { seed, message } = sampleMessage();
const signed = signConsensusMessage(message, PREVIOUS, seed);

/** Returns the sample message with one part replaced. `path` is a dot-separated list of keys. */
function tampered(path: string, change: (part: Document | undefined) => Document | undefined): Uint8Array {
  return encodeCbor(replace(sampleDocument(), path.split("."), change) as Document);
}

function replace(
  document: Document | undefined,
  path: readonly string[],
  change: (part: Document | undefined) => Document | undefined,
): Document | undefined {
  const [name, ...rest] = path;
  if (name === undefined) return change(document);
  if (Array.isArray(document)) {
    return document.map((item, i) => (i === Number(name) ? (replace(item, rest, change) as Document) : item));
  }
  const entries = new Map(document as ReadonlyMap<string, Document>);
  const part = replace(entries.get(name), rest, change);
  if (part === undefined) entries.delete(name);
  else entries.set(name, part);
  return entries;
}

const map = (...entries: [string, Document][]) => new Map<string, Document>(entries);

function sampleDocument(): Document {
  const key = (fill: 0 | 1) => (fill === 0 ? message.sender : signedPeer()).publicKey;
  return map(
    [
      "scp_msg",
      map(
        ["sender_id", map(["responder_id", "a.example:8443"], ["public_key", key(0)])],
        ["slot_index", 7],
        [
          "quorum_set",
          map(
            ["threshold", 1],
            [
              "members",
              [
                map(
                  ["type", "Node"],
                  ["args", map(["responder_id", "b.example:8443"], ["public_key", key(1)])],
                ),
              ],
            ],
          ),
        ],
        [
          "topic",
          map([
            "Nominate",
            map(["X", [1, 2].map((fill) => map(["TxHash", new Array<number>(32).fill(fill)]))], ["Y", []]),
          ]),
        ],
      ),
    ],
    ["prev_block_id", [...PREVIOUS]],
    ["signature", [...signed.signature]],
  );
}

function signedPeer() {
  const [member] = message.quorumSet.members;
  if (member?.kind !== "node") throw new Error("expected a node in the sample's quorum set");
  return member.node;
}

const asArray = (part: Document | undefined) => [...(part as Uint8Array)];
const asBytes = (part: Document | undefined) => Uint8Array.from(part as number[]);

describe("decodeConsensusMessage", () => {
  it("decodes the output of encodeConsensusMessage", async () => {
    await fc.assert(
      fc.property(consensusMessage, (any) => {
        expect(decodeConsensusMessage(encodeConsensusMessage(any))).toEqual(any);
      }),
    );
  });

  it("decodes the manually encoded sample", () => {
    expect(encodeCbor(sampleDocument())).toEqual(encodeConsensusMessage(signed));
    expect(decodeConsensusMessage(encodeCbor(sampleDocument()))).toEqual(signed);
  });

  it.each<[string, Uint8Array]>([
    [
      "fields in a different order",
      tampered("scp_msg", (part) => new Map([...(part as ReadonlyMap<string, Document>)].reverse())),
    ],
    ["unknown fields", tampered("scp_msg.topic.Nominate.new_field", () => [1, "a", null, map(["b", true])])],
    ["a key as an array", tampered("scp_msg.sender_id.public_key", asArray)],
    ["a signature as bytes", tampered("signature", asBytes)],
    [
      "an unsorted set with duplicates",
      tampered("scp_msg.topic.Nominate.X", (part) =>
        [...(part as Document[]), ...(part as Document[])].reverse(),
      ),
    ],
  ])("takes %s", (_, cbor) => {
    expect(decodeConsensusMessage(cbor)).toEqual(signed);
    expect(verifyConsensusMessage(decodeConsensusMessage(cbor))).toBe(true);
  });

  it("accepts indefinite lengths and non-minimal heads", () => {
    const cbor = encodeConsensusMessage(signed);
    // Make the three-entry map indefinite-length, and encode slot index 7 in eight bytes.
    const slot = concat(Uint8Array.of(0x6a), utf8("slot_index"), Uint8Array.of(7));
    const at = indexOf(cbor, slot) + slot.length - 1;
    const loose = concat(
      Uint8Array.of(0xbf),
      cbor.subarray(1, at),
      hexToBytes("1b0000000000000007"),
      cbor.subarray(at + 1),
      Uint8Array.of(0xff),
    );
    expect(decodeConsensusMessage(loose)).toEqual(signed);
  });

  it("accepts byte strings for field names, variant names and responder ids", async () => {
    await fc.assert(
      fc.property(consensusMessage, (message) => {
        expect(decodeConsensusMessage(withBytesForTexts(encodeConsensusMessage(message)))).toEqual(message);
      }),
      { numRuns: 20 },
    );
  });

  it.each<[string, Uint8Array, string]>([
    [
      "a key that is not a curve point",
      tampered("scp_msg.sender_id.public_key", () => Uint8Array.of(2, ...new Uint8Array(31))),
      "scp_msg.sender_id.public_key",
    ],
    [
      "a key of 31 bytes",
      tampered("scp_msg.sender_id.public_key", () => new Uint8Array(31)),
      "must be 32 bytes long, got 31",
    ],
    [
      "a transaction hash as bytes",
      tampered("scp_msg.topic.Nominate.X.0.TxHash", asBytes),
      "scp_msg.topic.Nominate.X[0].TxHash",
    ],
    [
      "a transaction hash of 31 bytes",
      tampered("scp_msg.topic.Nominate.X.0.TxHash", (part) => (part as number[]).slice(1)),
      "must be 32 bytes long, got 31",
    ],
    [
      "an out-of-range byte",
      tampered("scp_msg.topic.Nominate.X.0.TxHash.3", () => 256),
      "must be a byte (0 to 255)",
    ],
    ["a block id as bytes", tampered("prev_block_id", asBytes), "prev_block_id must be an array of bytes"],
    [
      "a signature of 63 bytes",
      tampered("signature", (part) => (part as number[]).slice(1)),
      "must be 64 bytes long, got 63",
    ],
    [
      "a negative slot index",
      tampered("scp_msg.slot_index", () => -1),
      "must be between 0 and 18446744073709551615",
    ],
    ["a slot index that is a string", tampered("scp_msg.slot_index", () => "7"), "must be an integer"],
    [
      "a threshold of 2^32",
      tampered("scp_msg.quorum_set.threshold", () => 2 ** 32),
      "must be between 0 and 4294967295",
    ],
    ["a missing field", tampered("scp_msg.quorum_set", () => undefined), "scp_msg.quorum_set is missing"],
    [
      "an unknown topic",
      tampered("scp_msg.topic", () => map(["Vote", map()])),
      "specifies an unknown variant",
    ],
    ["two topics", tampered("scp_msg.topic.Commit", () => map()), "must have exactly one entry, got 2"],
    ["a topic that is not a map", tampered("scp_msg.topic", () => "Nominate"), "must be a map"],
    [
      "an unknown kind of member",
      tampered("scp_msg.quorum_set.members.0.type", () => "Group"),
      "neither a Node nor an InnerSet",
    ],
    ["a node without a name", tampered("scp_msg.sender_id.responder_id", () => 5), "must be a string"],
    [
      "members that are not an array",
      tampered("scp_msg.quorum_set.members", () => map()),
      "must be an array, not a map",
    ],
    [
      "a NominatePrepare with one payload",
      tampered("scp_msg.topic", () => map(["NominatePrepare", [map()]])),
      "is not an array of two payloads",
    ],
  ])("refuses %s", (_, cbor, text) => {
    expect(() => decodeConsensusMessage(cbor)).toThrow(
      expect.objectContaining({ code: "InvalidField", message: expect.stringContaining(text) }),
    );
  });

  it("rejects a mint to keys that are not curve points", async () => {
    const [tx] = await fc.sample(mintTx, { numRuns: 1, seed: 1 });
    const prefix = { ...tx!.prefix, spendPublicKey: new Uint8Array(32).fill(0xff) };
    const x: ConsensusValue[] = [{ kind: "mintTx", tx: { ...tx!, prefix } }];
    const bad = { ...signed, message: { ...message, topic: { kind: "nominate", x, y: [] } as const } };
    expect(() => decodeConsensusMessage(encodeConsensusMessage(bad))).toThrow(
      expect.objectContaining({
        message: expect.stringContaining("spend_public_key is not a valid Ristretto point"),
      }),
    );
  });

  it("limits the number of new keys that it validates per message", () => {
    // About half of these are valid points.
    const keys = Array.from({ length: 5 * 1024 }, (_, i) =>
      hexToBytes(`${i.toString(16).padStart(8, "0")}${"00".repeat(28)}`),
    ).filter(isPoint);
    expect(keys.length).toBeGreaterThan(MAX_NEW_KEYS);
    const points = keys.map((key) =>
      map(["type", "Node"], ["args", map(["responder_id", "a:1"], ["public_key", key])]),
    );
    const cbor = tampered("scp_msg.quorum_set.members", () => points);
    expect(() => decodeConsensusMessage(cbor)).toThrow(expect.objectContaining({ code: "LimitExceeded" }));
    // Cached keys do not count toward the limit, so the same message decodes when it is sent again.
    expect(decodeConsensusMessage(cbor).message.quorumSet.members).toHaveLength(points.length);
  });

  it("rejects trailing bytes", () => {
    expect(() => decodeConsensusMessage(concat(encodeConsensusMessage(signed), Uint8Array.of(0)))).toThrow(
      expect.objectContaining({ code: "Malformed" }),
    );
  });

  it("throws only ConsensusError for arbitrary input", async () => {
    const attempt = (bytes: Uint8Array) => {
      try {
        decodeConsensusMessage(bytes);
      } catch (error) {
        expect(error).toBeInstanceOf(ConsensusError);
      }
    };
    await fc.assert(fc.property(fc.uint8Array({ maxLength: 200 }), attempt));
    await fc.assert(
      fc.property(consensusMessage, fc.nat(), fc.nat(255), fc.nat(), (any, place, byte, length) => {
        const cbor = encodeConsensusMessage(any);
        cbor[place % cbor.length] = byte;
        attempt(cbor);
        attempt(cbor.subarray(0, length % cbor.length));
      }),
    );
  });
});

describe("decodeTxProposeAad", () => {
  it("decodes the output of encodeTxProposeAad", async () => {
    await fc.assert(
      fc.property(nodeId, fc.string(), (originNode, relayedBy) => {
        expect(decodeTxProposeAad(encodeTxProposeAad({ originNode, relayedBy }))).toEqual({
          originNode,
          relayedBy,
        });
      }),
    );
  });

  it("rejects malformed input", () => {
    expect(() => decodeTxProposeAad(new Uint8Array(0))).toThrow(
      expect.objectContaining({ code: "Malformed" }),
    );
    expect(() => decodeTxProposeAad(encodeCbor(map(["relayed_by", "a:1"])))).toThrow(
      expect.objectContaining({ code: "InvalidField" }),
    );
  });
});

/** Returns the same CBOR with every text string replaced by a byte string. */
function withBytesForTexts(cbor: Uint8Array): Uint8Array {
  const changed = cbor.slice();
  for (let at = 0; at < cbor.length;) {
    const [major, info] = [cbor[at]! >> 5, cbor[at]! & 31];
    const width = info < 24 ? 0 : 2 ** (info - 24);
    const argument = width === 0 ? info : cbor.slice(at + 1, at + 1 + width).reduce((n, b) => n * 256 + b, 0);
    if (major === 3) changed[at] = (2 << 5) | info;
    at += 1 + width + (major === 2 || major === 3 ? argument : 0);
  }
  return changed;
}

function isPoint(key: Uint8Array): boolean {
  try {
    checkEd25519PublicKey(key);
    return true;
  } catch {
    return false;
  }
}

function indexOf(bytes: Uint8Array, part: Uint8Array): number {
  for (let i = 0; i + part.length <= bytes.length; i++) {
    if (part.every((byte, j) => bytes[i + j] === byte)) return i;
  }
  throw new Error("byte sequence not found");
}

it("decodes a list of values once, although it recurs in different statements", () => {
  const values = Array.from({ length: 1000 }, (_, i): ConsensusValue => {
    return { kind: "txHash", hash: new Uint8Array(32).fill(i, 0, 16).fill(i >> 8, 16) };
  });
  const b = { counter: 1, values };
  const [prepare, commit] = [
    { kind: "prepare" as const, b, p: b, pp: undefined, cn: 0, hn: 0 },
    { kind: "commit" as const, b, pn: 1, cn: 1, hn: 1 },
  ].map((topic) => {
    const encoded = encodeConsensusMessage({ ...signed, message: { ...message, topic } });
    return decodeConsensusMessage(encoded).message.topic;
  });
  if (prepare?.kind !== "prepare" || commit?.kind !== "commit") throw new Error("the topics changed");
  expect(prepare.b.values).toEqual(values);
  expect(prepare.p?.values).toBe(prepare.b.values);
  expect(commit.b.values).toBe(prepare.b.values);
});
