import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { devnetAccount } from "@mobilecoin-ts/devnet/access";
import { openWallet, SdkError } from "@mobilecoin-ts/sdk";
import { PayoutKeys } from "@mobilecoin-ts/sdk/internal";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { type Tx, txHash } from "@mobilecoin-ts/transaction";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { runWords } from "../../../program.ts";
import { removeWalletStores } from "../../../wallet/wallet-stores.ts";

const MOB = 10n ** 12n;
const DAY_MS = 86_400_000;
const createAddress = () =>
  encodePrintable({ kind: "publicAddress", address: AccountKey.random().defaultSubaddress });
const [ann, ben] = [createAddress(), createAddress()];

let dataDir: string;
let ledger: MemoryLedger;
let runName: string;

beforeEach(() => {
  dataDir = mkdtempSync(join(tmpdir(), "payout-"));
  runName = "march";
  ledger = new MemoryLedger();
  ledger.fund(AccountKey.random().defaultSubaddress, Array<bigint>(12).fill(1n));
  ledger.fund(devnetAccount(0).defaultSubaddress, [10n * MOB]);
});
afterEach(() => rmSync(dataDir, { recursive: true }));

async function payout(list: string, ...flags: readonly string[]) {
  const file = join(dataDir, "list.csv");
  writeFileSync(file, list);
  const terminal = { out: new PassThrough({ encoding: "utf8" }), err: new PassThrough({ encoding: "utf8" }) };
  await runWords(["payout", file, "--from", "devnet-0", "--run", runName, "--token", "MOB", ...flags], {
    terminal,
    running: { dataDir, ledger },
  });
  return `${terminal.err.read()}${terminal.out.read()}`;
}

const readResult = (run = "march") => readFileSync(join(dataDir, `list.${run}.result.csv`), "utf8");

test("derives keys that never change", () => {
  expect(new PayoutKeys(devnetAccount(0), "March").deriveRowKey("id 7").idempotencyKey).toBe(
    "payout-0c7900904d1bcfb8c67b0cc7189b7218427f8eb8",
  );
  expect(new PayoutKeys(devnetAccount(0), "March").series).toBe("payout march");
});

test("sends nothing in a dry run, or unless the whole list can be paid", async () => {
  const list = `address,amount\n${ann},1\n${ben},2`;
  expect(await payout(list, "--dry-run")).toMatch(/2 \(rows 2-3\)\nTo pay +3 MOB \+ 0.0008 MOB in fees/);
  await expect(payout(`${list}0`)).rejects.toThrow("insufficient funds");
  await expect(payout(list, "--max-fee", "0.0001")).rejects.toThrow("--max-fee is 0.0001 MOB");
  await expect(payout(list, "--output", join(dataDir, "list.csv"))).rejects.toThrow("is an input");
  await expect(payout(list, "--output", join(dataDir, "missing/result.csv"))).rejects.toThrow("cannot write");
  expect(ledger.proposed).toEqual([]);
  expect(existsSync(join(dataDir, "list.march.result.csv"))).toBe(false);
});

test("reports a rejected row as unknown, and pays it once if the node forwarded it", async () => {
  const list = `address,amount\n${ann},1`;
  ledger.fates.push("rejected");
  await expect(payout(list)).rejects.toThrow("row 2 is not confirmed, and may be paid");
  expect(readResult()).toContain(",unknown,");
  expect(await payout(list, "--dry-run")).toMatch(/rejected by a node, but may still.*Outcome unknown +1/s);
  await ledger.propose(ledger.proposed[0]!);
  expect(await payout(list)).toContain("Paid 1 of 1 rows (1 already paid");
  expect(ledger.proposed).toHaveLength(2);
});

