import { equalBytes } from "@mobilecoin-ts/crypto";
import { systemClock } from "@mobilecoin-ts/runtime";
import type { TxOut } from "@mobilecoin-ts/transaction";
import { expect, test, vi } from "vitest";
import { BlockWatcher } from "../../network/block-watcher.ts";
import { AccountSync } from "../../sync/account-sync.ts";
import { LedgerBinding } from "../../sync/binding/ledger-binding.ts";
import { createAttempt, createTx, createUnsignedAttempt } from "../../testing/attempts.ts";
import {
  changeAddress,
  createOutput,
  FEE,
  openLedger,
  payee,
  payer,
  payTerms,
  unrelated,
} from "../../testing/evidence.ts";
import { Journal } from "../journal/journal.ts";
import { newRecord, type PaymentRecord } from "../journal/state.ts";
import { PaymentKeys } from "../model/lock.ts";
import { otherOutput } from "../model/outputs.ts";
import { type PaymentTerms, payeesOf } from "../model/terms.ts";
import { LedgerReader } from "./ledger-reader.ts";
import { type SettleOptions, Settler } from "./settler.ts";

const order = { id: "key", terms: payTerms };
const keys = new PaymentKeys(payer, order);
const variant = new Uint8Array(8);
const leg = createOutput(payee, 10n, { key: keys.legKeys(payeesOf(payTerms), variant)[0] });
const createLock = (generation: number) =>
  createOutput(changeAddress, 0n, { key: keys.lockKey(generation), memo: keys.lockMemo(variant, FEE) });
const lock = createLock(0);
const change = createOutput(changeAddress, 88n);
const all = [leg, change, lock];
const outputs = [
  otherOutput("payee", leg.publicKey),
  otherOutput("change", change.publicKey),
  otherOutput("lock", lock.publicKey),
];
const occupy = ({ publicKey }: TxOut) => ({ ...unrelated, publicKey });
const adopted = { terms: { ...payTerms, purpose: "adopted" }, hasLock: false } as const;
const FINAL = { canRebuild: false };
const TX_HASH = "00".repeat(32);

interface Scenario extends Partial<SettleOptions> {
  readonly id?: string;
  readonly terms?: PaymentTerms;
  readonly type?: "started" | "prepared";
  readonly hasLock?: boolean;
  readonly tombstoneBlock?: bigint;
  readonly keyImages?: readonly Uint8Array[];
  /** Whether block 2 spends the payment's input. */
  readonly spends?: boolean;
}

async function openSettler() {
  const fixture = await openLedger();
  const { source, records, remote, input } = fixture;
  const journal = new Journal(payer, records);
  const sync = new AccountSync({
    account: payer,
    source,
    signer: undefined,
    records,
    binding: new LedgerBinding({
      records,
      network: remote,
      reverts: undefined,
      rebinds: false,
      landmark: () => undefined,
    }),
    blocks: new BlockWatcher([], systemClock),
    clock: systemClock,
  });
  const settler = new Settler(payer, new LedgerReader(source, remote), journal, sync);
  const store = ({
    id = order.id,
    terms = payTerms,
    type = "started",
    hasLock = true,
    tombstoneBlock,
    keyImages = [input.keyImage],
  }: Scenario = {}) => {
    const attempt = { ...createAttempt(TX_HASH, createTx(all, keyImages, tombstoneBlock)), outputs };
    return journal.apply(
      { id, terms },
      { type, terms, attempt, sender: "A", generation: hasLock ? 0 : undefined },
    );
  };
  const settle = async (record: PaymentRecord, options: Partial<SettleOptions> = {}) =>
    summarize((await settler.settle(record, { ...FINAL, ...options })).record);
  return { ...fixture, journal, sync, settler, store, settle };
}

function summarize({ state, attempts, generation }: PaymentRecord): string {
  if (state.kind === "paid")
    return `paid by ${attempts[0]?.id === TX_HASH ? "own" : "equivalent"}: ${state.outputs.map(({ role }) => role).join(" ")}`;
  return (
    (state.kind === "void" ? state.reason : state.kind) + (generation ? `, generation ${generation}` : "")
  );
}

