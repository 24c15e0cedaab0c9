import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { devnetAccount } from "@mobilecoin-ts/devnet/access";
import { SdkError } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { runWords } from "../../../program.ts";
import { removeWalletStores } from "../../../wallet/wallet-stores.ts";

const MOB = 10n ** 12n;
const payee = AccountKey.random().defaultSubaddress;
const to = encodePrintable({ kind: "publicAddress", address: payee });
const PAYMENT = ["--from", "devnet-0", "--idempotency-key", "order-1"];

let dataDir: string;
let ledger: MemoryLedger;

beforeEach(() => {
  dataDir = mkdtempSync(join(tmpdir(), "cancel-"));
  ledger = new MemoryLedger();
  ledger.fund(payee, Array<bigint>(30).fill(1n));
  ledger.fund(devnetAccount(0).defaultSubaddress, [5n * MOB, 5n * MOB]);
});
afterEach(() => rmSync(dataDir, { recursive: true }));

async function run(...args: readonly string[]) {
  const terminal = { out: new PassThrough({ encoding: "utf8" }), err: new PassThrough({ encoding: "utf8" }) };
  const error = await runWords(args, { terminal, running: { dataDir, ledger } }).then(
    () => undefined,
    (thrown: unknown) => thrown,
  );
  return { error, out: String(terminal.out.read() ?? ""), err: String(terminal.err.read() ?? "") };
}

const send = (...flags: readonly string[]) =>
  run("send", ...PAYMENT, "--to", to, "--amount", "1", "--no-wait", ...flags);
const cancel = (...flags: readonly string[]) => run("cancel", ...PAYMENT, ...flags);
const balance = () => run("account", "balance", "devnet-0");

test("cancels a pending payment without submitting it again, and its key never pays", async () => {
  ledger.fates.push("forgotten");
  await send();
  expect((await cancel("--max-fee", "0.0001")).error).toMatchObject({ exitCode: 4 });
  expect(await cancel()).toEqual({
    out: expect.stringMatching(/^Cancelled the payment of 1 MOB/),
    err: expect.stringMatching(
      /Fee to cancel +0.0004 MOB\nnote: if .* --idempotency-key .*\nWaiting for the network\b.*\n$/,
    ),
  });
  const repeated = JSON.parse((await cancel("--json")).out);
  expect(repeated).toMatchObject({ idempotencyKey: "order-1", outcome: "unpaid", isCancelled: true });
  expect(await balance()).toEqual({ out: "9.9996 MOB\n", err: "" });
  expect((await run("activity", "devnet-0")).out).toContain("payment cancelled");
  removeWalletStores(dataDir);
  expect((await cancel()).error).toMatchObject({ exitCode: 4 });
  const { error, out } = await send("--json");
  expect(String(error)).toContain('"order-1" was cancelled');
  expect(JSON.parse(out)).toEqual({ idempotencyKey: "order-1", outcome: "unpaid" });
  expect(ledger.proposed).toHaveLength(2);
});

test("pays an unusual fee only with --max-fee", async () => {
  ledger.fates.push("forgotten");
  await send();
  ledger.minimumFees = new Map([[0n, MOB]]);
  const cause = { message: expect.stringContaining("needs --max-fee") };
  expect((await cancel("--yes")).error).toMatchObject({ exitCode: 4, cause });
  expect(ledger.proposed).toHaveLength(1);
  expect((await cancel("--max-fee", "1")).out).toMatch(/^Cancelled/);
});

test("stops a payment offline, so that no later command sends it, and finishes when it is repeated", async () => {
  ledger.fates.push("forgotten");
  await send();
  const outages = (["networkState", "blocks"] as const).map((method) =>
    vi.spyOn(ledger, method).mockImplementation(() => {
      throw new SdkError("NodeUnavailable", "down");
    }),
  );
  const { error, out } = await cancel("--json");
  expect([error, JSON.parse(out)]).toMatchObject([
    { exitCode: 4, message: "the payment is stopped, but not cancelled" },
    { outcome: "unknown", isCancelled: false, isCancelRequested: true },
  ]);
  for (const outage of outages) outage.mockRestore();
  const advice = /do not pay it under another key; to finish cancelling it, run: .* order-1$/m;
  expect((await send()).error).toMatchObject({ exitCode: 1, advice: expect.stringMatching(advice) });
  expect((await run("send", "--from", "devnet-0", "--to", to, "--amount", "2")).err).toMatch(advice);
  expect((await cancel()).out).toMatch(/^Cancelled/);
  expect(await balance()).toEqual({ out: "7.9992 MOB\n", err: "" });
});

