/** Appends blocks to the ledger in a folder until it is killed, reporting each on standard output. */
import { flushCompileCache } from "node:module";
import { numberedBlock } from "@mobilecoin-ts/ledger/testing";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";

// The sources as compiled, which a process leaves for the next at its end: this one has none.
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
