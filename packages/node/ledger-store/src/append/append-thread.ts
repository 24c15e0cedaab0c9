/** The entry point of an append thread. `workerData` is the directory of a ledger that the process has open for writing. */
import { parentPort, workerData } from "node:worker_threads";
import type { LedgerTables } from "../tables.ts";
import { type AppendTask, listOwnBuffers, packBlocks, prepareFiles } from "./append-tasks.ts";
import type { PreparedBlock } from "./prepared-block.ts";
import { RangeWriter } from "./range-writer.ts";

let tables: LedgerTables | undefined;
const held: PreparedBlock[] = [];

async function run(task: AppendTask): Promise<void> {
  if (task.kind === "prepare") return respond(packBlocks(prepareFiles(task.files)));
  if (task.kind === "hold") return void held.push(...task.blocks);
  if (task.kind === "write") {
    const range = held.splice(0, task.count);
    // Only one thread writes, so the others need not load the database library.
    tables ??= new (await import("../tables.ts")).LedgerTables(workerData, false, { isWriterThread: true });
    const rest = range.slice(new RangeWriter(tables).append(range, task.isDeferred).count);
    // Waiting for the garbage collector would keep several ranges in memory.
    if (rest.length === 0) for (const buffer of listOwnBuffers(range)) buffer.transfer(0);
    return respond(rest);
  }
  await tables?.close();
  parentPort?.close();
}

function respond(blocks: readonly PreparedBlock[]): void {
  parentPort?.postMessage(blocks, listOwnBuffers(blocks));
}

// A rejection ends the thread, which fails its task.
parentPort?.on("message", (task: AppendTask) => void run(task));
