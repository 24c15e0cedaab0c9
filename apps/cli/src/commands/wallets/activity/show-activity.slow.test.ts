import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { AccountKey, burnAddress, CHANGE_SUBADDRESS, encodePrintable } from "@mobilecoin-ts/account";
import { devnetAccount } from "@mobilecoin-ts/devnet/access";
import { type HistoryEntry, openWallet } from "@mobilecoin-ts/sdk";
import { openStatement } from "@mobilecoin-ts/sdk/internal";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { expect, onTestFinished, test } from "vitest";
import { runWords } from "../../../program.ts";
import { toJsonRows } from "./json-rows.ts";
import { toTextRow } from "./text-row.ts";

const MOB = 10n ** 12n;
const account = devnetAccount(0);

function setUp() {
  const ledger = new MemoryLedger();
  ledger.fund(AccountKey.random().defaultSubaddress, Array<bigint>(25).fill(1n));
  ledger.fund(account.defaultSubaddress, [50n * MOB]);
  const dataDir = mkdtempSync(join(tmpdir(), "activity-"));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  const run = async (...words: readonly string[]) => {
    const terminal = { out: new PassThrough({ encoding: "utf8" }), err: new PassThrough().resume() };
    await runWords(words, { terminal, running: { dataDir, ledger } });
    return String(terminal.out.read());
  };
  return { ledger, run };
}

test("names each kind of entry, and lists it as received and sent rows in JSON", async () => {
  const { ledger, run } = setUp();
  const to = encodePrintable({ kind: "publicAddress", address: account.subaddress(3n) });
  await run("send", "--from", "devnet-0", "--to", to, "--amount", "4");
  await using wallet = await openWallet({ network: ledger, account });
  await using payee = await openWallet({ network: ledger, account: devnetAccount(1) });
  await wallet.pay({ to: payee.address, amount: 11n * MOB }, { changeTo: 7n });
  await payee.gifts.claim((await wallet.gifts.create(2n * MOB)).code);
  await wallet.gifts.cancel(await wallet.gifts.create(MOB));
  await wallet.pay({ to: burnAddress(), amount: MOB });
  await wallet.pay({ to: account.subaddress(CHANGE_SUBADDRESS), amount: 1n });

  await payee.sync();
  const { pages } = await openStatement(payee, { network: ledger, readComments: async () => [] });
  expect((await Array.fromAsync(pages)).flat().at(-1)).toMatchObject({
    entry: { kind: "giftReceived", fee: { value: 400_000_000n } },
    amount: 2n * MOB - 400_000_000n,
    fee: undefined,
  });
  const csv = await run("activity", "devnet-0", "--from", "3", "--to", "3");
  expect(
    csv
      .trim()
      .split("\r\n")
      .map((line) => line.split(",").slice(3, 11).join()),
  ).toEqual([
    "type,token,token_id,amount,fee,balance,subaddress_index,counterparties",
    "opening_balance,MOB,0,,,49.9996,,",
    "sent,MOB,0,-11,0.0004,38.9992,,devnet-1",
    "closing_balance,MOB,0,,,38.9992,,",
  ]);
  expect(await run("activity", "devnet-0", "--decimal-comma")).toContain(";sent;MOB;0;-11;0,0004;38,9992;");
  expect(await run("activity", "devnet-2", "--statement")).toMatch(/closing_balance,MOB,0,,,0,+\r\n$/);
  expect(JSON.parse(await run("activity", "devnet-0", "--statement", "--json")).closing_balances).toEqual([
    { value: "35997200000000", token_id: "0" },
  ]);

  const lines = (await run("activity", "devnet-0")).trim().split("\n");
  expect(lines.map((line) => line.replace(/^block \d+ +(\S+Z)? */, "").replace(/ +/g, " "))).toEqual([
    "received 50 MOB from an unknown sender",
    "self-transfer 4 MOB to subaddress 3 fee 0.0004 MOB",
    "paid 11 MOB to devnet-1 fee 0.0004 MOB",
    "gift funded 2 MOB fee 0.0004 MOB",
    "gift claimed 2 MOB by its recipient",
    "gift funded 1 MOB fee 0.0004 MOB",
    "gift cancelled 0.9996 MOB fee 0.0004 MOB",
    "burned 1 MOB fee 0.0004 MOB",
    "self-transfer 0.000000000001 MOB to this account fee 0.0004 MOB",
  ]);

  const readRows = async (name: string) => JSON.parse(await run("activity", name, "--json"));
  const [fee, mob] = ["400000000", (value: bigint) => String(value * MOB)];
  const counterparty = { addressHash: expect.any(String) };
  const feeOnly = { kind: "sent", amount: "0", fee, recipients: 0, counterparty: null };
  const sent = (value: bigint) => ({ kind: "sent", amount: mob(value), fee, recipients: 1, counterparty });
  expect(await readRows("devnet-0")).toMatchObject([
    {
      kind: "received",
      blockIndex: "1",
      tokenId: "0",
      amount: mob(50n),
      subaddressIndex: "0",
      counterparty: null,
    },
    { ...sent(4n), historyKind: "selfTransfer" },
    { kind: "received", amount: mob(4n), subaddressIndex: "3", counterparty },
    sent(11n),
    { ...feeOnly, gift: { event: "funded", value: mob(2n) } },
    { ...sent(2n), fee: "0", counterparty: null, gift: { event: "claimed", value: mob(2n) } },
    { ...feeOnly, gift: { event: "funded", value: mob(1n) } },
    { ...feeOnly, gift: { event: "cancelled", value: mob(1n) } },
    sent(1n),
    feeOnly,
  ]);
  expect(await readRows("devnet-1")).toMatchObject([
    { kind: "received", amount: mob(11n), counterparty },
    { kind: "received", amount: "1999600000000", gift: { event: "received", value: "1999600000000" } },
  ]);
});

test("a swap and an incomplete entry are reported by their balance changes", () => {
  const self = { addressHash: new Uint8Array(16), contact: "alice" };
  const [amount, proceeds] = [
    { value: MOB, tokenId: 0n },
    { value: 2_000_000n, tokenId: 1n },
  ];
  const swap: HistoryEntry = {
    id: "2-0",
    kind: "swap",
    origin: "thisStore",
    blockIndex: 2n,
    time: undefined,
    amount,
    proceeds,
    balanceChanges: [{ value: -MOB, tokenId: 0n }, proceeds],
    counterparties: [],
    outputKeys: [],
  };
  expect(toTextRow(swap, []).slice(2, 5)).toEqual(["swapped", "1 MOB", "for 2 eUSD"]);
  const incomplete = { ...swap, kind: "sent", isIncomplete: true } as const;
  expect(toTextRow(incomplete, []).join(" ")).toContain("balance changed -1 MOB, +2 eUSD incomplete");
  for (const entry of [swap, incomplete]) {
    const added = { historyKind: entry.kind, isIncomplete: entry.isIncomplete };
    expect(toJsonRows(entry, self)).toMatchObject([
      { kind: "sent", amount: MOB, tokenId: 0n, fee: 0n, ...added },
      { kind: "received", amount: proceeds.value, tokenId: 1n, ...added },
    ]);
  }
});