// biome-ignore format: one row per line
test.each<[string, TxOut[], Scenario, string]>([
  ["the transaction", all, { spends: true }, "paid by own: payee change lock"],
  ["the transaction without Fog hints", all.map((txOut) => ({ ...txOut, eFogHint: new Uint8Array() })), { spends: true }, "paid by own: payee change lock"],
  ["a build with another Fog hint", [leg, change, { ...lock, eFogHint: unrelated.eFogHint }], { spends: true }, "paid by equivalent: payee"],
  ["a build with other inputs", [leg, lock], {}, "paid by equivalent: payee"],
  ["a lock, for a payment that has none", [leg, lock], { hasLock: false }, "outputTaken"],
  ["the payee's output of a failed, adopted transaction", [leg], { ...adopted, spends: true }, "paid by equivalent: unknown"],
  ["the payee's output of a live, adopted transaction", [leg], adopted, "pending"],
  ["the payee's output without the lock", [leg], { spends: true }, "inputSpent"],
  ["a spent input, before a rebuild", [leg], { spends: true, canRebuild: true }, "pending"],
  ["a lock without the payee's output", [lock], {}, "undecided"],
  ["a taken lock key", [occupy(lock)], {}, "pending"],
  ["a taken lock key and a spent input", [occupy(lock)], { spends: true }, "inputSpent, generation 1"],
  ["a taken lock key and a spent input, with a probe", [occupy(lock)], { spends: true, probes: true }, "inputSpent, generation 1"],
  ["a taken lock key, with a probe", [occupy(lock)], { probes: true }, "outputTaken, generation 1"],
  ["a taken lock key, at expiry", [occupy(lock)], { tombstoneBlock: 3n }, "outputTaken, generation 1"],
  ["a taken lock key, at the expiry of a prepared payment", [occupy(lock)], { tombstoneBlock: 3n, type: "prepared" }, "expired"],
  ["a later generation, in a quick check", [occupy(lock), createLock(1), leg], {}, "pending"],
  ["a later generation, in a thorough check", [occupy(lock), createLock(1), leg], { isThorough: true }, "paid by equivalent: payee"],
])("a block with %s", async (_, block, scenario, expected) => {
  const { store, settle, appendAndSync, input, sync } = await openSettler();
  const save = vi.spyOn(sync, "saveIfQuick");
  const record = await store(scenario);
  expect(await settle(record)).toBe(record.state.kind);
  await appendAndSync(block, scenario.spends ? [input.keyImage] : []);
  expect(await settle(record, scenario)).toBe(expected);
  expect(save).toHaveBeenCalledTimes(expected.startsWith("paid") ? 1 : 0);
});

test.each([{ probes: true }, { isThorough: true }])("%j bypasses the cached verdict", async (options) => {
  const { store, settler, settle, appendAndSync } = await openSettler();
  const record = await store();
  await appendAndSync([occupy(lock), createLock(1), leg]);
  const { verdict } = await settler.settle(record, FINAL);
  expect((await settler.settle(record, FINAL)).verdict).toBe(verdict);
  expect(await settle(record, options)).toBe("paid by equivalent: payee");
});

test("a lagging server's response about another account's input is not cached", async () => {
  const { store, settle, appendAndSync, remote, input } = await openSettler();
  const keyImage = new Uint8Array(32);
  const record = await store({ keyImages: [input.keyImage, keyImage] });
  await appendAndSync([leg], [keyImage]);
  vi.spyOn(remote, "spentIn").mockResolvedValueOnce(undefined);
  expect([await settle(record), await settle(record)]).toEqual(["pending", "inputSpent"]);
});

test("an unsigned payment fails if its input is spent", async () => {
  const { journal, settle, appendAndSync, input } = await openSettler();
  const attempt = createUnsignedAttempt(TX_HASH, all, [input.txOut.publicKey]);
  const record = await journal.apply(order, { type: "prepared", terms: payTerms, attempt, generation: 0 });
  await appendAndSync([leg], [input.keyImage]);
  expect(await settle(record)).toBe("inputSpent");
});

