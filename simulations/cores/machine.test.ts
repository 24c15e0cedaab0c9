import { expect, test } from "vitest";
import { Machine } from "./machine.ts";

/** Submits all tasks at once and returns the simulated milliseconds until the threads finish them. */
async function timeOf(cores: number, threads: number, tasks: number, ms: number): Promise<number> {
  const machine = new Machine(cores);
  for (let i = 0; i < threads; i++) {
    const thread = machine.thread(`${i}`);
    for (let k = 0; k < tasks; k++) void thread.work(ms);
  }
  await machine.run();
  return machine.now;
}

test("a thread runs its tasks sequentially, regardless of the core count", async () => {
  expect(await timeOf(1, 1, 10, 3)).toBeCloseTo(30);
  expect(await timeOf(8, 1, 10, 3)).toBeCloseTo(30);
});

test("more cores help until every thread has its own", async () => {
  expect(await timeOf(1, 4, 5, 6)).toBeCloseTo(120);
  expect(await timeOf(2, 4, 5, 6)).toBeCloseTo(60);
  expect(await timeOf(4, 4, 5, 6)).toBeCloseTo(30);
  expect(await timeOf(64, 4, 5, 6)).toBeCloseTo(30);
});

test("a short task does not wait for another thread's long task", async () => {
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
