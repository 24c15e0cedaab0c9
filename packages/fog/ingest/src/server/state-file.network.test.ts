import { existsSync, readFileSync, rmSync } from "node:fs";
import { silentLogger } from "@mobilecoin-ts/service";
import { expect, test } from "vitest";
import { TestCluster } from "../testing/test-cluster.ts";
import { decodeStateFile, StateFile } from "./state-file.ts";

test("moves a state file aside only if its unpublished key is rejected, and never overwrites an earlier backup", async () => {
  await using cluster = await TestCluster.create();
  await (await cluster.start("server"))[Symbol.asyncDispose]();
  const file = new StateFile(cluster.stateFile("server"));
  const original = readFileSync(file.path);
  await expect(cluster.start("server", { userCapacity: 2 ** 31 })).rejects.toThrow("memory");
  expect(readFileSync(file.path)).toEqual(original);

  const saved = file.readOrPutAside(silentLogger)!;
  const rejected: Buffer[] = [];
  for (const length of [8, 200]) {
    await file.write({ ...saved, sealedIngressKey: new Uint8Array(length) });
    rejected.push(readFileSync(file.path));
    await (await cluster.start("server"))[Symbol.asyncDispose]();
  }
  expect([".bak", ".bak.2"].map((suffix) => readFileSync(file.path + suffix))).toEqual(rejected);
});

test("a running server recreates its deleted state file, also after a restart", async () => {
  await using cluster = await TestCluster.create();
  const path = cluster.stateFile("server");
  for (let start = 0; start < 2; start++) {
    await using _server = await cluster.start("server");
    await expect.poll(() => existsSync(path)).toBe(true);
    const { sealedIngressKey } = decodeStateFile(new Uint8Array(readFileSync(path)), path);
    rmSync(path);
    await expect.poll(() => new StateFile(path).read()).toMatchObject({ sealedIngressKey });
  }
});
