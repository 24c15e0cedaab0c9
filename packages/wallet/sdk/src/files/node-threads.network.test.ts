import { Worker } from "node:worker_threads";
import { AccountKey } from "@mobilecoin-ts/account";
import { blockVersion, createTxOut, fakeFogHint, type TxOut } from "@mobilecoin-ts/transaction";
import { expect, onTestFinished, test, vi } from "vitest";
import type { ScannedBlock } from "../scan/scanned-block.ts";
import type { ScanThreads } from "../scan/thread-checker.ts";
import { MemoryLedger } from "../testing/memory-ledger.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import { nodeThreads } from "./node-threads.ts";

const account = AccountKey.fromRootEntropy(new Uint8Array(32).fill(7));

const pay = (index: bigint, tokenId: bigint): TxOut =>
  createTxOut({
    blockVersion: blockVersion(4),
    amount: { value: 1n + index, tokenId },
    recipient: account.subaddress(index),
    eFogHint: fakeFogHint(),
  }).txOut;

/** Blocks in which most outputs are filler, which is cheap to create and to check. */
class LongLedger extends MemoryLedger {
  scanThreads: ScanThreads | undefined;
  /** Called with each block that is read. */
  onRead: (block: ScannedBlock) => unknown = () => {};

  constructor(scanThreads?: ScanThreads) {
    super();
    this.scanThreads = scanThreads;
    const own = [0n, 99n, 120n].map((index) => pay(index, index === 99n ? 2n ** 64n - 1n : 0n));
    const unowned = { ...own[0]!, publicKey: new Uint8Array(32).fill(255) };
    for (let block = 0; block < 12; block++) {
      this.append(Array.from({ length: 2000 }, (_, i) => (i === 7 * block ? own[block % 3]! : unowned)));
    }
  }

  override async *blocks(from: bigint, to: bigint) {
    for await (const block of super.blocks(from, to)) {
      await this.onRead(block);
      yield block;
    }
  }
}

test("scan threads find the same outputs as a single-threaded scan", async () => {
  await using singleThreaded = await openWallet({ account, network: new LongLedger() });
  await singleThreaded.sync();
  expect(singleThreaded.snapshot.outputs).toHaveLength(3);
  await using multiThreaded = await openWallet({ account, network: new LongLedger(nodeThreads(2)) });
  const progress: bigint[] = [];
  await multiThreaded.sync({ onProgress: ({ blocks, of }) => progress.push(of - blocks) });
  expect(multiThreaded.snapshot.outputs.map(({ amount }) => amount)).toEqual(
    singleThreaded.snapshot.outputs.map(({ amount }) => amount),
  );
  expect(progress.at(-1)).toBe(0n);
});

test("concurrent scans share the threads, and an aborted scan does not disturb the others", async () => {
  const threads = nodeThreads(2);
  const posted = vi.spyOn(Worker.prototype, "postMessage");
  onTestFinished(() => posted.mockRestore());
  const abort = new AbortController();
  const interrupted = new LongLedger(threads);
  interrupted.onRead = ({ index }) => index === 3n && abort.abort(new Error("enough"));
  await using own = await openWallet({ account, network: new LongLedger(threads) });
  await using other = await openWallet({ account: AccountKey.random(), network: new LongLedger(threads) });
  await using aborted = await openWallet({ account, network: interrupted });
  await Promise.all([
    expect(aborted.sync({ signal: abort.signal })).rejects.toThrow("enough"),
    own.sync(),
    other.sync(),
  ]);
  expect([own, other].map(({ snapshot }) => snapshot.outputs.length)).toEqual([3, 0]);
  expect(new Set(posted.mock.contexts).size).toBe(2);
});

test("an aborted scan stops immediately, even if the threads or the ledger are busy, and resumes later", async () => {
  const silent: ScanThreads = { count: 2, start: () => ({ ask: () => {}, terminate: () => {} }) };
  for (const hangsAt of [3n, undefined]) {
    const ledger = new LongLedger(silent);
    await using wallet = await openWallet({ account, network: ledger });
    const abort = new AbortController();
    ledger.onRead = ({ index }) => {
      if (index === 3n) queueMicrotask(() => abort.abort(new Error("enough")));
      return index === hangsAt ? new Promise(() => {}) : undefined;
    };
    await expect(wallet.sync({ signal: abort.signal })).rejects.toThrow("enough");
    ledger.scanThreads = undefined;
    ledger.onRead = () => {};
    await wallet.sync();
    expect([wallet.blockCount, wallet.snapshot.outputs.length]).toEqual([12n, 3]);
  }
});

test("the wallet scans on its own thread if the scan threads fail", async () => {
  const failing: ScanThreads = {
    count: 2,
    start: ({ onFailure }) => ({ ask: () => onFailure(new Error("no threads here")), terminate: () => {} }),
  };
  await using wallet = await openWallet({ account, network: new LongLedger(failing) });
  await wallet.sync();
  expect(wallet.snapshot.outputs).toHaveLength(3);
});