test.each([
  [false, "paid by equivalent: payee"],
  [true, "paid by own: payee change lock"],
])(
  "a paid key is attributed to an attempt only if it was stored during the check: %s",
  async (isStored, expected) => {
    const { store, settle, appendAndSync, input } = await openSettler();
    const unstored = newRecord(order, 0n);
    await appendAndSync(all, [input.keyImage]);
    if (isStored) await store();
    expect(await settle(unstored)).toBe(expected);
  },
);

test.each([
  [13, false, false],
  [14, false, true],
  [13, true, true],
])(
  "with %i payees and hasCollided %s, the legacy lock is looked up: %s",
  async (length, hasCollided, expected) => {
    const { settler, appendAndSync } = await openSettler();
    await appendAndSync([occupy(createOutput(payer.subaddress(5n), 1n, { key: keys.lockKey(0) }))]);
    const recipients = Array.from({ length }, () => payee);
    const terms = {
      ...payTerms,
      recipients,
      detail: recipients.map(() => 1).join(" "),
      changeSubaddress: 5n,
    };
    const { verdict } = await settler.settle(
      { ...newRecord(order, 0n), terms, generation: 0, hasCollided },
      FINAL,
    );
    expect(verdict.isLegacyLockFree).toBe(!expected);
  },
);

test("settleAll continues after an error, and then throws it", async () => {
  const { store, settler, journal, source, appendAndSync, input } = await openSettler();
  for (const id of ["unreadable", "failed", "rebuildable"]) await store({ id });
  await appendAndSync([leg], [input.keyImage]);
  const settleAll = () => settler.settleAll((id) => id === "rebuildable");
  vi.spyOn(source, "readBlock").mockRejectedValueOnce(new Error("connection lost"));
  await expect(settleAll()).rejects.toThrow("connection lost");
  expect([...journal.open.keys()]).toEqual(["unreadable", "rebuildable"]);
  await settleAll();
  expect([...journal.open.keys()]).toEqual(["rebuildable"]);
});

test("a payment that was discarded during the check is paid if an equivalent build landed", async () => {
  const { store, settle, journal, appendAndSync, input } = await openSettler();
  const record = await store({ type: "prepared", hasLock: false });
  await journal.apply(order, { type: "discarded" });
  await appendAndSync([leg, change, { ...lock, eFogHint: unrelated.eFogHint }], [input.keyImage]);
  expect(await settle(record)).toBe("paid by equivalent: payee");
});

test("a transaction is confirmed even if an unsigned one has replaced it", async () => {
  const { store, settle, journal, appendAndSync, input } = await openSettler();
  await store();
  const attempt = createUnsignedAttempt("11".repeat(32), all, [input.txOut.publicKey]);
  const record = await journal.apply(order, {
    type: "prepared",
    terms: payTerms,
    attempt,
    generation: 0,
    outdatedId: TX_HASH,
    replacesPending: true,
  });
  await appendAndSync(all, [input.keyImage]);
  expect(await settle(record)).toBe("paid by own: payee change lock");
});

test("a known lock generation is looked up without a probe, and an adopted payment has no lock", async () => {
  const { settler, appendAndSync } = await openSettler();
  await appendAndSync([occupy(lock)]);
  const findSkipped = async (changes: Partial<PaymentRecord>) =>
    (await settler.settle({ ...newRecord(order, 0n), ...changes }, FINAL)).verdict.skipped;
  expect(await findSkipped({ generation: 1 })).toEqual([occupy(lock)]);
  expect(await findSkipped({ terms: adopted.terms })).toBeUndefined();
});

