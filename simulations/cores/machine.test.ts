import { expect, test } from "vitest";
import { Machine } from "./machine.ts";

/** Simulated milliseconds until threads have done their tasks, all given at once. */
async function timeOf(cores: number, threads: number, tasks: number, ms: number): Promise<number> {
  const machine = new Machine(cores);
  for (let i = 0; i < threads; i++) {
    const thread = machine.thread(`${i}`);
    for (let k = 0; k < tasks; k++) void thread.work(ms);
  }
  await machine.run();
  return machine.now;
}

test("a thread does one task after another, however many cores there are", async () => {
  expect(await timeOf(1, 1, 10, 3)).toBeCloseTo(30);
  expect(await timeOf(8, 1, 10, 3)).toBeCloseTo(30);
});

test("threads gain by cores until each has its own", async () => {
  expect(await timeOf(1, 4, 5, 6)).toBeCloseTo(120);
  expect(await timeOf(2, 4, 5, 6)).toBeCloseTo(60);
  expect(await timeOf(4, 4, 5, 6)).toBeCloseTo(30);
  expect(await timeOf(64, 4, 5, 6)).toBeCloseTo(30);
});

test("a short task does not wait for a long one of another thread", async () => {
  const machine = new Machine(1);
  void machine.thread("long").work(1000);
  let done = 0;
  void machine
    .thread("short")
    .work(2)
    .then(() => {
      done = machine.now;
    });
  await machine.run();
  expect(done).toBeLessThan(5);
  expect(machine.threads.map(({ busyMs }) => Math.round(busyMs))).toEqual([1000, 2]);
});
