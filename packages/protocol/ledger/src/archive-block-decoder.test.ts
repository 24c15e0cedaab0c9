import { describe, expect, test } from "vitest";
import { decodeArchiveBlock, encodeArchiveBlock } from "./archive-block.ts";
import { ArchiveBlockDecoder } from "./archive-block-decoder.ts";
import type { BlockData } from "./block-data.ts";
import { type BlockMetadataContents, blockMetadataCodec, signBlockMetadata } from "./block-metadata.ts";
import { testQuorumNode } from "./sample-ledger.ts";
import { sampleChain } from "./testing/sample-chain.ts";

const chain = sampleChain({ blockCount: 4, outputsPerBlock: 1 });
const reportData = { nonce: new Uint8Array(16), key: new Uint8Array(32), customIdentity: new Uint8Array(32) };
const EVIDENCE: Readonly<Record<string, BlockMetadataContents["attestationEvidence"]>> = {
  "a report": {
    case: "verificationReport",
    value: { signature: Uint8Array.of(1), chain: [], httpBody: "{}" },
  },
  "a quote": {
    case: "dcapEvidence",
    value: { quote: new Uint8Array(40).fill(3), collateral: undefined, reportData },
  },
};

describe.each(Object.entries(EVIDENCE))("with %s as evidence", (_, attestationEvidence) => {
  function fileOf(data: BlockData, responderId = "node0:443"): Uint8Array {
    const quorumSet = { threshold: 1, members: [{ kind: "node" as const, node: testQuorumNode(0) }] };
    const contents = { blockId: data.block.id, quorumSet, attestationEvidence, responderId };
    return encodeArchiveBlock({ ...data, metadata: signBlockMetadata(contents, new Uint8Array(32)) });
  }

  /** Returns what a decoder makes of a file: its result, or its error message. */
  function judge(decode: () => object): object | string {
    try {
      return decode();
    } catch (error) {
      return String(error);
    }
  }

  function decodePlainly(file: Uint8Array) {
    const data = decodeArchiveBlock(file);
    return { data, storedMetadata: data.metadata && blockMetadataCodec.encode(data.metadata) };
  }

  test("reuses repeated metadata, and notices a change", () => {
    const files = [fileOf(chain[1]!), fileOf(chain[2]!), fileOf(chain[3]!, "node1:443")];
    const decoder = new ArchiveBlockDecoder();
    const decoded = files.map((file) => decoder.decode(file));
    expect(decoded).toEqual(files.map(decodePlainly));
    const [first, second, third] = decoded.map(({ data }) => data.metadata?.contents.quorumSet);
    expect([second === first, third === first]).toEqual([true, false]);
  });

  test("agrees with the plain decoder if any byte of a file is changed", () => {
    const [previous, file] = [fileOf(chain[1]!), fileOf(chain[2]!)];
    // The metadata is at the end. Of the bytes before it, the envelope's are the ones that this decoder reads itself.
    const positions = [...file.keys()].filter((i) => i < 8 || i > file.length - 380);
    const decoder = new ArchiveBlockDecoder();
    for (const i of positions) {
      const changed = file.with(i, file[i]! ^ 1);
      const expected = judge(() => decodePlainly(changed));
      decoder.decode(previous);
      expect(
        judge(() => decoder.decode(changed)),
        `byte ${i}`,
      ).toEqual(expected);
    }
  });
});
