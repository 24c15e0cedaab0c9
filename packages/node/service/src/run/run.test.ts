import { EventEmitter } from "node:events";
import { expect, test } from "vitest";
import { gracefulRun } from "./graceful-run.ts";
import { PeriodicTask } from "./periodic-task.ts";
import { onStopSignal } from "./stop-signals.ts";

test("a periodic task continues after a failure, one run at a time, until it is closed", async () => {
  let [runs, running] = [0, 0];
  const task = new PeriodicTask(
    async () => {
      expect(++running).toBe(1);
      runs++;
      await new Promise((resolve) => setTimeout(resolve, 2));
      running--;
      if (runs === 1) throw new Error("once");
    },
    { name: "t", intervalMs: 1 },
  );
  while (runs < 3) await new Promise((resolve) => setTimeout(resolve, 1));
  await task.close();
  const seen = runs;
  await new Promise((resolve) => setTimeout(resolve, 10));
  expect([runs, running]).toEqual([seen, 0]);
});

test("closes components in reverse order on a signal or a failed start, and forces an exit on a second signal", async () => {
  const signals = new EventEmitter();
  const closed: string[] = [];
  let forced = 0;
  const part = (name: string) => ({
    close: async () => {
      if (name === "b") signals.emit("SIGINT");
      closed.push(name);
      if (name === "b") throw new Error("b fails to close");
    },
  });
  const run = gracefulRun(
    async (keep) => {
      keep(part("a"));
      keep(part("b"));
      setTimeout(() => signals.emit("SIGTERM"), 1);
    },
    { signals, force: () => forced++ },
  );
  await run;
  expect([closed, forced, signals.listenerCount("SIGINT")]).toEqual([["b", "a"], 1, 0]);
  const failing = gracefulRun(
    async (keep) => {
      keep(part("c"));
      throw new Error("no start");
    },
    { signals },
  );
  await expect(failing).rejects.toThrow("no start");
  expect(closed).toEqual(["b", "a", "c"]);
});

test("treats repeated signals from one Ctrl-C as a single stop request", async () => {
  const signals = new EventEmitter();
  const calls: boolean[] = [];
  const listening = onStopSignal((again) => calls.push(again), signals);
  for (const signal of ["SIGINT", "SIGINT", "SIGINT"]) signals.emit(signal);
  expect(calls).toEqual([false]);
  signals.emit("SIGTERM");
  expect(calls).toEqual([false, true]);
  listening[Symbol.dispose]();
  expect(signals.eventNames()).toEqual([]);

  const short = onStopSignal(() => calls.push(false), signals);
  signals.emit("SIGINT");
  short[Symbol.dispose]();
  // Without a listener, the remaining signals from the same key press would kill the process.
  expect(signals.eventNames()).toEqual(["SIGINT"]);
  signals.emit("SIGINT");
  expect(calls).toHaveLength(3);
});
