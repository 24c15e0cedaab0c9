import { AccountKey } from "@mobilecoin-ts/account";
import type { FoundOutput } from "@mobilecoin-ts/fog/client";
import { blockVersion, createTxOut, fakeFogHint, recordOfTxOut } from "@mobilecoin-ts/transaction";
import { beforeEach, expect, test, vi } from "vitest";
import type { FoundOutputs } from "../../account/account-source.ts";
import { SdkError } from "../../error.ts";
import type { WalletRecords } from "../../store/wallet-records.ts";
import { FoundOutputLog } from "./found-output-log.ts";

const { txOut } = createTxOut({
  blockVersion: blockVersion(4),
  amount: { value: 1n, tokenId: 0n },
  recipient: AccountKey.random().defaultSubaddress,
  eFogHint: fakeFogHint(),
});

const createEntry = (index: number): FoundOutput => ({
  record: recordOfTxOut(txOut, { globalIndex: BigInt(index), blockIndex: 1n, timestamp: 0n }),
  subaddressIndex: undefined,
  unspentBefore: 2n,
  spent: undefined,
});

const range = (from: number, to: number) => Array.from({ length: to - from }, (_, i) => from + i);

let storedLog: Uint8Array | undefined;
let writeCount: number;
/** Field 45 of the stored state, below 128. */
let stateCount: number;

beforeEach(() => {
  storedLog = undefined;
  writeCount = 0;
  stateCount = 0;
});

const records: WalletRecords = {
  get: async () => storedLog,
  async update(_kind, _id, change) {
    writeCount++;
    storedLog = change(storedLog);
    return storedLog;
  },
  replace: () => expect.unreachable(),
  async *each() {
    yield Uint8Array.of(0xe8, 2, stateCount);
  },
};

function startProcess(foundCount = 0n) {
  let unstored: readonly FoundOutput[] = [];
  const merged: FoundOutput[] = [];
  const source = {
    foundCount,
    unreportedBlockCount: undefined,
    listUnstored: () => unstored,
    markStored: () => {},
    merge: (outputs) => void merged.push(...outputs),
    mergeState: vi.fn(async () => {}),
    report: () => expect.unreachable(),
    updateOutputs: vi.fn(async () => {}),
  } satisfies FoundOutputs;
  const log = new FoundOutputLog(records, source);
  const write = (outputs: readonly FoundOutput[]) => {
    unstored = outputs;
    return log.write();
  };
  const find = (from: number, to: number) => write(range(from, to).map(createEntry));
  const takeMerged = () => merged.splice(0).map(({ record }) => Number(record.globalIndex));
  return { source, log, merged, write, find, takeMerged };
}

test("an entry keeps its subaddress and its spend, and distinguishes 0 from none", async () => {
  const entries = [
    createEntry(0),
    { ...createEntry(1), subaddressIndex: 0n, spent: { blockIndex: 5n, time: undefined } },
    { ...createEntry(2), subaddressIndex: 7n, spent: { blockIndex: 6n, time: 9n } },
  ];
  await startProcess().write(entries);
  const reader = startProcess();
  await reader.log.restore();
  expect(reader.merged).toEqual(entries);
  expect(reader.source.updateOutputs).toHaveBeenCalledOnce();
});

test("each process gets each entry once, and an empty write is skipped", async () => {
  const first = startProcess();
  const second = startProcess();
  await first.find(0, 2);
  await second.find(2, 3);
  await second.write([]);
  await first.log.read();
  await first.log.read();
  for (const process of [first, second]) expect(process.takeMerged()).toEqual([0, 1, 2]);
  expect([first.source.foundCount, writeCount]).toEqual([3n, 2]);
});

test("only entries that the stored state includes are removed, and 32 of them stay", async () => {
  const writer = startProcess();
  const other = startProcess();
  await writer.find(0, 70);
  await other.log.read();
  await writer.log.trim(64n);
  expect(writeCount).toBe(1);
  await writer.log.trim(66n);
  await writer.log.trim(70n);
  expect(writeCount).toBe(2);
  await other.log.trim(65n);

  stateCount = 66;
  for (const [count, readsState] of [
    [33n, true],
    [34n, false],
  ] as const) {
    const reader = startProcess(count);
    await reader.log.read();
    expect(reader.takeMerged()).toEqual(range(34, 70));
    expect(reader.source.mergeState).toHaveBeenCalledTimes(Number(readsState));
  }

  await writer.find(70, 100);
  await writer.log.trim(100n);
  const reader = startProcess(68n);
  await reader.log.read();
  expect(reader.takeMerged()).toEqual(range(68, 100));
});

test("a process that has missed entries counts none until it has merged the stored state", async () => {
  const writer = startProcess();
  await writer.find(0, 70);
  await writer.log.trim(70n);
  stateCount = 70;
  const late = startProcess();
  await late.find(70, 71);
  late.source.mergeState.mockRejectedValueOnce(new SdkError("StoreUnavailable", "the store is locked"));
  await expect(late.log.read()).rejects.toThrow("locked");
  expect(late.source.foundCount).toBe(0n);

  late.source.mergeState.mockRejectedValueOnce(new SdkError("StoreDamaged", "a chunk is missing"));
  await late.log.read();
  expect(late.takeMerged()).toEqual(range(38, 71));
});

test("after the log is lost, its numbers continue, and the stored state supplies the earlier entries", async () => {
  stateCount = 5;
  const late = startProcess(2n);
  await late.log.read(5n);
  expect([late.source.foundCount, late.source.mergeState.mock.calls.length]).toEqual([5n, 1]);

  const writer = startProcess(5n);
  await writer.find(5, 6);
  await writer.find(6, 7);
  await late.log.read(7n);
  expect([late.takeMerged(), late.source.foundCount]).toEqual([[5, 6], 7n]);
});

test("a rescan skips the existing entries, and removes them only when it saves", async () => {
  const writer = startProcess();
  await writer.find(0, 3);
  const rescan = startProcess();
  await rescan.log.discard();
  await writer.find(3, 4);
  await rescan.log.read();
  expect([rescan.takeMerged(), writeCount]).toEqual([[3], 2]);

  await rescan.log.trim(4n);
  const reader = startProcess();
  await reader.log.read();
  expect(reader.takeMerged()).toEqual([3]);
  // A state without found outputs has nothing that the log had.
  expect(reader.source.mergeState).not.toHaveBeenCalled();
});
