import {
  createDevelopmentRoot,
  reportDataHash,
  SimulatedQuotingEnclave,
  simulatedMeasurement,
  simulatedReportBody,
} from "@mobilecoin-ts/attestation";
import { bytesToHex, ed25519PublicKey, hexToBytes } from "@mobilecoin-ts/crypto";
import {
  type BlockData,
  decodeArchiveBlock,
  encodeArchiveBlock,
  makeBlock,
  makeOriginBlock,
  signBlock,
  signBlockMetadata,
} from "@mobilecoin-ts/ledger";
import { expect, test } from "vitest";
import { checkBlock } from "./check-block.ts";
import type { Check } from "./report.ts";
import { sampleBlock } from "./sample-block.ts";

const sample = sampleBlock();
const data = decodeArchiveBlock(sample.bytes);

function outcomes(checks: readonly Check[]): string[] {
  return checks.map(({ subject, outcome }) => `${subject} ${outcome}`);
}

test("verifies a main network block on its own, with the signatures of all nodes", () => {
  const report = checkBlock(sample);
  expect(report.verdict).toBe("verified");
  expect(outcomes(report.checks)).toEqual([
    "file holds",
    "contents holds",
    "id holds",
    "parent open",
    "outputCount open",
    "rootElement open",
    "unique open",
    ...Array(10).fill("signature holds"),
  ]);
});

test("reports an unsigned block as partially verified", () => {
  const report = checkBlock({ bytes: encodeArchiveBlock({ ...data, signature: undefined }) });
  expect(report.verdict).toBe("partly");
});

/** Returns the file with one bit flipped in a field's bytes. */
function changedIn(field: Uint8Array): Uint8Array {
  const at = bytesToHex(sample.bytes).indexOf(bytesToHex(field)) / 2;
  const bytes = sample.bytes.slice();
  bytes[at + 7] = bytes[at + 7]! ^ 0x10;
  return bytes;
}

const output = data.contents.outputs[0]!;
const { block } = data;

test.each<readonly [string, Uint8Array]>([
  ["header.id", block.id],
  ["header.parentId", block.parentId],
  ["header.rootElement.hash", block.rootElement.hash],
  ["header.contentsHash", block.contentsHash],
  ["keyImages[1]", data.contents.keyImages[1]!],
  ["outputs[0].maskedAmount.commitment", output.maskedAmount!.commitment],
  ["outputs[0].maskedAmount.tokenId", output.maskedAmount!.maskedTokenId],
  ["outputs[0].targetKey", output.targetKey],
  ["outputs[0].publicKey", output.publicKey],
  ["outputs[0].memo", output.eMemo!],
])("locates a flipped bit in %s", (field, value) => {
  const report = checkBlock({ bytes: changedIn(value) });
  expect(report.verdict).toBe("false");
  expect(report.wrongFields[0]).toMatchObject({ field, right: bytesToHex(value) });
});

test.each<readonly [string, Partial<BlockData["block"]>]>([
  ["header.version", { version: block.version ^ 1 }],
  ["header.index", { index: block.index ^ 4n }],
  ["header.cumulativeOutputCount", { cumulativeTxOutCount: block.cumulativeTxOutCount ^ 1n }],
  [
    "header.rootElement.to",
    { rootElement: { ...block.rootElement, range: { from: 0n, to: block.rootElement.range.to ^ 1n } } },
  ],
])("locates a flipped bit in the numeric field %s", (field, change) => {
  const report = checkBlock({ bytes: encodeArchiveBlock({ ...data, block: { ...block, ...change } }) });
  expect(report.verdict).toBe("false");
  expect(report.wrongFields[0]?.field).toBe(field);
});

test("requires the origin block to have version 0", () => {
  const { block: origin, contents } = makeOriginBlock(data.contents.outputs);
  const nobody = { signature: undefined, metadata: undefined };
  const check = (version: number) =>
    checkBlock({
      bytes: encodeArchiveBlock({ ...nobody, contents, block: makeBlock({ ...origin, version }, contents) }),
    });
  expect(check(0).verdict).toBe("partly");
  expect(check(3)).toMatchObject({
    verdict: "false",
    wrongFields: [{ field: "header.version", stated: "3", right: "0" }],
  });
});

test("locates a flipped bit in a signature or its key", () => {
  for (const value of [data.signature!.signature, data.signature!.signer]) {
    const report = checkBlock({ bytes: changedIn(value) });
    expect(report).toMatchObject({ verdict: "false", wrongFields: [{ field: "signature" }] });
  }
});

test("reports a truncated file and the field where it ends", () => {
  const report = checkBlock({ bytes: sample.bytes.subarray(0, 60) });
  expect(report.verdict).toBe("false");
  expect(outcomes(report.checks)).toEqual(["file false"]);
});

test("identifies the signing enclave from evidence, and treats a simulated enclave as inconclusive", async () => {
  const time = new Date(Number(data.signature!.signedAt) * 1_000);
  const authority = await createDevelopmentRoot({ now: time });
  const seed = new Uint8Array(32).fill(7);
  const measurement = simulatedMeasurement(new Uint8Array(32).fill(1), 1);
  const reportData = {
    nonce: new Uint8Array(16),
    key: new Uint8Array(32).fill(2),
    customIdentity: ed25519PublicKey(seed),
  };
  const quoting = new SimulatedQuotingEnclave({ authority, now: () => time });
  const bound = new Uint8Array(64);
  bound.set(reportDataHash(reportData));
  const body = { ...measurement, productId: 1, securityVersion: 1, reportData: bound };
  const quoted = await quoting.quote(simulatedReportBody(body));
  const metadata = signBlockMetadata(
    {
      blockId: block.id,
      quorumSet: { threshold: 0, members: [] },
      attestationEvidence: { case: "dcapEvidence", value: { ...quoted, reportData } },
      responderId: "node.test:8443",
    },
    new Uint8Array(32).fill(9),
  );
  const signature = signBlock(block, seed, data.signature!.signedAt);
  const bytes = encodeArchiveBlock({ ...data, signature, metadata });
  const report = checkBlock({ bytes });
  expect(report.verdict).toBe("verified");
  expect(report.checks.at(-1)).toMatchObject({
    subject: "evidence",
    outcome: "open",
    reason: "simulated",
    isSigner: true,
    program: { mrEnclave: bytesToHex(measurement.mrEnclave) },
  });

  const forged = { ...metadata, contents: { ...metadata.contents, blockId: hexToBytes("00".repeat(32)) } };
  const other = checkBlock({ bytes: encodeArchiveBlock({ ...data, signature, metadata: forged }) });
  expect(other.verdict).toBe("false");
  expect(outcomes(other.checks)).toContain("metadata false");
});