test("keeps a running send command from paying or advising a retry, even if the fee is not approved", async () => {
  ledger.fate = "forgotten";
  const sending = run("send", ...PAYMENT, "--to", to, "--amount", "1", "--json");
  await vi.waitUntil(() => ledger.proposed.length > 0, { timeout: 30_000 });
  await cancel("--max-fee", "0");
  ledger.fate = "appended";
  for (let block = 0; block < 60; block++) ledger.append([]);
  const { error, out } = await sending;
  expect(String(error)).toContain('stopped by "mobilecoin cancel"');
  expect([JSON.parse(out).outcome, (await balance()).out]).toEqual(["unpaid", "10 MOB\n"]);
});

test("leaves a key that has no payment usable for a later command", async () => {
  expect((await cancel()).error).toMatchObject({
    exitCode: 4,
    message: expect.stringContaining("no payment"),
  });
  expect((await send()).out).toMatch(/^Submitted/);
});

test("reports an unknown outcome until the ledger decides, and then that it is too late", async () => {
  ledger.fates.push("forgotten", "rejected");
  await send();
  const { error, out } = await cancel("--json");
  expect([error, JSON.parse(out)]).toMatchObject([{ exitCode: 4 }, { outcome: "unknown" }]);
  expect((await balance()).err).toMatch(/^note: the cancellation .* --idempotency-key order-1\n$/);
  await ledger.propose(ledger.proposed[0]!);
  expect((await cancel()).error).toMatchObject({ exitCode: 3, message: expect.stringMatching(/^too late/) });
  expect(await balance()).toEqual({ out: "8.9996 MOB\n", err: "" });
});

test("discards an unsent payment without a fee, but does not vouch for another process's transaction", async () => {
  const down = new SdkError("NodeUnavailable", "down", { data: { taken: "no" } });
  const propose = vi.spyOn(ledger, "propose").mockRejectedValue(down);
  await send();
  propose.mockRestore();
  expect((await balance()).err).toContain("was not sent;");
  expect((await cancel()).error).toMatchObject({
    exitCode: 4,
    message: expect.stringContaining("discarded"),
  });
  expect(ledger.proposed).toEqual([]);
  expect((await cancel()).out).toMatch(/^Cancelled/);
});

test("submits another lost payment whose change the cancellation needs", async () => {
  ledger.fates.push("rejected", "forgotten");
  await send();
  await run("send", "--from", "devnet-0", "--to", to, "--amount", "9", "--no-wait");
  expect((await cancel()).out).toMatch(/^Cancelled/);
});

test("does not claim to have cancelled a sweep whose key has paid another amount", async () => {
  const sweep = (...flags: readonly string[]) =>
    run("send", ...PAYMENT, "--to", to, "--all", "--no-wait", ...flags);
  ledger.fates.push("forgotten", "forgotten");
  await sweep();
  removeWalletStores(dataDir);
  await sweep("--reserve", "6");
  await ledger.propose(ledger.proposed[0]!);
  const advice = expect.stringContaining("check: mobilecoin activity devnet-0");
  expect((await sweep()).error).toMatchObject({ advice });
  expect((await cancel()).error).toMatchObject({ advice, exitCode: 4 });
});

/** Starts a sweep, and waits until the network has lost its first merge. */
async function startMergingSweep() {
  ledger = new MemoryLedger();
  ledger.fund(payee, Array<bigint>(19).fill(1n));
  ledger.fund(devnetAccount(0).defaultSubaddress, [MOB, MOB, MOB]);
  ledger.fate = "forgotten";
  const sweep = run("send", ...PAYMENT, "--to", to, "--all");
  await vi.waitUntil(() => ledger.proposed.length > 0, { timeout: 30_000 });
  return { sweep };
}

test("stops a sweep that was interrupted during a merge", async () => {
  const on = vi.spyOn(process, "on");
  const { sweep } = await startMergingSweep();
  on.mock.calls.findLast(([name]) => name === "SIGINT")?.[1]("SIGINT");
  on.mockRestore();
  expect((await sweep).error).toMatchObject({ advice: expect.stringContaining("merges") });
  expect(await cancel()).toMatchObject({
    out: expect.stringMatching(/^Discarded the payment of 2.9992 MOB/),
    err: expect.stringMatching(/\nnote: an earlier merge .* except for one fee\n$/),
  });
});

test("stops a running sweep during a merge", async () => {
  const { sweep } = await startMergingSweep();
  expect(JSON.parse((await cancel("--json")).out)).toMatchObject({
    outcome: "unpaid",
    isCancelRequested: true,
  });
  ledger.fate = "appended";
  await ledger.propose(ledger.proposed[0]!);
  expect(String((await sweep).error)).toContain('stopped by "mobilecoin cancel"');
  expect((await balance()).out).toBe("2.9996 MOB\n");
});

test("says that the key of a discarded payment stays usable", async () => {
  ledger.fate = "forgotten";
  await run("send", "--from", "devnet-0", "--to", to, "--amount", "9", "--no-wait");
  const waiting = send();
  await vi.waitUntil(async () => (await balance()).err.includes("waiting for change"), { timeout: 30_000 });
  expect((await cancel()).out).toMatch(/^Discarded .* key stays usable/);
  await waiting;
});
