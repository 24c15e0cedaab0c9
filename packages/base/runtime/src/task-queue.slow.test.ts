import { Session } from "node:inspector/promises";
import { setImmediate } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { TaskQueue } from "./task-queue.ts";

test("runs tasks in order, also after one fails", async () => {
  const queue = new TaskQueue();
  const events: string[] = [];
  const task = (name: string) => async () => {
    events.push(`start ${name}`);
    await setImmediate();
    events.push(`end ${name}`);
    if (name === "a") throw new Error("task failed");
  };
  const [first, second] = [queue.run(task("a")), queue.run(task("b"))];
  await expect(first).rejects.toThrow("task failed");
  await Promise.all([second, queue.run(task("c"))]);
  expect(events).toEqual(["start a", "end a", "start b", "end b", "start c", "end c"]);
});

test("does not retain the result of its last task", { timeout: 60_000 }, async () => {
  const queue = new TaskQueue();
  const result = await queue.run(async () => ({})).then((value) => new WeakRef(value));
  await setImmediate();
  const inspector = new Session();
  inspector.connect();
  onTestFinished(() => inspector.disconnect());
  await inspector.post("HeapProfiler.collectGarbage");
  expect(result.deref()).toBeUndefined();
  expect(await queue.run(async () => 1)).toBe(1);
});
