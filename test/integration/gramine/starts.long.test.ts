import { spawnSync } from "node:child_process";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createDevelopmentRoot } from "@mobilecoin-ts/attestation";
import { consensusProgram } from "@mobilecoin-ts/consensus/enclave";
import type { StartProgramOptions } from "@mobilecoin-ts/enclave";
import { ingestEnclaveProgram } from "@mobilecoin-ts/fog-ingest";
import { ledgerProgram } from "@mobilecoin-ts/fog-ledger";
import { DEFAULT_MANIFEST_CAPACITY } from "@mobilecoin-ts/fog-shards";
import { viewProgram } from "@mobilecoin-ts/fog-view";
import { expect, test } from "vitest";
import { DEFAULT_USER_CAPACITY } from "../../../packages/fog/ingest/src/server/ingest-server-options.ts";
import { TEST_INIT } from "../../../packages/node/consensus/src/testing/test-program.ts";
import { buildManifest, hasGramine, NO_GRAMINE, WORKERS } from "./installed-gramine.ts";

const STARTS = Number(process.env.MOBILECOIN_TEST_GRAMINE_STARTS ?? 3);
const TIMEOUT_PER_START_MS = 120_000;

/** The number of egress key rotations per start. The tables fit only if the old ones are freed. */
const ROTATIONS = 8;

const responderId = "enclave.test:443";

/** Functions that start an enclave and allocate its map at the default capacity of its manifest. */
const STARTERS: Readonly<Record<string, (options: StartProgramOptions) => Promise<void>>> = {
  async consensus(options) {
    await using enclave = await consensusProgram.start(options);
    await enclave.calls.init(TEST_INIT);
  },
  async "fog-ingest"(options) {
    await using enclave = await ingestEnclaveProgram.start(options);
    await enclave.calls.init({ responderId, userCapacity: DEFAULT_USER_CAPACITY });
    for (let i = 0; i < ROTATIONS; i++) await enclave.calls.newEgressKey({});
  },
  async "fog-view"(options) {
    await using enclave = await viewProgram.start(options);
    await enclave.calls.init({ responderId });
    await enclave.calls.makeRoom({ capacity: DEFAULT_MANIFEST_CAPACITY });
  },
  async "fog-ledger"(options) {
    await using enclave = await ledgerProgram.start(options);
    await enclave.calls.init({ responderId });
    await enclave.calls.openMap({ capacity: DEFAULT_MANIFEST_CAPACITY });
  },
};

test("the address range is limited to the enclave size", async ({ skip }) => {
  skip(!hasGramine, NO_GRAMINE);
  using directory = mkdtempDisposableSync(join(tmpdir(), "gramine-"));
  const name = await buildManifest(directory.path, "consensus", [
    "--size-gib=4",
    "--node-flag=--eval=new WebAssembly.Memory({ initial: 65536 })",
  ]);
  const { status, stdout } = spawnSync("gramine-direct", [name], { cwd: directory.path, encoding: "utf8" });
  skip(status === 0, "this gramine-direct ignores the enclave size, so the sizes were not tested");
  expect(stdout).toContain("could not allocate memory");
});

test.concurrent.for(Object.entries(STARTERS))(
  `%s starts ${STARTS} times`,
  { timeout: STARTS * TIMEOUT_PER_START_MS },
  async ([program, start], { skip }) => {
    skip(!hasGramine, NO_GRAMINE);
    using directory = mkdtempDisposableSync(join(tmpdir(), "gramine-"));
    const name = await buildManifest(directory.path, program);
    const options: StartProgramOptions = {
      mode: { kind: "gramine-direct", command: ["gramine-direct", name] },
      root: (await createDevelopmentRoot({ now: new Date() })).root,
      sealFolder: join(directory.path, "seal"),
      workers: WORKERS,
    };
    const failures: string[] = [];
    for (let i = 1; i <= STARTS; i++) {
      await start(options).catch((error: unknown) => failures.push(`start ${i}: ${error}`));
    }
    expect(failures).toEqual([]);
  },
);
