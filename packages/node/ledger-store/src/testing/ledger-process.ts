/**
 * A child process that holds a ledger open as a writer (`write`), a reader (`look`), or a reader without write
 * permission (`read`). For each input line, it appends a block or reads the latest one, and prints the block count or
 * an error code.
 */
import { createInterface } from "node:readline";
import { LedgerError } from "@mobilecoin-ts/ledger";
import { numberedBlock } from "@mobilecoin-ts/ledger/testing";
import { LedgerStore } from "../ledger-store.ts";

const NOBODY = 65_534;

// If the LMDB library cannot get a reader slot, it retries 100 times and sleeps for ten seconds in total. Skip the sleeps.
Atomics.wait = () => "timed-out";

const [mode, directory = ""] = process.argv.slice(2);
const writes = mode === "write";
if (mode === "read" && process.getuid?.() === 0) process.seteuid?.(NOBODY);
const respond = (line: unknown): void => void process.stdout.write(`${line}\n`);
try {
  await using store = LedgerStore.open(directory, writes ? { create: true } : { readOnly: true });
  respond(store.blockCount());
  for await (const _ of createInterface(process.stdin)) {
    if (writes) store.appendBlock(numberedBlock(store.blockCount() === 0n ? undefined : store.latestBlock()));
    respond(store.blockData(store.blockCount() - 1n).block.index + 1n);
  }
} catch (error) {
  respond(error instanceof LedgerError ? error.code : error);
}