test("rejects a cancelled row, with or without the store, until it is deleted or has a new id", async () => {
  const list = `id,address,amount\n1,${ann},1\n2,${ben},2`;
  ledger.fates.push("appended", "rejected");
  await expect(payout(list)).rejects.toThrow("row 3 is not confirmed");
  const [, command = ""] = /mobilecoin (cancel .*)/.exec(await payout(list, "--dry-run")) ?? [];
  const terminal = { out: new PassThrough(), err: new PassThrough() };
  await runWords(command.split(" "), { terminal, running: { dataDir, ledger } });
  await expect(payout(list)).rejects.toThrow("row 3: the row's payment was cancelled");
  removeWalletStores(dataDir);
  await expect(payout(list)).rejects.toThrow("row 3: the row's payment was cancelled");
  expect(await payout(list.replace("\n2,", "\n3,"))).toContain("Paid 2 of 2 rows (1 already paid");
});

test("never resumes a stopped row, and pays it under a new id only once it has expired", async () => {
  const list = `id,address,amount\n1,${ann},1`;
  const renamed = list.replace("\n1,", "\n2,");
  ledger.fates.push("rejected");
  await expect(payout(list)).rejects.toThrow("row 2 is not confirmed");
  const [, command = ""] = /mobilecoin (cancel .*)/.exec(await payout(list, "--dry-run")) ?? [];
  const terminal = { out: new PassThrough(), err: new PassThrough() };
  await expect(
    runWords(`${command} --max-fee 0`.split(" "), { terminal, running: { dataDir, ledger } }),
  ).rejects.toThrow("stopped, but not cancelled");
  await expect(payout(list)).rejects.toThrow("row 2: the row's payment was stopped, but is not cancelled");
  await expect(payout(renamed)).rejects.toThrow("id or token may have changed");
  for (let block = 0; block < 60; block++) ledger.append([]);
  await expect(payout(list)).rejects.toThrow("row 2: the row's payment was stopped, but is not cancelled");
  expect(ledger.proposed).toHaveLength(1);
  expect(await payout(renamed)).toContain("Paid 1 of 1 rows");
});

test("does not start a row that is cancelled while an earlier row is being paid", async () => {
  const { idempotencyKey } = new PayoutKeys(devnetAccount(0), runName).deriveRowKey("id 2");
  const propose = ledger.propose.bind(ledger);
  vi.spyOn(ledger, "propose").mockImplementationOnce(async (tx) => {
    const terminal = { out: new PassThrough(), err: new PassThrough() };
    const words = ["cancel", "--from", "devnet-0", "--idempotency-key", idempotencyKey];
    await Promise.allSettled([runWords(words, { terminal, running: { dataDir, ledger } })]);
    return propose(tx);
  });
  await expect(payout(`id,address,amount\n1,${ann},1\n2,${ben},2`)).rejects.toThrow(
    "row 3: the row's payment was cancelled",
  );
  expect(ledger.proposed).toHaveLength(1);
});

test("rejects changes to a paid row, with or without the store", async () => {
  const list = `id,name,address,amount\n2027-03,=1+1,${ann},1`;
  await payout(list);
  const paid = /\n2,'2027-03,'=1\+1,\w+,1 MOB,paid,2,[0-9a-f]{200,}\r\n$/;
  expect(readResult()).toMatch(paid);
  await expect(payout(`${list}.5`)).rejects.toThrow("row 2: this run has already paid 1 MOB for the row");
  removeWalletStores(dataDir);
  await expect(payout(`${list}.5`)).rejects.toThrow("row 2: this run has already paid the row");
  await expect(payout(list.replace(ann, ben))).rejects.toThrow("different address or amount");
  await expect(payout(list.replace("2027-03", "Mar-27"))).rejects.toThrow("id or token may have changed");
  await expect(payout(`address,amount\n${ann},1`)).rejects.toThrow("id or token may have changed");
  expect(await payout(list)).toContain("Paid 1 of 1 rows (1 already paid");
  expect(readResult()).toMatch(paid);
  expect(await payout(`address,amount\n${ben},1`, "--dry-run")).toMatch(
    /warning: 1 of .*\n.*edited address is a new/,
  );
  // The ledger has the two funding blocks and one payment.
  expect((await ledger.networkState()).blockCount).toBe(3n);
});

