/**
 * Runs the steps of a long sync and a conversion in a loop until the process is killed. It reports each step on standard
 * output before it starts, and each valid block once it is stored. Every other download ends with a spent key image.
 */
import { renameSync, rmSync, writeSync } from "node:fs";
import { flushCompileCache } from "node:module";
import { LedgerError, makeChildBlock } from "@mobilecoin-ts/ledger";
import { numberedBlock } from "@mobilecoin-ts/ledger/testing";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { prepareBlock } from "../../../packages/node/ledger-store/src/append/prepared-block.ts";
import { convertLedger } from "../../../packages/node/ledger-store/src/convert-ledger.ts";

const BLOCKS_PER_DOWNLOAD = 6;

const report = (line: string) => writeSync(process.stdout.fd, `${line}\n`);
const [directory, copy] = [process.argv[2]!, process.argv[3]!];

async function download(store: LedgerStore, hasDuplicate: boolean): Promise<void> {
  report("deferring");
  for (let i = 0; i < BLOCKS_PER_DOWNLOAD; i++) {
    const range = [prepareBlock(numberedBlock(store.deferred.latestStored()))];
    await store.appendPrepared(range, (index) => report(`appended ${index}`), undefined, true);
  }
  if (!hasDuplicate) return;
  const parent = store.deferred.latestStored()!;
  const next = numberedBlock(parent);
  const contents = { ...next.contents, keyImages: numberedBlock(store.latestBlock()).contents.keyImages };
  const duplicate = prepareBlock({ ...next, block: makeChildBlock(parent, 0, contents), contents });
  await store.appendPrepared([duplicate], () => {}, undefined, true);
}

async function publish(store: LedgerStore, hasDuplicate: boolean): Promise<void> {
  const onIndexing = (share: number): void => {
    if (hasDuplicate && store.deferred.count() === 0n) report("discarding");
    else report(share < 1 ? "indexing" : "revealing");
  };
  await store.deferred.publish({ onIndexing }).catch((error: unknown) => {
    if (!(error instanceof LedgerError && error.code === "KeyImageAlreadySpent")) throw error;
  });
}

// Node.js normally writes the compile cache on exit, but this process never exits normally.
flushCompileCache();
for (let hasDuplicate = true; ; hasDuplicate = !hasDuplicate) {
  const store = LedgerStore.open(directory);
  store.deferred.limits = { minBlocks: 1n, stepBlocks: 1n, stepEntries: 2 };
  report(`ready ${store.blockCount()}`);
  await publish(store, false);
  await download(store, hasDuplicate);
  await publish(store, hasDuplicate);
  await store.close();
  report("converting");
  await convertLedger(directory, copy);
  // The rename keeps a kill from leaving a partly deleted copy.
  rmSync(`${copy}.old`, { recursive: true, force: true });
  renameSync(copy, `${copy}.old`);
}
