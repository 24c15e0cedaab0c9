import { sleep, systemClock } from "@mobilecoin-ts/runtime";
import { f, message } from "@mobilecoin-ts/wire";
import { expect, onTestFinished, test, vi } from "vitest";
import { ArchiveFetcher } from "./archive-fetcher.ts";
import { MergedFile, type MergedFiles } from "./archive-merged-file.ts";
import { ArchiveRotation } from "./archive-rotation.ts";

const BLOCK_COUNT = 110n;
const BLOCK = message<{ block: Uint8Array }>("Merged", { block: f.bytesView(1) }).encode({
  block: new Uint8Array(90_000),
});

/** Sends blocks at 900 KB/s, which is slow enough to make an unmeasured archive worth trying. */
async function* send(count: bigint): AsyncGenerator<Uint8Array> {
  for (let i = 0n; i < count; i++) {
    await sleep(100);
    yield BLOCK.slice();
  }
}

test("stops trying other archives that are no faster, even if their downloads finish", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  vi.setTimerTickMode("nextTimerAsync");
  onTestFinished(() => void vi.useRealTimers());
  let openCount = 0;
  const archives = Array.from({ length: 10 }, (_, i) => {
    let file: MergedFile | undefined;
    const mergedFiles: MergedFiles = {
      canStartAt: () => true,
      async open(index) {
        const size = openCount++ === 0 ? BLOCK_COUNT : 1n;
        file = new MergedFile(index, size, send(size), new AbortController(), () => {});
      },
      covers: (index) => file?.covers(index) ?? false,
      fileAt: () => file,
    };
    return { name: `${i}`, mergedFiles };
  });
  const rotation = new ArchiveRotation(archives, systemClock);
  const { signal } = new AbortController();
  for (let index = 0n; index < BLOCK_COUNT; index++)
    expect((await rotation.takeMerged(index, 1, signal))?.blocks).toHaveLength(1);
  // Without a limit, there would be a second download every two seconds.
  expect(openCount - 1).toBeLessThanOrEqual(2);
});

test("an archive that is ranked last gets another chance, after a time that grows if it fails again", () => {
  let now = 0;
  const [a, b] = [{ name: "a" }, { name: "b" }];
  const rotation = new ArchiveRotation([a, b], { now: () => now, sleep: async () => {} });
  const isUsedAt = (seconds: number) => {
    now = 1_000 * seconds;
    return [rotation.next()[0], rotation.next()[0]].includes(a);
  };
  rotation.failed(a);
  expect([isUsedAt(14), isUsedAt(15)]).toEqual([false, true]);
  rotation.failed(a);
  expect([isUsedAt(74), isUsedAt(75)]).toEqual([false, true]);
  isUsedAt(4_000);
  rotation.failed(a);
  expect(isUsedAt(4_015), "after an hour without faults").toBe(true);
});

test.for([
  ["lacks each merged file", () => Promise.resolve(undefined), 3],
  ["does not respond", () => Promise.reject(new Error("no data received")), 0],
] as const)("if an archive %s, only its responses count as progress", async ([, openFile, count]) => {
  const { mergedFiles } = new ArchiveFetcher({ urls: ["https://archive.test/"], openFile });
  const rotation = new ArchiveRotation([{ name: "archive", mergedFiles: mergedFiles[0] }], systemClock);
  const onProgress = vi.fn();
  expect(await rotation.takeMerged(0n, 1, new AbortController().signal, onProgress)).toBeUndefined();
  expect(onProgress).toHaveBeenCalledTimes(count);
});
