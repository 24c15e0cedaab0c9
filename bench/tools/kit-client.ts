// Measures the test kit of the installed package in the directory that the first argument names. Prints JSON.
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { median } from "../../test/testkit/runs/median.ts";
import { readChildrenPeakMemory } from "../../test/testkit/runs/process-tree.ts";
import { readOwnCpuTime } from "../fog/process-usage.ts";

const [directory = "", payments] = process.argv.slice(2);
const locate = (entry: string): string => pathToFileURL(join(directory, `lib/entries/${entry}.js`)).href;

const { createDevnet }: typeof import("@mobilecoin-ts/devnet/testing") = await import(
  locate("devnet/testing")
);
await using devnet = await createDevnet();
const start = {
  "kit.start (ms)": performance.now(),
  "kit.start.cpu (ms)": readOwnCpuTime(undefined) / 1000,
  "kit.peak-memory (MB)": readChildrenPeakMemory() / 2 ** 20,
};

// The network's process builds, validates and ingests these payments, so they reveal any slowdown in its code.
const times: number[] = [];
for (let i = 0; i < Number(payments); i++) {
  const started = performance.now();
  await devnet.fund(devnet.accounts[0]!.defaultSubaddress);
  times.push(performance.now() - started);
}
process.stdout.write(
  JSON.stringify(times.length === 0 ? start : { ...start, "kit.payment (ms)": median(times) }),
);
