import type { PageWallet } from "@mobilecoin-ts/sdk/worker";
import { expect, test } from "vitest";
import { RecoveryScan, scanReason } from "./recovery-scan.ts";

test("reports progress, pauses, resumes and ignores a paused run that ends late", async () => {
  const runs: { options: Parameters<PageWallet["recover"]>[0]; fail: (error: unknown) => void }[] = [];
  const wallet: Pick<PageWallet, "recover"> = {
    recover: (options) => new Promise((_, fail) => runs.push({ options, fail })),
  };
  const scan = RecoveryScan.of(wallet);
  expect(RecoveryScan.of(wallet)).toBe(scan);
  const progress = { blocks: 5n, of: 9n };

  const first = scan.start(100n);
  await scan.start();
  expect(runs).toHaveLength(1);
  await runs[0]?.options?.onProgress?.({ blocks: 105n, of: 109n });
  scan.pause();
  expect([scan.state.value, runs[0]?.options?.signal?.aborted]).toEqual([
    { status: "paused", progress },
    true,
  ]);

  const second = scan.start();
  runs[0]?.fail(new Error("aborted"));
  await first;
  expect(scan.state.value).toEqual({ status: "running", progress });
  runs[1]?.fail(new Error("offline"));
  await second;
  expect(scan.state.value).toEqual({ status: "failed", progress });
});

test("offers a scan for a restored phrase, and for every account that has used another provider", () => {
  const created = { id: "a", createdAt: 5 };
  expect(scanReason(created, { changes: 0n })).toBeUndefined();
  expect(scanReason({ ...created, provenAt: 5 }, { changes: 0n })).toEqual({ kind: "restored", key: "a" });
  expect(scanReason(created, { changes: 2n })).toEqual({ kind: "providerChanged", key: "a 2" });
});
