import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { viewProgram } from "@mobilecoin-ts/fog-view";
import { parse } from "smol-toml";
import { afterAll, expect, test } from "vitest";
import { mobilecoinHere } from "../../testkit/cli/mobilecoin.ts";

const directory = mkdtempDisposableSync(join(tmpdir(), "enclave-sizes-"));
afterAll(() => directory.remove());

const generate = (flags: string) =>
  mobilecoinHere([
    "enclave",
    "manifest",
    "--bundle-folder",
    directory.path,
    "--program",
    ...flags.split(" "),
  ]);

test.each([
  ["consensus", 4, 32],
  ["consensus --workers 1", 8, 33],
  ["consensus --workers 4", 16, 36],
  ["consensus --size-gib 8", 8, 32],
  ["fog-ingest", 16, 32],
  ["fog-view", 16, 32],
  ["fog-view --capacity 1000000", 8, 32],
  ["fog-view --size-gib 8", 8, 32],
  ["fog-view --workers 1", 16, 32],
  ["fog-view --workers 4", 32, 36],
  ["fog-ledger --oblivious-outputs off", 8, 32],
])("the manifest for %s has %i GiB and %i threads", async (flags, gib, threads) => {
  const { sgx } = parse((await generate(flags)).out);
  expect(sgx).toMatchObject({ enclave_size: `${gib * 1024}M`, max_threads: threads });
});

test.each([
  ["consensus --workers 4 --size-gib 4", "needs an enclave of 16 GiB, got 4 GiB"],
  ["consensus --capacity 5", "--capacity does not apply"],
  ["fog-view --size-gib 8 --capacity 12582912", "needs an enclave of 16 GiB, got 8 GiB"],
  ["fog-view --workers 65", "expected 2 to 64 partitions"],
  ["fog-ingest --capacity 100000000", "not enough memory for a map"],
])("the manifest for %s is rejected", async (flags, message) => {
  expect(await generate(flags)).toEqual({ status: 1, out: "", err: expect.stringContaining(message) });
});

test.each([
  ['enclave_size = "8G", max_threads = 32', { capacity: 12_582_912 }, /16 GiB.* 8 GiB.*--capacity 12582912/],
  ['enclave_size = "4096M", max_threads = 64', { workers: 2 }, /8 GiB.* 4 GiB.*--workers 2/],
  ['enclave_size = "8G", max_threads = 33', { workers: 2 }, /34 enclave threads.* 33/],
  ["max_threads = 32", {}, /cannot read the manifest/],
  // These fit, so the missing command is run.
  ['enclave_size = "8G", max_threads = 4, edmm_enable = true', { workers: 2 }, /ENOENT/],
  ['enclave_size = "4G", max_threads = 32', {}, /ENOENT/],
])("a start checks %s against %o", async (sgx, load, message) => {
  const manifestFile = join(directory.path, "view.manifest.sgx");
  const sha256 = bytesToHex((await viewProgram.bundle()).sha256);
  writeFileSync(manifestFile, `sgx = { ${sgx}, trusted_files = ["file:node", { sha256 = "${sha256}" }] }`);
  const mode = { kind: "gramine", command: [join(directory.path, "missing")], manifestFile } as const;
  await expect(viewProgram.start({ mode, ...load })).rejects.toThrow(message);
});

test.each([
  ["fog-ledger --oblivious-outputs off", /is for another program or release/],
  ["fog-view", /ENOENT/],
])("a view server checks the bundle in the manifest for %s", async (program, message) => {
  const manifestFile = join(directory.path, `${program}.manifest.sgx`);
  writeFileSync(manifestFile, (await generate(program)).out);
  const mode = { kind: "gramine", command: [join(directory.path, "missing")], manifestFile } as const;
  await expect(viewProgram.start({ mode })).rejects.toThrow(message);
});