test("pays nothing if the wallet has skipped one of the run's payments", async () => {
  const list = `id,address,amount\n2027-03,${ann},1`;
  await payout(list);
  ledger.fund(devnetAccount(0).defaultSubaddress, [10n * MOB]);
  for (const edited of [list, list.replace("2027-03", "Mar-27")]) {
    removeWalletStores(dataDir);
    await expect(payout(edited, "--since", "3", "--dry-run")).rejects.toThrow(
      "block 2 has a payment of this run",
    );
  }
  expect(await payout(list, "--since", "2")).toContain("Paid 1 of 1 rows (1 already paid");
});

/** Starts a payout, and returns its outcome once it has proposed a transaction that the ledger forgets. */
async function startPayout(list: string) {
  ledger.fate = "forgotten";
  const proposals = ledger.proposed.length;
  const outcome = payout(list).catch((error: unknown) => error);
  await vi.waitUntil(() => ledger.proposed.length > proposals, { timeout: 60_000 });
  return { outcome };
}

/** Pays a list on another machine, and returns the transactions without adding them to this test's ledger. */
async function payElsewhere(list: string): Promise<readonly Tx[]> {
  const original = ledger;
  ledger = new MemoryLedger();
  ledger.fund(AccountKey.random().defaultSubaddress, Array<bigint>(12).fill(1n));
  ledger.fund(devnetAccount(0).defaultSubaddress, [1000n * MOB]);
  await payout(list);
  const { proposed } = ledger;
  removeWalletStores(dataDir);
  ledger = original;
  return proposed;
}

/** Adds a transaction's outputs without its key images, so that it conflicts with no input. */
const land = ({ prefix }: Tx) => ledger.append(prefix.outputs);

test.each([
  ["rewritten", ["Mar-27", "Apr-27"], ben],
  ["shifted", ["3", "4"], ben],
  ["shifted for one address", ["3", "4"], ann],
])(
  "does not pay rows that another machine pays after the summary, under ids that were %s",
  async (_, ids, second) => {
    const formatList = ([one, two]: readonly string[]) =>
      `id,address,amount\n${one},${ann},1\n${two},${second},2`;
    const elsewhere = await payElsewhere(formatList(ids));
    const { outcome } = await startPayout(formatList(["2", "3"]));
    elsewhere.forEach(land);
    ledger.fate = "appended";
    expect(String(await outcome)).toMatch(
      /row 2: this run has a payment to the same address .*\([12] MOB in block [23]\)/,
    );
    expect(readResult()).toMatch(/,unknown,,\r\n.*,unknown,,/);
    expect((await ledger.networkState()).blockCount).toBe(4n);
  },
);

test("finishes after it has lost many times to another machine", async () => {
  const rows = Array.from({ length: 13 }, (_, id) => `${id},${ann},0.1`);
  const elsewhere = [...(await payElsewhere(["id,address,amount", ...rows].join("\n")))];
  const seen = new Set<string>();
  const propose = ledger.propose.bind(ledger);
  vi.spyOn(ledger, "propose").mockImplementation((tx) => {
    const winner = seen.has(String(txHash(tx))) ? undefined : elsewhere.shift();
    seen.add(String(txHash(tx)));
    if (winner !== undefined) land(winner);
    return propose(tx);
  });
  expect(await payout(["id,address,amount", `last,${ben},1`, ...rows].join("\n"))).toContain(
    "Paid 14 of 14 rows (13 already paid",
  );
  expect((await ledger.networkState()).blockCount).toBe(16n);
});

test("continues without a row that another machine paid after this machine's payment had failed", async () => {
  const elsewhere = await payElsewhere(`id,address,amount\na,${ann},1`);
  const { outcome } = await startPayout(`id,address,amount\na,${ann},2`);
  elsewhere.forEach(land);
  await outcome;
  ledger.fate = "appended";
  await expect(payout(`id,address,amount\na,${ann},1\nb,${ben},1`)).rejects.toThrow(
    /\(1 MOB in block 2\); .* delete the row/,
  );
  expect(await payout(`id,address,amount\nb,${ben},1`)).toContain("Paid 1 of 1 rows");
});

