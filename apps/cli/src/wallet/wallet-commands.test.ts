import { mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Writable } from "node:stream";
import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { devnetAccount } from "@mobilecoin-ts/devnet/access";
import type { LedgerAccess } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import type { CommandContext } from "../context/command-context.ts";
import { runWords } from "../program.ts";
import { SubaddressStore } from "./subaddress-store.ts";
import { removeWalletStores } from "./wallet-stores.ts";

const PHRASE =
  "abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon about";
const emptyLedger: LedgerAccess = {
  isDevnet: true,
  networkState: async () => ({
    blockCount: 0n,
    txOutCount: 0n,
    blockVersion: 4,
    minimumFees: new Map([[0n, 1n]]),
  }),
  blocks: async function* () {},
  provenTxOuts: async () => [],
  propose: async () => ({ accepted: false, result: "NoInputs", message: "nothing to spend" }),
};

let directory: string;
let output: { out: string; err: string };
let context: CommandContext;

function stream(name: "out" | "err"): Writable {
  return new Writable({
    write(chunk, _encoding, done) {
      output[name] += chunk;
      done();
    },
  });
}

/** Runs a command as if it were entered at the devnet prompt. */
async function run(...args: readonly string[]): Promise<string> {
  output = { out: "", err: "" };
  await runWords(args, context);
  return output.out;
}

const saved = (name: string, content: string): string => {
  writeFileSync(join(directory, name), content);
  return join(directory, name);
};

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "wallet-"));
  output = { out: "", err: "" };
  context = {
    terminal: { out: stream("out"), err: stream("err") },
    running: { dataDir: directory, ledger: emptyLedger },
  };
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

