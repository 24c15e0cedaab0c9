import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough, Writable } from "node:stream";
import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { devnetAccount } from "@mobilecoin-ts/devnet/access";
import { UserError } from "@mobilecoin-ts/operations";
import { addLinkTerms, createIdempotencyKey } from "@mobilecoin-ts/sdk/internal/values";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { keyImagesOf } from "@mobilecoin-ts/transaction";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { runWords } from "../../../program.ts";
import { canAsk } from "../../../wallet/confirmation.ts";
import { resolveScope } from "../../../wallet/wallet-scope.ts";
import { withWallet } from "../../../wallet/wallet-session.ts";
import { removeWalletStores } from "../../../wallet/wallet-stores.ts";
import { readRecipient } from "./recipient.ts";
import { sendAmount } from "./send-amount.ts";

const MOB = 10n ** 12n;
const payer = devnetAccount(0).defaultSubaddress;
const payee = AccountKey.random().defaultSubaddress;
const KEY = ["--idempotency-key", "invoice 1"];
const HIGH_FEE = ["--max-fee", "1"];
const ONLY_RESUME_NOTE = expect.stringMatching(/^note: if this command is interrupted.*\n$/);

let dataDir: string;
let ledger: MemoryLedger;

function newLedger(): MemoryLedger {
  const created = new MemoryLedger();
  created.fund(payee, Array<bigint>(30).fill(1n));
  created.fund(payer, [5n * MOB, 5n * MOB]);
  return created;
}

let terminal: Record<"out" | "err", PassThrough>;

async function run(...args: readonly string[]) {
  const [out, err] = [new PassThrough({ encoding: "utf8" }), new PassThrough({ encoding: "utf8" })];
  terminal = { out, err };
  await runWords(args, { terminal, running: { dataDir, ledger } });
  return { out: String(out.read() ?? ""), err: String(err.read() ?? "") };
}

const to = encodePrintable({ kind: "publicAddress", address: payee });
const send = (amount: string, ...flags: readonly string[]) =>
  run("send", "--from", "devnet-0", "--to", to, "--amount", amount, ...flags);
const sweep = (...flags: readonly string[]) =>
  run("send", "--from", "devnet-0", "--to", to, "--all", ...flags);
const invoice = encodePrintable({
  kind: "paymentRequest",
  request: { address: payee, value: MOB, tokenId: 0n, memo: "", paymentId: 7n },
});
/** Returns the code and the link with which a checkout requests the rest of 10 MOB. */
function requestRest(count: bigint, expiresAt = 4_000_000_000) {
  const request = { address: payee, value: count * MOB, tokenId: 0n, memo: "", paymentId: 7n };
  const code = encodePrintable({ kind: "paymentRequest", request });
  return { code, link: addLinkTerms(`mob:///b58/${code}`, 10n * MOB, expiresAt) };
}
const sendFrom = (account: string, recipient: string, ...flags: readonly string[]) =>
  run("send", "--from", account, "--to", recipient, "--yes", ...flags);
const balance = () => run("account", "balance", "devnet-0");

beforeEach(() => {
  dataDir = mkdtempSync(join(tmpdir(), "send-"));
  ledger = newLedger();
});
afterEach(() => rmSync(dataDir, { recursive: true }));

