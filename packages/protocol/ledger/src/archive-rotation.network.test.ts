import { setTimeout } from "node:timers/promises";
import { systemClock } from "@mobilecoin-ts/runtime";
import { f, message } from "@mobilecoin-ts/wire";
import { expect, test } from "vitest";
import { MergedFile } from "./archive-merged-file.ts";
import { ArchiveRotation, type MergedFiles } from "./archive-rotation.ts";

const BLOCK_COUNT = 110n;
const BLOCK = message<{ block: Uint8Array }>("Merged", { block: f.bytesView(1) }).encode({
  block: new Uint8Array(90_000),
});

/** Sends blocks at 900 KB/s, which is slow enough to make an unmeasured archive worth trying. */
async function* send(count: bigint): AsyncGenerator<Uint8Array> {
  for (let i = 0n; i < count; i++) yield await setTimeout(100, BLOCK.slice());
}

test("stops trying other archives that are no faster, even if their downloads finish", async () => {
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
