/** A command-line till for a shop. It requests payments and waits for them, lists transactions, and pays wages. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { generateMnemonic, readPrintable } from "mobilecoin-ts/account";
import {
  type Amount,
  formatAmount,
  localNetwork,
  mainnet,
  type Network,
  type OpenWallet,
  openWallet,
  parseAmount,
  SdkError,
  testnet,
} from "mobilecoin-ts/sdk";
import { fileStore } from "mobilecoin-ts/sdk/files";

const USAGE = `usage: node till.ts COMMAND

  charge AMOUNT NOTE   print a payment request and wait until it is paid
  takings              list the transactions and the balance
  pay-wages FILE.csv   pay each "month/name,address,amount" line once per month/name; for spreadsheets, use mobilecoin payout

Set TILL_NETWORK to mainnet, testnet, or the URL of a devnet (default: http://localhost:3100/network.json).
`;

const FOLDER = "till-data";
const WORDS_FILE = `${FOLDER}/words`;

async function networkOf(name = "http://localhost:3100/network.json"): Promise<Network> {
  if (name === "mainnet") return mainnet;
  return name === "testnet" ? testnet : localNetwork({ url: name });
}

/**
 * Returns the shop's recovery phrase, and creates one on the first run. Anyone who can read the file can spend the
 * funds.
 */
function accountWords(): string {
  if (!existsSync(WORDS_FILE)) {
    mkdirSync(FOLDER, { recursive: true, mode: 0o700 });
    writeFileSync(WORDS_FILE, generateMnemonic(), { mode: 0o600, flag: "wx" });
    console.error(`Created a new account. Back up ${WORDS_FILE}: you cannot recover the funds without it.`);
  }
  return readFileSync(WORDS_FILE, "utf8").trim();
}

async function charge(till: OpenWallet, amount: Amount, note: string): Promise<void> {
  const { tokenId } = amount;
  const request = till.paymentRequest({ amount, note });
  console.log(`Pay ${formatAmount(amount)} for ${note} to:\n${request.uri}`);
  for await (const event of till.events({ pollInterval: 1_000 })) {
    if (event.type === "unreachable") console.error("Cannot reach the network. Retrying.");
    if (event.type !== "snapshot") continue;
    // A customer may pay in several installments, or in a different token.
    const payments = event.snapshot.paidRequests().get(request.id) ?? [];
    const paid = payments
      .filter(
        (entry) => entry.kind === "received" && entry.subaddressIndex === 0n && entry.tokenId === tokenId,
      )
      .reduce((sum, entry) => sum + entry.amount, 0n);
    if (paid > 0n) console.log(`${formatAmount({ value: paid, tokenId })} paid`);
    if (paid >= amount.value) return;
  }
}

async function showTakings(till: OpenWallet): Promise<void> {
  const snapshot = await till.sync();
  // The history is read one page at a time, newest first.
  let before: string | undefined;
  do {
    const page = await till.history({ before });
    for (const { kind, time, balanceChanges, isIncomplete } of page.entries) {
      const day = time === undefined ? "" : new Date(Number(time) * 1000).toLocaleDateString();
      const changes = balanceChanges.map(
        (change) => `${change.value > 0n ? "+" : ""}${formatAmount(change)}`,
      );
      console.log(`${day}  ${(isIncomplete ? "incomplete" : kind).padEnd(13)}  ${changes.join(", ")}`);
    }
    before = page.cursor;
  } while (before !== undefined);
  console.log(`Balance: ${formatAmount(snapshot.amounts().total)}`);
}

/** Reads a whole wage list before anything is paid. Throws if a line is not exactly `id,address,amount`. */
function readWages(list: string) {
  const keys = new Set<string>();
  return list.split(/\r\n?|\n/).flatMap((line, index) => {
    if (line.trim() === "") return [];
    try {
      const [id, to, amount, ...rest] = line.split(",").map((field) => field.trim());
      if (!id || !to || !amount || rest.length > 0 || line.includes('"')) {
        throw new Error("expected month/name,address,amount, without quotes or a thousands separator");
      }
      if (readPrintable(to).kind !== "publicAddress") throw new Error("expected an address code");
      // Saving the file in another encoding changes non-ASCII characters, so they must not affect the key.
      const key = `wages ${id
        .normalize("NFC")
        .replace(/[^ -~]/gu, "?")
        .replace(/\?+/g, "?")}`;
      if (keys.has(key))
        throw new Error("an earlier line has the same ASCII characters in its id; add a number");
      keys.add(key);
      return [{ id, key, to, amount: parseAmount(amount, 0n) }];
    } catch (cause) {
      throw new Error(`this run sent nothing, because line ${index + 1} is invalid`, { cause });
    }
  });
}

async function payWages(till: OpenWallet, list: string): Promise<void> {
  for (const { id, key, to, amount } of readWages(list)) {
    try {
      // The store may have this wage under its full id, and a payment must keep its key.
      const idempotencyKey = (await till.payment(`wages ${id}`))?.id ?? key;
      const payment = await till.pay({ to, amount }, { idempotencyKey });
      console.log(`${id}: ${formatAmount(payment)} in block ${await payment.confirmed()}`);
    } catch (error) {
      if (!(error instanceof SdkError)) throw error;
      // The wage may still be paid, for example after `OutcomeUnknown`, so never pay it under another id.
      console.log(`${id}: NOT CONFIRMED, ${error.message}`);
      process.exitCode = 1;
    }
  }
}

const [command, first = "", ...others] = process.argv.slice(2);
const commands: Record<string, (till: OpenWallet) => Promise<void>> = {
  charge: (till) => charge(till, parseAmount(first, 0n), others.join(" ")),
  takings: showTakings,
  "pay-wages": (till) => payWages(till, readFileSync(first, "utf8")),
};
const run = commands[command ?? ""];
if (run === undefined) {
  console.error(USAGE);
  process.exit(2);
}
const till = await openWallet({
  network: await networkOf(process.env.TILL_NETWORK),
  account: accountWords(),
  store: fileStore(`${FOLDER}/wallet`),
});
try {
  await run(till);
} finally {
  await till.close();
}
