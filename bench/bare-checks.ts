/** A worker thread that only checks in-memory outputs against a view key. It is the baseline for the scan benchmark. */
import { parentPort } from "node:worker_threads";
import { AccountKey } from "@mobilecoin-ts/account";
import {
  blockVersion,
  createTxOut,
  fakeFogHint,
  SubaddressTable,
  scanTxOuts,
} from "@mobilecoin-ts/transaction";

const view = AccountKey.random().viewAccountKey();
const subaddresses = SubaddressTable.ofAccount(view);
const recipient = AccountKey.random().defaultSubaddress;
const outputs = Array.from({ length: 1000 }, (_, i) => {
  const amount = { value: BigInt(i), tokenId: 0n };
  return createTxOut({ blockVersion: blockVersion(4), amount, recipient, eFogHint: fakeFogHint() }).txOut;
});
const check = () => scanTxOuts(view, outputs, subaddresses);

check();
parentPort?.once("message", (count: number) => {
  const start = performance.now();
  const before = process.threadCpuUsage();
  for (let done = 0; done < count; done += outputs.length) check();
  const { user, system } = process.threadCpuUsage(before);
  parentPort?.postMessage({ time: performance.now() - start, processorTime: (user + system) / 1000 });
});
parentPort?.postMessage(undefined);
