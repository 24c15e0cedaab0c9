/** Reads pgBackRest's archive without pgBackRest. */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";

const SEGMENT_BYTES = 1n << 24n;

const parsePosition = (high = "", low = "") => (BigInt(`0x${high}`) << 32n) + BigInt(`0x${low}`);

/**
 * Checks that the archive has one line of writers, which ends in the timeline `latest`. Each earlier timeline must be an
 * ancestor of that one, and have no WAL after the position at which its successor started.
 */
export function checkTimelines(storage: string, latest: number): void {
  const files = globSync(join(storage, "repository/archive/fog/*/**"));
  const history = files
    .filter((file) => file.endsWith(".history"))
    .sort()
    .at(-1);
  assert.ok(history !== undefined, "the archive has no timeline history");
  assert.equal(Number.parseInt(basename(history), 16), latest);
  const ends = new Map(
    [...readFileSync(history, "utf8").matchAll(/^(\d+)\t(\w+)\/(\w+)\t/gm)].map(([, timeline, high, low]) => [
      Number(timeline),
      parsePosition(high, low),
    ]),
  );

  const segments = files.flatMap((file) => {
    const [name, timeline = "", high, index] = /^(\w{8})(\w{8})(\w{8})(?=-)/.exec(basename(file)) ?? [];
    if (name === undefined) return [];
    const start = parsePosition(high, "0") + parsePosition("0", index) * SEGMENT_BYTES;
    return { name, timeline: Number.parseInt(timeline, 16), start };
  });
  assert.ok(
    segments.some(({ timeline }) => timeline === latest),
    `timeline ${latest} has no WAL`,
  );
  const diverged = segments.filter(
    ({ timeline, start }) => timeline !== latest && start >= (ends.get(timeline) ?? 0n),
  );
  assert.deepEqual(
    diverged.map(({ name }) => name),
    [],
  );
}