describe("mobilecoin send", () => {
  test.each([
    ["an amount", (...flags: string[]) => send("1", ...flags)],
    ["--all", sweep],
  ])("--yes without a key does not repeat a payment of %s", async (_, pay) => {
    const { idempotencyKey } = JSON.parse((await pay("--yes", "--json")).out);
    await expect(pay("--yes")).rejects.toMatchObject({
      exitCode: 1,
      advice: expect.stringContaining(`repeat the command with --idempotency-key ${idempotencyKey};`),
    });
    expect((await pay("--yes", "--idempotency-key", idempotencyKey)).out).toContain("Already paid");
    ledger.fund(payer, [MOB]);
    expect((await pay("--yes", ...KEY)).out).toContain("Paid");
  });

  test("--yes needs a new key for a request that is already paid", async () => {
    const pay = (...flags: string[]) => run("send", "--from", "devnet-0", "--to", invoice, "--yes", ...flags);
    await pay(...KEY);
    await expect(pay()).rejects.toThrow("already paid 1 MOB for this request");
    expect((await pay("--idempotency-key", "invoice 2")).out).toContain("Paid");
  });

  test.each([9n, 5n, 3n])(
    "pays the rest after %i of 10 MOB, and states only what it knows",
    async (first) => {
      ledger.fund(payer, [20n * MOB]);
      await sendFrom("devnet-0", requestRest(first).code, ...KEY);
      const { code, link } = requestRest(10n - first);
      const paid = `this account has already paid ${first} MOB for this request`;
      const rest = `${paid}, and at most ${10n - first} MOB is still unpaid`;
      await expect(sendFrom("devnet-0", code)).rejects.toMatchObject({ message: paid });
      removeWalletStores(dataDir);
      for (const text of [link, requestRest(10n).link])
        await expect(sendFrom("devnet-0", text)).rejects.toMatchObject({ message: rest });
      expect(await sendFrom("devnet-0", link, "--idempotency-key", "rest")).toEqual({
        out: expect.stringContaining(`Paid ${10n - first} MOB`),
        err: expect.stringContaining(`warning: ${rest};`),
      });
      for (const text of [link, requestRest(10n).link])
        await expect(sendFrom("devnet-0", text)).rejects.toThrow(
          "10 MOB for this request, so it is paid in full",
        );
      await expect(sendFrom("devnet-0", code)).rejects.toThrow(/already paid 10 MOB for this request$/);
    },
  );

  test("two accounts pay one request, and each states only its own payments", async () => {
    ledger.fund(devnetAccount(1).defaultSubaddress, [20n * MOB]);
    await sendFrom("devnet-0", requestRest(3n).code);
    expect((await sendFrom("devnet-1", requestRest(5n).link)).err).not.toMatch("warning");
    const { link } = requestRest(2n);
    await expect(sendFrom("devnet-0", link)).rejects.toThrow("3 MOB for this request, and at most 2 MOB");
    await expect(sendFrom("devnet-1", link)).rejects.toThrow("5 MOB for this request, and at most 2 MOB");
    expect((await sendFrom("devnet-0", link, ...KEY)).out).toContain("Paid 2 MOB");
  });

  test("an expired link makes no new payment, but its key can be retried", async () => {
    const { code, link } = requestRest(1n, 1_700_000_000);
    await expect(sendFrom("devnet-0", link, ...KEY)).rejects.toThrow("expired at 2023-11-14T22:13:20");
    expect(ledger.proposed).toEqual([]);
    ledger.fates.push("forgotten");
    await sendFrom("devnet-0", code, ...KEY, "--no-wait");
    expect((await sendFrom("devnet-0", link, ...KEY, "--no-wait")).out).toMatch(/^(Submitted|Paid) 1 MOB/);
    await ledger.propose(ledger.proposed[0]!);
    expect((await sendFrom("devnet-0", link, ...KEY)).out).toContain("Already paid 1 MOB");
    removeWalletStores(dataDir);
    expect((await sendFrom("devnet-0", link, ...KEY)).out).toContain("Already paid 1 MOB");
  });

  test("pays once per idempotency key, with or without its store", async () => {
    const first = JSON.parse((await send("1", ...KEY, "--json")).out);
    expect(first).toMatchObject({
      idempotencyKey: "invoice 1",
      outcome: "paid",
      alreadyPaid: false,
      blockIndex: "2",
    });
    expect(first.confirmationNumber).toHaveLength(64);
    expect(JSON.parse((await send("1", ...KEY, "--json", "--no-wait")).out)).toEqual({
      ...first,
      alreadyPaid: true,
    });
    await expect(send("2", ...KEY)).rejects.toThrow(/"invoice 1" was already used for a different payment/);
    removeWalletStores(dataDir);
    expect((await send("1", ...KEY)).out).toMatch(
      /^Already paid 1 MOB.*: in block 2\. No new payment was sent/,
    );
    expect((await balance()).out).toBe("8.9996 MOB\n");
  });

  test.each(["--amount=1", "--all"])("submits %s only after its key is written", async (amount) => {
    let key = "";
    const sendToClosedPipe = (...flags: readonly string[]) => {
      const err = new Writable({
        write(chunk, _encoding, done) {
          key = /--idempotency-key (\w+)/.exec(`${chunk}`)?.[1] ?? key;
          setImmediate(done, new Error("closed"));
        },
      }).on("error", () => {});
      const context = { terminal: { out: new PassThrough(), err }, running: { dataDir, ledger } };
      return runWords(["send", "--from", "devnet-0", "--to", to, amount, ...flags], context);
    };
    await expect(sendToClosedPipe()).rejects.toThrow("cannot write to standard error");
    expect(ledger.proposed).toEqual([]);
    await sendToClosedPipe("--idempotency-key", key);
    expect(ledger.proposed).toHaveLength(1);
  });

  test("pays an equal amount without a key again only after ten minutes, and adds no output", async () => {
    await send("1");
    await expect(send("1")).rejects.toThrow("already paid 1 MOB to this address recently, in block 2");
    using _clock = vi.spyOn(Date, "now").mockReturnValue(Date.now() + 600_000);
    expect(await send("1")).toEqual({
      out: expect.stringMatching(/^Paid 1 MOB, fee 0.0004 MOB: in block 3\.\nTransaction [0-9a-f]{64}\n$/),
      err: ONLY_RESUME_NOTE,
    });
    expect(ledger.proposed.map(({ prefix }) => prefix.outputs.length)).toEqual([2, 2]);
  });

  test("with a key, warns of an equal recent payment to the address, and still pays", async () => {
    const other = encodePrintable({ kind: "publicAddress", address: AccountKey.random().defaultSubaddress });
    await run("send", "--from", "devnet-0", "--to", other, "--amount", "1");
    expect((await send("1", ...KEY)).err).toEqual(ONLY_RESUME_NOTE);
    expect((await send("2")).err).toEqual(ONLY_RESUME_NOTE);
    await expect(send("1", "--yes", "--json")).rejects.toMatchObject({ exitCode: 1 });
    expect(JSON.parse(terminal.out.read())).toEqual({ outcome: "unknown", earlierPaymentId: "invoice 1" });
    expect(terminal.err.read()).toBeNull();

    const { out, err } = await send("1", "--yes", "--json", "--idempotency-key", "invoice 2");
    expect(err).toMatch(/^warning: this account already paid 1 MOB .* in block 3;.*\nnote: if .*\n$/);
    expect(JSON.parse(out)).toMatchObject({ outcome: "paid", alreadyPaid: false });
    expect((await send("1", ...KEY)).err).toEqual(ONLY_RESUME_NOTE);
  });

  test.each([
    ["without a key, rejects", [], 1],
    ["with a key, ignores", KEY, 2],
  ])("%s a payment of the request that another command makes after the review", async (_, flags, count) => {
    let other: Promise<unknown> | undefined;
    const err = new Writable({
      write(_chunk, _encoding, done) {
        other ??= sendFrom("devnet-0", invoice);
        other.then(() => done(), done);
      },
    });
    const words = ["send", "--from", "devnet-0", "--to", invoice, "--yes", ...flags];
    const context = { terminal: { out: new PassThrough(), err }, running: { dataDir, ledger } };
    const failure = await runWords(words, context).then(() => undefined, String);
    expect(failure).toEqual(count === 1 ? expect.stringContaining("may repeat another one") : undefined);
    expect((await ledger.networkState()).blockCount).toBe(2n + BigInt(count));
  });

  test("counts the ten minutes from the confirmation of a payment that was delayed", async () => {
    const later = Date.now() + 3_600_000;
    ledger.readTime = () => BigInt(Math.floor(later / 1000));
    await send("1");
    // These entries fill the first page of the history.
    ledger.fund(payer, Array<bigint>(100).fill(MOB));
    using _clock = vi.spyOn(Date, "now").mockReturnValue(later);
    await expect(send("1")).rejects.toThrow("this account already paid 1 MOB");
  });

  test("does not wait for change before it rejects a repeat, and resubmits the payment whose change it needs", async () => {
    const { fate } = ledger;
    ledger.fate = "forgotten";
    await send("6", "--no-wait");
    ledger.fate = fate;
    const proposals = ledger.proposed.length;
    await expect(send("6", "--yes")).rejects.toThrow("an earlier payment of 6 MOB");
    await expect(send("11", "--yes")).rejects.toMatchObject({ cause: { code: "InsufficientFunds" } });
    expect(ledger.proposed).toHaveLength(proposals);
    expect((await send("1", "--yes")).out).toMatch(/^Paid 1 MOB/);
    expect((await balance()).out).toBe("2.9992 MOB\n");
  });

  test.each([
    ["an amount", (...flags: string[]) => send("1", ...flags)],
    ["--all", sweep],
  ])("pays an unusual fee for %s only with --max-fee", async (_, pay) => {
    ledger.minimumFees = new Map([[0n, MOB]]);
    await expect(pay("--yes", "--json", ...KEY)).rejects.toMatchObject({
      message: "the payment was not sent",
      cause: {
        message: "the fee is 1 MOB, which is more than ten times the usual fee, so it needs --max-fee",
      },
    });
    expect(JSON.parse(terminal.out.read())).toEqual({ idempotencyKey: "invoice 1", outcome: "unpaid" });
    await expect(pay("--yes", "--max-fee", "0.9")).rejects.toMatchObject({
      cause: { message: "the fee is 1 MOB, but --max-fee is 0.9 MOB" },
    });
    expect(ledger.proposed).toEqual([]);
    expect((await pay("--yes", ...KEY, ...HIGH_FEE)).out).toMatch(/^Paid \d MOB, fee 1 MOB/);
  });

  test("does not resume a pending transaction whose fee is above --max-fee", async () => {
    const { minimumFees } = ledger;
    ledger.minimumFees = new Map([[0n, MOB]]);
    ledger.fate = "forgotten";
    await send("1", ...KEY, ...HIGH_FEE, "--no-wait");
    ledger.minimumFees = minimumFees;
    await expect(send("1", ...KEY, "--max-fee", "0.5", "--no-wait")).rejects.toThrow("the fee is 1 MOB, but");
  });

  test("warns of every payment to the address whose outcome is unknown, except its own", async () => {
    ledger.fund(payer, [5n * MOB]);
    ledger.fate = "forgotten";
    await send("1", "--no-wait");
    await send("2", "--no-wait");
    for (const _attempt of ["first", "retry"]) {
      const { err } = await send("3", ...KEY, "--no-wait");
      const named = err.match(/(?<=^warning: an earlier payment of )\d MOB(?= .* unknown outcome)/gm);
      expect(named?.sort()).toEqual(["1 MOB", "2 MOB"]);
    }
  });

  test("warns if a sweep equals a recent payment", async () => {
    await sweep();
    ledger.fund(payer, [10n * MOB]);
    expect((await sweep(...KEY)).err).toMatch(/^warning: this account already paid 9.9996 MOB/);
  });

  test("rejects a sweep without a key whose amount equals a recent payment, before it prints its key", async () => {
    await send("4.9996");
    await expect(sweep("--yes")).rejects.toThrow("may repeat another one");
    expect(terminal.err.read()).toBeNull();
  });

  test("warns of a repeated request with the total, but not of a retry", async () => {
    const pay = (...flags: readonly string[]) => run("send", "--from", "devnet-0", "--to", invoice, ...flags);
    ledger.fates.push("forgotten");
    expect((await pay(...KEY, "--no-wait")).err).not.toMatch("warning");
    const second = await pay("--json", "--idempotency-key", "invoice 2");
    expect(second.err).toMatch(/warning: earlier payments of 1 MOB for this request may still complete/);
    expect(JSON.parse(second.out)).toMatchObject({ outcome: "paid", alreadyPaid: false });
    // The second command may have exited before it resubmitted the first payment in the background.
    await ledger.propose(ledger.proposed[0]!);
    expect((await pay(...KEY)).err).toEqual(ONLY_RESUME_NOTE);
    removeWalletStores(dataDir);
    expect(await pay(...KEY)).toEqual({
      out: expect.stringMatching(/^Already paid 1 MOB/),
      err: ONLY_RESUME_NOTE,
    });
    expect(await pay("--idempotency-key", "invoice 3")).toEqual({
      out: expect.stringMatching(/^Paid 1 MOB/),
      err: expect.stringMatching(/^warning: .* already paid 2 MOB for this request; this command/),
    });
  });

  test("a retry of a pending payment warns of the request's other payments", async () => {
    await sendFrom("devnet-0", invoice);
    ledger.fate = "forgotten";
    for (const _attempt of ["first", "retry"]) {
      const { err } = await sendFrom("devnet-0", invoice, ...KEY, "--no-wait");
      expect(err).toMatch(/^warning: this account has already paid 1 MOB for this request;.*\nnote/);
    }
  });

  test("rejects an equal payment from another machine, and names no key", async () => {
    ledger.readTime = () => BigInt(Math.floor(Date.now() / 1000));
    await send("1 MOB");
    removeWalletStores(dataDir);
    await expect(send("1 MOB", "--yes", "--json")).rejects.toThrow(
      "already paid 1 MOB to this address recently",
    );
    expect(JSON.parse(terminal.out.read())).toEqual({ outcome: "unknown" });
  });

  test("on a devnet's terminal, asks only about a likely repeat, and not with --yes or --json", async () => {
    const createStream = () => Object.assign(new PassThrough(), { isTTY: true });
    const tty = { out: createStream(), err: createStream(), input: createStream() };
    const scope = await resolveScope({ terminal: tty, running: { dataDir, ledger } }, {});
    const { running: _, ...alone } = scope;
    expect([{}, { yes: true }, { json: true }].map((flags) => canAsk(alone, flags))).toEqual([
      true,
      false,
      false,
    ]);
    expect(canAsk(scope, {})).toBe(false);

    const sending = { interruptAdvice: "", resume: { advice: "" } };
    const pay = (text: string, isNewKey: boolean, answer?: string) =>
      withWallet(scope, { account: "devnet-0", sending }, async (session) => {
        if (answer !== undefined) tty.input.write(answer);
        const recipient = await readRecipient(text, scope.accounts, tty);
        const order = {
          recipient,
          isNewKey,
          isKeyless: isNewKey,
          tokenId: 0n,
          maxFee: undefined,
          suggestedFlags: "",
          canAsk: true,
        };
        await sendAmount(scope, session, { ...order, idempotencyKey: createIdempotencyKey() }, MOB, {});
      });
    await pay(to, true);
    await pay(to, false);
    await pay(invoice, true);
    expect(String(tty.err.read())).not.toContain("[y/N]");
    await expect(pay(to, true, "n\n")).rejects.toThrow("not confirmed");
    await expect(pay(invoice, false, "n\n")).rejects.toThrow("not confirmed");
    await pay(to, true, "y\n");
    expect((await balance()).out).toBe("5.9984 MOB\n");
  });

  test("accepts --token for a request only if it states neither an amount nor another token", async () => {
    ledger.fund(payer, [5n * MOB], 1n);
    const pay = (value: bigint, tokenId: bigint) => {
      const request = { address: payee, value, tokenId, memo: "", paymentId: 7n };
      const code = encodePrintable({ kind: "paymentRequest", request });
      return run("send", "--from", "devnet-0", "--to", code, "--amount", "2", "--token", "1");
    };
    await expect(pay(2n * MOB, 0n)).rejects.toThrow("different token");
    await expect(pay(0n, 2n)).rejects.toThrow("different token");
    expect((await pay(0n, 0n)).out).toMatch(/^Paid 2 eUSD/);
  });

  test("names the key of a payment that a node rejected but forwarded, in every later error", async () => {
    ledger.fates.push("rejected");
    const error = await send("1").catch((thrown: unknown) => thrown);
    const advice = error instanceof UserError ? `${error.advice}` : "";
    expect(advice).toMatch(/rejected \(result \w+: \d+\), so the payment may still complete/);
    const [flag = ""] = /--idempotency-key \w+/.exec(advice) ?? [];
    expect((await balance()).err).toMatch(new RegExp(`rejected by a node, but may still complete.*${flag}`));
    const key = flag.split(" ");
    for (const retry of [() => send("2", ...key), () => send("1", ...key, "--max-fee", "0.0001")]) {
      await expect(retry()).rejects.toMatchObject({
        advice: expect.stringMatching(new RegExp(`^(?!.*nothing was paid).*may still complete.*${flag}`)),
      });
    }
    await ledger.propose(ledger.proposed[0]!);
    expect((await send("1", ...key)).out).toMatch(/^Already paid 1 MOB/);
    expect((await balance()).out).toBe("8.9996 MOB\n");
  });

  test("does not report a pending payment as paid, or wait for it if its fee is too low", async () => {
    ledger.fates.push("forgotten");
    expect((await send("1", ...KEY, "--no-wait")).out).toMatch(/^Submitted 1 MOB/);
    ledger.minimumFees = new Map([[0n, MOB]]);
    await expect(sweep()).rejects.toThrow("below the network's fee of 1 MOB");
  });

  test("resubmits a pending payment while a sweep waits for it, but not if the command is rejected", async () => {
    const { fate } = ledger;
    ledger.fate = "forgotten";
    await send("1", ...KEY, "--no-wait");
    ledger.fate = fate;
    const proposals = ledger.proposed.length;
    await expect(sweep("--token", "1")).rejects.toThrow("nothing to send");
    expect(ledger.proposed).toHaveLength(proposals);
    expect((await sweep()).out).toMatch(/^Paid 8.9992 MOB/);
  });

  test("reports a sweep as pending if it cannot afford a fee rise", async () => {
    ledger.fates.push("forgotten");
    await sweep(...KEY, "--no-wait");
    ledger.minimumFees = new Map([[0n, MOB]]);
    await expect(sweep()).rejects.toMatchObject({
      advice: expect.stringMatching(/^wait until/),
    });
    await expect(sweep(...KEY)).rejects.toMatchObject({
      advice: expect.stringMatching(/may still complete until it expires at block \d+/),
    });
  });

  test("notes a remainder after a sweep only if there is one", async () => {
    const propose = ledger.propose.bind(ledger);
    vi.spyOn(ledger, "propose").mockImplementationOnce((tx) => {
      ledger.fund(payer, [2n * MOB]);
      return propose(tx);
    });
    expect((await sweep()).err).toMatch(/^note: if .*\nnote: 2 MOB remains in the account\n$/);
    using _clock = vi.spyOn(Date, "now").mockReturnValue(Date.now() + 600_000);
    expect(await sweep()).toEqual({
      out: expect.stringMatching(/^Paid 1.9996 MOB/),
      err: ONLY_RESUME_NOTE,
    });
  });

  describe("repeats a sweep after a fee rise", () => {
    beforeEach(async () => {
      ledger.fates.push("forgotten");
      await sweep(...KEY, "--no-wait");
      ledger.minimumFees = new Map([[0n, MOB]]);
    });

    test("without paying again if the first transaction is confirmed late", async () => {
      const { prefix, signature } = ledger.proposed[0]!;
      ledger.append(prefix.outputs, keyImagesOf(signature));
      const paid = /^Already paid 9.9996 MOB, fee 0.0004 MOB: in block 2/;
      expect((await sweep(...KEY)).out).toMatch(paid);
      ledger.fund(payer, [20n * MOB]);
      expect((await sweep(...KEY)).out).toMatch(paid);
      removeWalletStores(dataDir);
      await expect(sweep(...KEY)).rejects.toThrow("already used for a different payment");
      expect((await balance()).out).toBe("20 MOB\n");
    });

    test("with a conflicting transaction if new funds cover the fee", async () => {
      ledger.fund(payer, [20n * MOB]);
      expect((await sweep(...KEY, ...HIGH_FEE)).out).toMatch(/^Paid 9.9996 MOB, fee 1 MOB/);
      expect((await balance()).out).toBe("19.0004 MOB\n");
      ledger.minimumFees = new Map();
      expect(ledger.refusalOf(ledger.proposed[0]!)).toMatch(/^Contains/);
    });

    test("and reports it as not sent only once it has expired", async () => {
      const { tombstoneBlock } = ledger.proposed[0]!.prefix;
      for (let index = 2n; index < tombstoneBlock - 1n; index++) ledger.append([]);
      await expect(sweep(...KEY)).rejects.toThrow("not known yet");
      ledger.append([]);
      await expect(sweep(...KEY)).rejects.toThrow("the payment was not sent");
      expect((await balance()).out).toBe("10 MOB\n");
    });

    test("and advises a cancellation, because the key of an expired sweep can still pay", async () => {
      const { tombstoneBlock } = ledger.proposed[0]!.prefix;
      for (let index = 2n; index < tombstoneBlock; index++) ledger.append([]);
      await expect(sweep(...KEY)).rejects.toMatchObject({
        advice: expect.stringMatching(/mobilecoin cancel --from devnet-0 .*--idempotency-key 'invoice 1'$/),
      });
      await run("cancel", "--from", "devnet-0", ...KEY, ...HIGH_FEE);
      expect((await sweep(...HIGH_FEE)).out).toMatch(/^Paid 8 MOB/);
      ledger.fund(payer, [20n * MOB]);
      await expect(sweep(...KEY)).rejects.toThrow("was cancelled");
    });
  });

  test("warns that cancel only discards a sweep whose fee rose during its merges", async () => {
    ledger.fund(payer, Array<bigint>(16).fill(2n * MOB));
    const propose = ledger.propose.bind(ledger);
    vi.spyOn(ledger, "propose").mockImplementationOnce((tx) =>
      propose(tx).finally(() => {
        ledger.minimumFees = new Map([[0n, MOB]]);
      }),
    );
    await expect(sweep(...KEY)).rejects.toMatchObject({
      advice: expect.stringContaining('if cancel prints "Discarded", the key can still pay'),
    });
    expect((await run("cancel", "--from", "devnet-0", ...KEY)).out).toMatch(/^Discarded/);
  });

  test("leaves a reserve, but only with --all", async () => {
    await expect(send("1", "--reserve", "1")).rejects.toThrow("--reserve requires --all");
    await expect(sweep("--reserve", "10")).rejects.toThrow("nothing to send after the fee and the reserve");
    expect((await sweep("--reserve", "2.5")).out).toMatch(/^Paid 7.4996 MOB/);
    expect((await balance()).out).toBe("2.5 MOB\n");
  });

  test("notes that a sweep keeps the amount of its key", async () => {
    ledger.fate = "forgotten";
    await sweep(...KEY, "--no-wait");
    ledger.fund(payer, [MOB]);
    expect((await sweep(...KEY, "--no-wait")).err).toContain(
      "sends 9.9996 MOB, not the whole balance of 11 MOB",
    );
  });

  test.each(["appended", "forgotten"] as const)(
    "--all rejects the key of a payment that was %s",
    async (fate) => {
      ledger.fate = fate;
      await send("1", ...KEY, "--no-wait");
      await expect(sweep(...KEY)).rejects.toMatchObject({
        exitCode: 1,
        cause: { code: "IdempotencyKeyReused" },
      });
      expect(terminal.err.read()).toBeNull();
    },
  );

  test("merges outputs in the payment's token, and shows their fees", async () => {
    ledger.fund(payee, Array<bigint>(200).fill(1n));
    ledger.fund(payer, Array<bigint>(19).fill(1_000_000n), 1n);
    ledger.minimumFees = new Map([
      [0n, MOB],
      [1n, 2560n],
    ]);
    expect(await send("18", "--token", "1", "--max-fee", "0.00256")).toEqual({
      out: expect.stringMatching(/^Paid 18 eUSD/),
      err: expect.stringMatching(/Fee +0.00512 eUSD \(2 transactions, because outputs are merged first\)/),
    });
  });

  test("does not reuse the state of a ledger that was reset", async () => {
    await send("1", ...KEY);
    ledger = newLedger();
    expect((await send("2", ...KEY)).out).toMatch(/^Paid 2 MOB/);
    expect((await balance()).out).toBe("7.9996 MOB\n");
  });

  test("prints the key that finishes an interrupted payment", async () => {
    ledger.fates.push("forgotten");
    const interrupted = send("1").catch((error: unknown) => error);
    await vi.waitUntil(() => ledger.proposed.length > 0, { timeout: 30_000 });
    process.emit("SIGINT");
    const error = await interrupted;
    expect(error).toMatchObject({ exitCode: 130 });
    const [flag = ""] =
      /--idempotency-key \w+$/.exec(error instanceof UserError ? `${error.advice}` : "") ?? [];

    const pending = await balance();
    expect(pending.out).toBe("10 MOB\n");
    expect(pending.err).toMatch(new RegExp(`payment of 1 MOB is pending.*${flag}\n$`));
    expect(ledger.proposed).toHaveLength(1);

    expect((await send("1", ...flag.split(" "))).out).toMatch(/paid 1 MOB/i);
    expect(await balance()).toEqual({ out: "8.9996 MOB\n", err: "" });
  });
});

describe("wallet stores", () => {
  test("spare later commands from scanning blocks again", async () => {
    ledger.append([]);
    await balance();
    ledger.fund(payer, [MOB]);
    const blocks = vi.spyOn(ledger, "blocks");
    expect((await balance()).out).toBe("11 MOB\n");
    // Block 0 and the last synced block are read to identify the chain.
    expect(blocks.mock.calls.filter(([, end]) => end > 1n)).toEqual([
      [2n, 3n],
      [3n, 4n],
    ]);
  });

  test("are removed without other files in their directory", async () => {
    await balance();
    writeFileSync(join(dataDir, "wallets/notes.txt"), "");
    removeWalletStores(dataDir);
    expect(readdirSync(join(dataDir, "wallets"))).toEqual(["notes.txt"]);
  });

  test("are optional for reading and required for paying", async () => {
    writeFileSync(join(dataDir, "wallets"), "");
    expect((await balance()).out).toBe("10 MOB\n");
    await expect(send("1")).rejects.toThrow();
    expect(ledger.proposed).toEqual([]);
  });
});
