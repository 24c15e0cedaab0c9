import { join } from "node:path";
import { openLedgerBlocks } from "@mobilecoin-ts/fog-blocks";
import { generateOnce } from "../../testkit/ledger/generate-once.ts";
import { growLedger } from "../../testkit/ledger/synthetic-ledger.ts";
import { median } from "../../testkit/runs/median.ts";
import type { Figure } from "./figure.ts";

const OUTPUTS_PER_READ = 512;
const RUNS = 5;

/** Measures the CPU time in which Fog ledger's host reads `count` outputs, from blocks with a mean size of `outputsPerBlock`. */
export async function feedFigures(outputsPerBlock: number, count: number): Promise<Figure[]> {
  const blockCount = count / outputsPerBlock;
  const directory = join(process.cwd(), `.state/bench/fog/feed-${outputsPerBlock}-${count}`);
  const ledgerFolder = await generateOnce(directory, async (partial) => {
    // Half of the blocks round the size down, and the others round it up.
    let total = 0;
    for (const size of [Math.floor(outputsPerBlock), Math.ceil(outputsPerBlock)]) {
      total += (size * blockCount) / 2;
      await growLedger(partial, total, undefined, {
        outputsPerBlock: size,
        scannableOutputs: 0,
        secondsPerBlock: 1n,
      });
    }
  });
  await using provider = openLedgerBlocks({ ledgerFolder });
  const length = Math.ceil(OUTPUTS_PER_READ / outputsPerBlock);

  const figures: Figure[] = [];
  for (const [name, method] of [
    ["outputs", "txOuts"],
    ["key-images", "keyImages"],
    ["blocks", "blocks"],
  ] as const) {
    const times: number[] = [];
    for (let run = 0; run < RUNS; run++) {
      const before = process.cpuUsage();
      for (let start = 0; start < blockCount; start += length) {
        await provider[method]!(Array.from({ length }, (_, i) => BigInt(start + i)));
      }
      const { user, system } = process.cpuUsage(before);
      times.push((user + system) / count);
    }
    figures.push({ name: `feed.${outputsPerBlock}.${name}`, value: median(times), unit: "µs/output" });
  }
  return figures;
}
