import { expect, test } from "vitest";
import { startLocalWorker } from "../testing/local-worker.ts";
import type { FileRow } from "./check-file.ts";
import { sampleBlock } from "./sample-block.ts";
import { Verifier } from "./verifier.ts";

test("verifies a block, and opens the blocks of a file one at a time", async () => {
  const verifier = new Verifier(startLocalWorker);
  const sample = sampleBlock();
  const { report, block } = await verifier.block(sample);
  expect(report.verdict).toBe("verified");
  expect(block?.header.index).toBe("1276883");

  const { promise: rows, resolve } = Promise.withResolvers<readonly FileRow[]>();
  const file = await verifier.file(sample.bytes, resolve);
  expect(file.blockCount).toBe(1);
  expect(await rows).toEqual([{ index: "1276883", verdict: "verified", outputCount: 3 }]);
  expect((await file.block(0)).report.checks.length).toBe(8);
  file.close();
  await expect(file.block(0)).rejects.toThrow("closed");
});

test("rejects every request if the worker fails to start", async () => {
  const verifier = new Verifier(() => Promise.reject(new Error("blocked by a policy")));
  await expect(verifier.block(sampleBlock())).rejects.toThrow("blocked by a policy");
});
