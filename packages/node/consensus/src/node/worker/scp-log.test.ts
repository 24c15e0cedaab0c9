import { mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { consensusMessage } from "../../messages/testing/arbitrary-message.ts";
import type { NodeLog } from "../node-log.ts";
import { readScpLog, type ScpEvent, ScpLog } from "./scp-log.ts";

let directory: string;
const warn = vi.fn();
const log: NodeLog = { debug: vi.fn(), info: vi.fn(), warn, error: vi.fn(), child: () => log };
const timeout: ScpEvent = { kind: "timeout", timers: ["nominate"] };

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "scp-log-"));
  warn.mockClear();
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

test("reads back events slot by slot, skipping a truncated line", async () => {
  const [message] = await fc.sample(consensusMessage, { numRuns: 1, seed: 7 });
  const events: ScpEvent[] = [
    { kind: "proposed", values: ["txHash:ab"] },
    { kind: "received", message: message! },
    timeout,
    { kind: "externalized", values: [] },
  ];
  const written = new ScpLog(directory, log);
  for (const event of events) written.write(10n, event);
  written.write(9n, timeout);
  writeFileSync(join(directory, readdirSync(directory)[0]!), '{"time":"2026', { flag: "a" });

  const read = [...readScpLog(directory)];
  expect(read.map(({ slotIndex }) => slotIndex)).toEqual([9n, 10n, 10n, 10n, 10n]);
  expect(read.slice(1).map(({ event }) => event)).toEqual(events);
  expect([...readScpLog(directory, 9n)]).toHaveLength(1);
});

test("deletes the oldest slots and limits the size of each slot's file", () => {
  const written = new ScpLog(directory, log);
  for (let slot = 1n; slot <= 510n; slot++) written.write(slot, timeout);
  expect(readdirSync(directory)).toHaveLength(500);
  expect([...readScpLog(directory)][0]?.slotIndex).toBe(11n);

  const long: ScpEvent = { kind: "proposed", values: ["x".repeat(1_000_000)] };
  // The limit also applies after a restart in the same slot.
  for (let i = 0; i < 4; i++) new ScpLog(directory, log).write(510n, long);
  expect(statSync(join(directory, readdirSync(directory).at(-1)!)).size).toBeLessThanOrEqual(2 * 1024 * 1024);
});

test("logs a disk failure once and keeps running", () => {
  const written = new ScpLog(directory, log);
  rmSync(directory, { recursive: true });
  for (let i = 0; i < 3; i++) written.write(1n, timeout);
  expect(warn).toHaveBeenCalledTimes(1);
});