test.each([
  ["a row was never built", new SdkError("FogKeyUnavailable", "no key"), /,paid,2,.*\r\n.*,unpaid,,/],
  [
    "the devnet was reverted",
    new SdkError("StoredState", "reverted", { data: { reason: "reverted" } }),
    /,unknown,,\r\n.*,unknown,,/,
  ],
])("reports true statuses if %s", async (_, error, statuses) => {
  const readRings = ledger.provenTxOuts.bind(ledger);
  vi.spyOn(ledger, "provenTxOuts").mockImplementation((indices) =>
    ledger.proposed.length > 0 && indices.length > 1 ? Promise.reject(error) : readRings(indices),
  );
  await expect(payout(`id,address,amount\na,${ann},1\nb,${ben},1`)).rejects.toThrow("the payout stopped");
  expect(readResult()).toMatch(statuses);
});

test("keeps the result of each run", async () => {
  await payout(`address,amount\n${ann},1`);
  const march = readResult();
  runName = "April";
  await payout(`address,amount\n${ann},2`);
  expect([readResult(), readResult("april")]).toEqual([march, expect.stringContaining(",paid,3,")]);
});

test("warns about rows that another run has paid recently, or is paying", async () => {
  const list = `id,address,amount\na,${ann},1\nb,${ben},2\nc,${ben},0.5`;
  ledger.readTime = () => BigInt(Math.floor(Date.now() / 1000));
  await payout(`id,address,amount\na,${ann},1`);
  using _clock = vi.spyOn(Date, "now").mockReturnValue(Date.now() + 15 * DAY_MS);
  ledger.fates.push("appended", "rejected");
  await expect(payout(list)).rejects.toThrow("row 4 is not confirmed");
  expect(await payout(list, "--dry-run")).not.toContain("another run name");
  runName = "marhc";
  expect(await payout(list, "--dry-run")).toMatch(
    /another run name.*\n +paid on [\d-]{10}: 1 \(row 3\)\n +another amount is not confirmed yet: 1 \(row 3\)\n +not confirmed yet: 1 \(row 4\)/,
  );
  removeWalletStores(dataDir);
  expect(await payout(`${list}\nd,${ann},2`, "--dry-run", "--json")).toMatch(/"repeatedRows": ?\[\s*3\s*\]/);
});

test.each([
  ["is less than two days old", 47],
  ["has no timestamp", undefined],
])("--yes pays no row if one repeats a payment that %s", async (_, hours) => {
  if (hours !== undefined) ledger.readTime = () => BigInt(Math.floor(Date.now() / 1000) - hours * 3600);
  await payout(`id,address,amount\na,${ann},1`);
  runName = "marhc";
  const list = `id,address,amount\nb,${ben},2\nc,${ann},1`;
  const error = {
    message: expect.stringMatching(/^row 3 would repeat/),
    advice: expect.stringContaining("--allow-repeats"),
    exitCode: 1,
  };
  await expect(payout(list, "--yes", "--dry-run")).rejects.toMatchObject(error);
  removeWalletStores(dataDir);
  await expect(payout(list, "--yes")).rejects.toMatchObject(error);
  expect(ledger.proposed).toHaveLength(1);
  expect(await payout(list, "--yes", "--allow-repeats")).toContain("Paid 2 of 2 rows (0 already");
  expect(await payout(list, "--yes")).toContain("Paid 2 of 2 rows (2 already");
});

test("--yes does not repeat another run's open payment", async () => {
  const list = `address,amount\n${ann},1`;
  ledger.fates.push("rejected");
  await expect(payout(list)).rejects.toThrow("row 2 is not confirmed");
  runName = "marhc";
  await expect(payout(list, "--yes")).rejects.toThrow("row 2 would repeat");
  expect(ledger.proposed).toHaveLength(1);
});

