import { execFileSync } from "node:child_process";
import { mkdtempDisposableSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { UserError } from "../../user-error.ts";
import { type Entry, formatArchive, LOCK, parseArchive } from "./archive.ts";

const attributes = { mode: 0o700, mtime: new Date(1e12), user: "fog", group: "fog" };
const entries = new Map<string, Entry>([
  ["", attributes],
  [LOCK, { ...attributes, bytes: Buffer.from("{}") }],
  ["fog.toml", { ...attributes, bytes: Buffer.from("settings") }],
  ["keys", attributes],
  ["keys/schlüssel", { ...attributes, bytes: Buffer.from("a key") }],
  ["token", { ...attributes, bytes: Buffer.from("a token") }],
]);
const intact = formatArchive(entries);
const offsets = [...intact.keys()];
const boundaries = [...offsets.filter((offset) => offset % 512 === 0), intact.length];

function isAccepted(bytes: Buffer): boolean {
  try {
    parseArchive(bytes, "host.tar");
    return !bytes.equals(intact);
  } catch (error) {
    if (error instanceof UserError) return false;
    throw error;
  }
}

test("an intact archive returns its entries", () => {
  expect(parseArchive(intact, "host.tar").entries).toEqual(entries);
});

test("every truncation is rejected", () => {
  expect(offsets.filter((length) => isAccepted(intact.subarray(0, length)))).toEqual([]);
});

test("every changed byte is rejected", () => {
  const flip = (offset: number) => Buffer.from(intact).fill(intact[offset]! ^ 1, offset, offset + 1);
  expect(offsets.filter((offset) => isAccepted(flip(offset)))).toEqual([]);
});

test("zeros from or up to every byte are rejected", () => {
  const zero = (start: number, end?: number) => isAccepted(Buffer.from(intact).fill(0, start, end));
  expect(
    offsets.filter(
      (offset) => zero(offset) || zero(0, offset) || zero(offset, Math.min(offset + 1024, intact.length)),
    ),
  ).toEqual([]);
});

test("every range of blocks is rejected if it is overwritten, removed or repeated", () => {
  for (const start of boundaries) {
    for (const end of boundaries.filter((offset) => offset > start)) {
      const damaged = [
        Buffer.from(intact).fill(0, start, end),
        Buffer.from(intact).fill(0xff, start, end),
        Buffer.concat([intact.subarray(0, start), intact.subarray(end)]),
        Buffer.concat([intact.subarray(0, end), intact.subarray(start)]),
      ];
      expect(damaged.map(isAccepted), `${start} to ${end}`).not.toContain(true);
    }
  }
});

test("an archive that has lost its checksum does not pass as one of release 0.11", () => {
  const unmarked = Buffer.from(intact).fill(0, 512, 1024);
  expect(() => parseArchive(unmarked, "host.tar")).toThrow("does not match its checksum");
  for (const offset of boundaries) expect(isAccepted(Buffer.from(unmarked).fill(0, offset))).toBe(false);
});

test("the format of release 0.11 is rejected if zeros end it early", () => {
  const older = Buffer.from(
    intact.toString("latin1").replaceAll("fog-host-backup", "-".repeat(15)),
    "latin1",
  );
  expect(parseArchive(older, "host.tar").entries).toEqual(entries);
  const start = older.indexOf("./keys/\0") - 1024;
  expect(() => parseArchive(Buffer.from(older).fill(0, start, start + 1024), "host.tar")).toThrow("corrupt");
  expect(() => parseArchive(Buffer.from(older).fill(0, start), "host.tar")).toThrow("no token");
});

test("tar and sha256sum read an archive, and its list still applies after repacking", () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "fog-archive-"));
  const run = (script: string) => execFileSync("sh", ["-c", script], { cwd: directory.path, input: "" });
  execFileSync("tar", ["-xf", "-"], { cwd: directory.path, input: intact });
  expect(`${run("sha256sum --check SHA256SUMS")}`.trim().split("\n")).toHaveLength(4);
  expect(isAccepted(run("tar -cf - ."))).toBe(true);
  rmSync(join(directory.path, "token"));
  expect(() => parseArchive(run("tar -cf - ."), "host.tar")).toThrow('"./token" is missing');

  // A repacked backup of release 0.11 has the lock file, but no list.
  expect(isAccepted(run("tar --exclude SHA256SUMS -cf - ."))).toBe(true);

  // A host's directory has no lock file, and may have an unrelated list.
  rmSync(join(directory.path, LOCK));
  expect(isAccepted(run("tar -cf - ."))).toBe(true);
});
