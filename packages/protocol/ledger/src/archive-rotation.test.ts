import { expect, test } from "vitest";
import { ArchiveRotation } from "./archive-rotation.ts";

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