test("--yes pays a list once if two runs start together", async () => {
  const list = `address,amount\n${ann},1\n${ben},2`;
  const first = payout(list, "--yes");
  runName = "marhc";
  const results = await Promise.allSettled([first, payout(list, "--yes")]);
  const outcomes = results.map((result) =>
    String(result.status === "fulfilled" ? result.value : result.reason),
  );
  expect(outcomes.filter((text) => text.includes("Paid 2 of 2 rows"))).toHaveLength(1);
  expect(outcomes.filter((text) => text.includes("would repeat"))).toHaveLength(1);
  expect(ledger.proposed).toHaveLength(2);
});

test("--yes pays the same list again after two days", async () => {
  const list = `address,amount\n${ann},1`;
  ledger.readTime = () => BigInt(Math.floor(Date.now() / 1000));
  await payout(list, "--yes");
  using _clock = vi.spyOn(Date, "now").mockReturnValue(Date.now() + 2 * DAY_MS + 1000);
  runName = "april";
  expect(await payout(list, "--yes")).toMatch(/another run name.*Paid 1 of 1 rows \(0 already/s);
});

const send = (to: string, amount: string, ...flags: readonly string[]) =>
  runWords(["send", "--from", "devnet-0", "--to", to, "--amount", amount, ...flags], {
    terminal: { out: new PassThrough(), err: new PassThrough() },
    running: { dataDir, ledger },
  });

test.each([[["--yes"]], [[]]])(
  "with %j and no person to ask, pays no row if send has paid one",
  async (flags) => {
    await send(ben, "2");
    const list = `id,address,amount\na,${ann},1\nb,${ben},2`;
    await expect(payout(list, ...flags)).rejects.toThrow(/^row 3 would repeat/);
    expect(ledger.proposed).toHaveLength(1);
    expect(await payout(list, ...flags, "--allow-repeats")).toContain("Paid 2 of 2 rows");
  },
);

test("--yes only warns about a pending payment of another amount", async () => {
  ledger.fund(devnetAccount(0).defaultSubaddress, [10n * MOB]);
  ledger.fates.push("rejected");
  await expect(send(ann, "2")).rejects.toThrow("not known yet");
  expect(await payout(`address,amount\n${ann},1`, "--yes")).toMatch(/another amount is not.*Paid 1 of 1/s);
});

test("pays equal rows of one run, including one that is added on another machine", async () => {
  const list = `id,address,amount\na,${ann},1\nb,${ann},1`;
  expect(await payout(list, "--yes")).toContain("Paid 2 of 2 rows");
  removeWalletStores(dataDir);
  expect(await payout(`${list}\nc,${ann},1`, "--yes")).toContain("Paid 3 of 3 rows (2 already");
});

test.each([
  ["a later row", ben, /,paid,3,.*\r\n.*,unpaid,,/, 4n],
  ["the row that it must rebuild", ann, /,unpaid,,\r\n.*,unpaid,,/, 3n],
])("stops if another device pays %s", async (_, to, statuses, blockCount) => {
  await using device = await openWallet({ account: devnetAccount(0), network: ledger });
  const propose = ledger.propose.bind(ledger);
  // Both payments spend the account's only output, so the payout's transaction loses.
  vi.spyOn(ledger, "propose").mockImplementationOnce(async (tx) => {
    await (await device.pay({ to, amount: MOB })).confirmed();
    return propose(tx);
  });
  await expect(payout(`id,address,amount\na,${ann},1\nb,${ben},1`, "--yes")).rejects.toMatchObject({
    message: expect.stringMatching(/may repeat a new payment outside this run; the row was not paid$/),
    advice: expect.stringContaining("--allow-repeats"),
    exitCode: 1,
  });
  expect(readResult()).toMatch(statuses);
  expect((await ledger.networkState()).blockCount).toBe(blockCount);
});

test("pays an unusual fee only with --max-fee", async () => {
  const list = `address,amount\n${ann},1`;
  ledger.minimumFees = new Map([[0n, MOB]]);
  await expect(payout(list, "--yes")).rejects.toThrow("needs --max-fee");
  expect(ledger.proposed).toEqual([]);
  expect(await payout(list, "--yes", "--max-fee", "1")).toContain("Paid 1 of 1 rows");
});

test("--yes does not pay a row without an id whose address may have been edited", async () => {
  const edited = `address,amount\n${ben},1`;
  await payout(`address,amount\n${ann},1`);
  await expect(payout(edited, "--yes")).rejects.toThrow("row 2 may already be paid at another address");
  expect(ledger.proposed).toHaveLength(1);
  expect(await payout(`${edited}\n${ann},1`, "--yes", "--dry-run")).toMatch(/New +1 /);
  expect(await payout(`id,address,amount\nb,${ben},1`, "--yes", "--dry-run")).toMatch(/New +1 /);
  expect(await payout(edited, "--yes", "--allow-repeats")).toContain("Paid 1 of 1 rows (0 already");
  expect(await payout(edited, "--yes")).toContain("Paid 1 of 1 rows (1 already");
});

test("rejects an unknown encoding", async () => {
  expect(await payout(`address,amount\n${ann},1`, "--encoding", "ansi")).toContain("Expected an encoding");
});

test("rejects ids on a network whose ledger cannot show that they have changed", async () => {
  ledger.blockVersion = 0;
  await expect(payout(`id,address,amount\na,${ann},1`)).rejects.toThrow("block version 0 has no memos");
  expect(await payout(`address,amount\n${ann},1`, "--dry-run")).toMatch(/New +1 /);
});

test("pays nothing while the wallet is behind the network", async () => {
  const state = await ledger.networkState();
  vi.spyOn(ledger, "networkState").mockResolvedValue({ ...state, blockCount: state.blockCount + 1n });
  await expect(payout(`id,address,amount\na,${ann},1`)).rejects.toThrow("only 2 of the network's 3 blocks");
  expect(ledger.proposed).toEqual([]);
});

test("reports an interrupted payment as unknown, and keeps it from being renamed", async () => {
  const list = `id,address,amount\na,${ann},1\nb,${ben},2`;
  const { outcome } = await startPayout(list);
  expect(readResult()).toMatch(/,unknown,,\r\n.*,unknown,,/);
  process.emit("SIGINT");
  expect(await outcome).toMatchObject({ exitCode: 130 });
  expect(readResult()).toMatch(/,unknown,,\r\n.*,unpaid,,/);
  expect(await payout(list, "--dry-run")).toMatch(/Outcome unknown +1 \(row 2\)/);
  await expect(payout(list.replace("\na,", "\nc,"), "--dry-run")).rejects.toThrow(
    "id or token may have changed",
  );

  const proposals = ledger.proposed.length;
  await expect(payout(list.replace(`${ann},1`, `${ann},0.1`))).rejects.toThrow("started to pay 1 MOB");
  await expect(payout(list, "--max-fee", "0.0001")).rejects.toThrow("--max-fee is");
  await expect(payout(`id,address,amount\nb,${ben},2`)).rejects.toThrow(
    /pending payment of 1 MOB matches no row/,
  );
  expect(ledger.proposed).toHaveLength(proposals);

  // Once the payment has expired, the error must not advise paying its wrong amount.
  const stranger = AccountKey.random().defaultSubaddress;
  const { tombstoneBlock } = ledger.proposed[0]!.prefix;
  while ((await ledger.networkState()).blockCount <= tombstoneBlock) ledger.fund(stranger, [1n]);
  const corrected = list.replace(`${ann},1`, `${ann},0.1`);
  await expect(payout(corrected, "--dry-run")).rejects.toThrow(/of 1 MOB failed.* a new id/);
  expect(await payout(corrected.replace("\na,", "\nc,"), "--dry-run")).toMatch(/New +2 .*\nTo pay +2\.1 MOB/);
});
