/**
 * Appends blocks to the ledger in a directory until the process is killed, and reports each block on standard output.
 */
import { flushCompileCache } from "node:module";
import { numberedBlock } from "@mobilecoin-ts/ledger/testing";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";

// Node.js normally writes the compile cache on exit, but this process never exits normally.
flushCompileCache();
const store = LedgerStore.open(process.argv[2]!, { create: true });
let previous = store.blockCount() === 0n ? undefined : store.latestBlock();
process.stdout.write(`ready ${store.blockCount()}\n`);
for (;;) {
  const data = numberedBlock(previous);
  store.appendBlock(data);
  previous = data.block;
  process.stdout.write(`appended ${data.block.index}\n`);
}