test("polling a payment until it is confirmed writes once, and reveals no output key", async () => {
  const { store, settler, settle, journal, sync, remote, appendAndSync, input } = await openSettler();
  const pending = await store();
  const writes = [vi.spyOn(journal, "apply"), vi.spyOn(sync, "saveIfQuick")];
  const reads = [vi.spyOn(journal, "find"), vi.spyOn(remote, "txOutIndex")];
  await settle(pending);
  await appendAndSync(all, [input.keyImage]);
  const { record } = await settler.settle(pending, FINAL);
  for (const read of reads) expect(read).not.toHaveBeenCalled();
  await settle(record);
  for (const write of writes) expect(write).toHaveBeenCalledOnce();
});

test("a probe reveals no output key if a spent input identifies the block", async () => {
  const { store, settle, remote, appendAndSync, input } = await openSettler();
  const query = vi.spyOn(remote, "txOutIndex");
  await appendAndSync([leg], [input.keyImage]);
  expect(await settle(await store({ hasLock: false }), { probes: true })).toBe("inputSpent");
  expect(query).not.toHaveBeenCalled();
});

test.each(["provenTxOuts", "txOutIndex"] as const)(
  "with a source that cannot read blocks, a contradictory response to %s decides nothing",
  async (method) => {
    const { store, settle, source, remote, appendAndSync, input } = await openSettler();
    Object.assign(source, { readBlock: undefined });
    const record = await store({ hasLock: false });
    await appendAndSync([{ ...leg, eFogHint: unrelated.eFogHint }, change, lock], [input.keyImage]);
    if (method === "provenTxOuts") vi.spyOn(remote, method).mockResolvedValueOnce([]);
    else {
      // The server finds all three outputs, and then denies the one that has another Fog hint.
      const query = vi.spyOn(remote, method);
      for (const index of [2n, 3n, 4n, undefined]) query.mockResolvedValueOnce(index);
    }
    await expect(settle(record)).rejects.toMatchObject({ code: "FogUnavailable", retryable: true });
    expect(await settle(record)).toBe("paid by equivalent: payee");
  },
);

test("a transaction that is synced in the middle of a check is not credited to another device", async () => {
  const { store, settle, source, input, appendAndSync } = await openSettler();
  const record = await store();
  const load = source.outputs.load.bind(source.outputs);
  // The first lookup is for the attempt. A later lookup of the lock is for the idempotency key.
  let lockLookups = 0;
  vi.spyOn(source.outputs, "load").mockImplementation(async (wanted) => {
    if (
      wanted.some((key) => key instanceof Uint8Array && equalBytes(key, lock.publicKey)) &&
      ++lockLookups === 2
    )
      await appendAndSync(all, [input.keyImage]);
    return load(wanted);
  });
  expect(await settle(record, { isThorough: true })).toBe("paid by own: payee change lock");
});

test.each([
  [false, []],
  [true, [occupy(lock)]],
])(
  "before the first build, a taken lock key is found only by a probe (probes: %s)",
  async (probes, expected) => {
    const { settler, appendAndSync } = await openSettler();
    await appendAndSync([occupy(lock)]);
    const { verdict } = await settler.settle(newRecord(order, 0n), { ...FINAL, probes });
    expect(verdict.skipped).toEqual(expected);
  },
);

test("a lagging server cannot hide a taken lock key in the block that spent the input", async () => {
  const { store, settle, remote, appendAndSync, input } = await openSettler();
  await appendAndSync([occupy(lock)], [input.keyImage]);
  vi.spyOn(remote, "txOutIndex").mockResolvedValue(undefined);
  expect(await settle(await store(), { probes: true })).toBe("inputSpent, generation 1");
});

test.each([
  ["inputSpent", true, [2n]],
  ["inputSpent", false, []],
  ["expired", true, []],
] as const)(
  "after the failure %s (spend synced: %s), the key check reads the blocks %s",
  async (failure, spends, expected) => {
    const { store, settle, source, appendAndSync, input } = await openSettler();
    const record = await store();
    await appendAndSync([leg], spends ? [input.keyImage] : []);
    const read = vi.spyOn(source, "readBlock");
    await settle({ ...record, attempts: record.attempts.map((attempt) => ({ ...attempt, failure })) });
    expect(read.mock.calls.map(([blockIndex]) => blockIndex)).toEqual(expected);
  },
);