describe("accounts", () => {
  test("are imported from recovery phrases and key files, at the requested account index", async () => {
    const phrase = saved("phrase.txt", `\uFEFF${PHRASE.toUpperCase()}\r\n`);
    const first = await run("account", "import", "a", "--file", phrase);
    const key = saved("key.json", JSON.stringify({ mnemonic: PHRASE, account_index: 0 }));
    expect((await run("account", "import", "b", "--file", key)).split("\n")[1]).toBe(first.split("\n")[1]);
    const third = await run("account", "import", "c", "--file", phrase, "--index", "3");
    expect(third.split("\n")[1]).not.toBe(first.split("\n")[1]);
    await expect(run("account", "import", "d", "--file", key, "--index", "3")).rejects.toMatchObject({
      cause: { code: "AccountIndex" },
    });
    expect(await run("account", "list")).not.toMatch(/^d /m);
  });

  test("warn about funds at an unknown subaddress until a search finds them", async () => {
    const ledger = new MemoryLedger();
    ledger.fund(devnetAccount(0).subaddress(12_345n), [10n ** 12n]);
    context = { ...context, running: { dataDir: directory, ledger } };
    const balance = async (...flags: readonly string[]) => [
      await run("account", "balance", "devnet-0", ...flags),
      output.err,
    ];
    expect(await balance()).toEqual(["0 MOB\n", expect.stringContaining("--search-subaddresses 1000000")]);
    const [json = "", warning] = await balance("--json", "--no-fog");
    expect(JSON.parse(json).untrackedSubaddresses).toHaveLength(1);
    expect(warning).toContain('1000000 --no-fog"');
    expect(warning).toContain("docs/wallet-service/invoices.md");
    expect(await balance("--search-subaddresses", "12345")).toEqual([
      "0 MOB\n",
      expect.stringMatching(/not among the first 12345.*subaddresses of invoices/s),
    ]);
    expect(await balance("--search-subaddresses", "1000000")).toContain("1 MOB\n");
    removeWalletStores(directory);
    expect(await balance()).toEqual(["1 MOB\n", expect.not.stringContaining("warning")]);
  });

  test("are listed even if one key file is unreadable", async () => {
    await run("account", "new", "alice");
    await run("account", "new", "zoe");
    saved("accounts/mallory.json", "{");
    expect(await run("account", "list")).toMatch(/^alice .*\nzoe /m);
    expect(output.err).toMatch(/key file of account "mallory"/);
    const listed: readonly { readonly name: string }[] = JSON.parse(await run("account", "list", "--json"));
    expect(listed.map(({ name }) => name)).toContain("zoe");
    expect(await run("activity", "zoe")).toBe("no payments sent or received\n");
    if (process.platform !== "win32")
      expect(statSync(join(directory, "accounts/zoe.json")).mode & 0o077).toBe(0);
    await expect(run("account", "new", "Alice")).rejects.toThrow(/"alice" already exists/);
  });

  test("have subaddresses that can be created, named, shown and listed", async () => {
    await run("account", "new", "alice");
    const shop = (await run("account", "new-subaddress", "alice", "shop")).trim().split("\n")[1];
    expect(await run("account", "address", "alice", "--subaddress", "1")).toBe(`${shop}\n`);
    expect(await run("account", "address", "alice", "--subaddress", "shop")).toBe(`${shop}\n`);
    const highIndexAddress = (await run("account", "address", "alice", "--subaddress", "5000000")).trim();
    const { subaddresses } = JSON.parse(await run("account", "subaddresses", "alice", "--json"));
    expect(subaddresses).toMatchObject([
      { index: "0" },
      { index: "1", name: "shop", address: shop, balances: [], received: [] },
      { index: "5000000", address: highIndexAddress },
    ]);
    expect(await run("account", "balance", "alice", "--subaddress", "shop")).toBe("0 MOB\n");
    expect(await run("account", "balance", "alice", "--subaddress", "777")).toBe("0 MOB\n");
  });

  test("warn if a restore could miss the subaddress that they show", async () => {
    await run("account", "new", "alice");
    for (let index = 1n; index < 99n; index++)
      new SubaddressStore(join(directory, "accounts/alice.subaddresses")).note(index);
    for (const args of [
      ["new-subaddress", "alice"],
      ["address", "alice", "--subaddress", "99"],
    ]) {
      await run("account", ...args);
      expect(output.err).toBe("");
    }
    for (const args of [
      ["new-subaddress", "alice"],
      ["address", "alice", "--subaddress", "100"],
    ]) {
      await run("account", ...args);
      expect(output.err).toContain(
        'after a restore, run "mobilecoin account address alice --subaddress 100"',
      );
    }
  });

  test("record a high subaddress that another local account names as its payee", async () => {
    await run("account", "new", "alice");
    for (const index of [99, 100])
      await expect(
        run("send", "--from", "devnet-0", "--to", `alice/${index}`, "--amount", "1"),
      ).rejects.toThrow();
    expect(output.err).toContain("may miss payments to subaddress 100");
    const { subaddresses } = JSON.parse(await run("account", "subaddresses", "alice", "--json"));
    expect(subaddresses).toMatchObject([{ index: "0" }, { index: "100" }]);
  });
});

describe("a payment request", () => {
  const request = { value: 2_000_000_000_000n, tokenId: 0n, memo: "", paymentId: 0n };
  const address = AccountKey.random().defaultSubaddress;
  const code = encodePrintable({ kind: "paymentRequest", request: { ...request, address } });
  const pay = (...args: readonly string[]) => run("send", "--from", "devnet-0", "--to", code, ...args);

  test.each([
    [["--token", "1"], /for 2 MOB, uses a different token/],
    [["--token", "1", "--amount", "2"], /uses a different token/],
    [["--token", "eusd"], /uses a different token/],
    [["--token", "USD"], /unknown token "USD"/],
    [["--amount", "3"], /is for 2 MOB, but --amount is 3 MOB/],
  ])("is not paid with %j", async (args, reason) => {
    await expect(pay(...args)).rejects.toThrow(reason);
  });

  test("is paid without options, or with options that match it", async () => {
    for (const args of [[], ["--amount", "2.0", "--token", "0"]]) {
      await expect(pay(...args)).rejects.toMatchObject({
        cause: { code: "InsufficientFunds" },
        advice: expect.stringContaining("nothing was paid"),
      });
    }
  });
});
