/**
 * Appends ranges of blocks to the ledger in a directory until the process is killed. It reports each range on standard
 * output before it writes it, and each block once the ledger has reported it. With a second argument, a thread writes.
 */
import { randomInt } from "node:crypto";
import { writeSync } from "node:fs";
import { flushCompileCache } from "node:module";
import { numberedBlock } from "@mobilecoin-ts/ledger/testing";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { AppendThreads } from "../../../packages/node/ledger-store/src/append/append-threads.ts";
import { prepareBlock } from "../../../packages/node/ledger-store/src/append/prepared-block.ts";

const MAX_RANGE = 12;

const report = (line: string) => writeSync(process.stdout.fd, `${line}\n`);

// Node.js normally writes the compile cache on exit, but this process never exits normally.
flushCompileCache();
const store = LedgerStore.open(process.argv[2]!, { create: true });
const threads = process.argv[3] === undefined ? undefined : await AppendThreads.start(store.absoluteFolder);
let previous = store.blockCount() === 0n ? undefined : store.latestBlock();
report(`ready ${store.blockCount()}`);
for (;;) {
  const range = Array.from({ length: randomInt(1, MAX_RANGE + 1) }, () => {
    const data = numberedBlock(previous);
    previous = data.block;
    return prepareBlock(data);
  });
  report(`writing ${previous?.index}`);
  threads?.hold(range);
  await store.appendPrepared(range, (index) => report(`appended ${index}`), threads);
}
