import { existsSync, mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { mobilecoin, mobilecoinHere, startMobilecoin, startNpm } from "../../testkit/cli/mobilecoin.ts";

/** The options of the `small` network, for tests that do not depend on the number of validators. */
const ONE_NODE = ["--no-fog", "--nodes", "1"];

let directory: string;
const dataDir = (name = "net") => ["--data-dir", join(directory, name)];
const commands = (...lines: readonly string[]) => `${lines.join("\n")}\n`;

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "cli-"));
  const result = await mobilecoin(
    ["devnet", "--no-fog", ...dataDir()],
    commands("account new alice", "exit"),
  );
  expect(result).toMatchObject({ status: 0, err: "" });
  expect(result.out).toMatch(/network created in .* 3 validators \(dense3\), \d+ blocks?\./);
  expect(result.out).toMatch(/devnet-3 +62 500 000 MOB/);
});

afterAll(() => rmSync(directory, { recursive: true, force: true }));

describe("mobilecoin", () => {
  test("pays at the prompt, and one-shot commands then report the same state", async () => {
    const session = await mobilecoin(
      ["devnet", "--no-fog", ...dataDir()],
      commands(
        "send --from devnet-0 --to alice --amount 12.5",
        "account new-subaddress alice shop",
        "send --from devnet-0 --to alice/shop --amount 1",
        "account balance alice --subaddress shop",
        "activity alice",
      ),
    );
    expect(session.status).toBe(0);
    expect(session.out).toContain("network reopened");
    expect(session.out).toMatch(/Paid 12\.5 MOB, fee 0\.0004 MOB: in block \d+\./);
    expect(session.out).toMatch(/received +12\.5 MOB +from devnet-0/);
    expect(session.out).toMatch(/^1 MOB\n/m);
    expect(session.out).toMatch(/received +1 MOB +from devnet-0 +at subaddress shop/);
    expect((await mobilecoinHere(["account", "balance", "alice", ...dataDir()])).out).toBe("13.5 MOB\n");

    const back = await mobilecoin([
      "send",
      "--from",
      "alice",
      "--to",
      "devnet-1",
      "--amount",
      "2",
      "--json",
      ...dataDir(),
    ]);
    expect(JSON.parse(back.out)).toMatchObject({ amount: "2000000000000", fee: "400000000", tokenId: "0" });
    const activity = await mobilecoinHere(["activity", "alice", "--json", ...dataDir()]);
    expect(JSON.parse(activity.out)).toMatchObject([
      { kind: "received", amount: "12500000000000", counterparty: { contact: "devnet-0" } },
      { kind: "received", amount: "1000000000000", subaddressIndex: "1" },
      { kind: "sent", amount: "2000000000000", counterparty: { contact: "devnet-1" } },
    ]);
    expect(existsSync(join(directory, "net/node.json"))).toBe(false);
    expect(statSync(join(directory, "net/accounts/alice.json")).mode & 0o077).toBe(0);
  });

  test("survives invalid and failing commands at the prompt", async () => {
    const session = await mobilecoin(
      ["devnet", ...ONE_NODE, ...dataDir("small")],
      commands('send --from "devnet-0', "account import carol", "account balance devnet-0"),
    );
    expect(session.status).toBe(1);
    expect(session.err).toMatch(/unclosed quotation mark: "/);
    expect(session.err).toMatch(/the devnet prompt cannot ask for a recovery phrase/);
    expect(session.out).toContain("The network has stopped");
    const nothing = ["send", "--from", "devnet-0", "--to", "devnet-1", "--amount", "0", ...dataDir("small")];
    expect(await mobilecoinHere(nothing)).toMatchObject({ status: 1, out: "" });
  });

  test("stops cleanly on a signal while waiting for input", async () => {
    await using network = startMobilecoin(["devnet", ...ONE_NODE, ...dataDir("small")]);
    network.write("account list\n");
    await network.says(/their recovery phrase is public/);
    network.kill("SIGINT");
    expect(await network.ended).toMatchObject({ status: 0, err: "" });
    expect(existsSync(join(directory, "small/node.json"))).toBe(false);
  });

  test("pays a b58 address and a mob: URI", async () => {
    const { address } = JSON.parse(
      (await mobilecoinHere(["account", "address", "devnet-3", "--json", ...dataDir("small")])).out,
    );
    for (const [to, amount] of [
      [address, "0.4"],
      [`mob:///b58/${address}`, "0.6"],
    ] as const) {
      const paid = await mobilecoinHere([
        "send",
        "--from",
        "devnet-2",
        "--to",
        to,
        "--amount",
        amount,
        ...dataDir("small"),
      ]);
      expect(paid).toMatchObject({ status: 0 });
    }
  });

  test("imports an account from its mnemonic", async () => {
    const phrase =
      "abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon about";
    const imported = await mobilecoin(["account", "import", "bob", ...dataDir()], phrase);
    expect(imported).toMatchObject({ status: 0 });
    expect(imported.out + imported.err).not.toContain("abandon");
    const taken = await mobilecoinHere(["account", "new", "bob", ...dataDir()]);
    expect(taken).toMatchObject({ status: 1, out: "" });
    expect(taken.err).toContain("nothing was changed");
  });

  test("rejects an invalid mnemonic on standard input", async () => {
    const imported = await mobilecoin(
      ["account", "import", "carol", ...dataDir()],
      "twelve words that are none\n",
    );
    expect(imported).toMatchObject({ status: 1, out: "" });
    expect(imported.err).not.toContain("twelve");
  });

  test.each<[string, string[], number, RegExp]>([
    ["an unknown command", ["fly"], 2, /unknown command 'fly'/],
    ["a missing option", ["send", "--from", "alice"], 2, /required option '--to/],
    ["an unknown account", ["account", "balance", "nobody"], 1, /there is no account "nobody"[\s\S]*alice/],
    [
      "a bad amount",
      ["send", "--from", "alice", "--to", "bob", "--amount", "1e3"],
      1,
      /decimal number such as 12\.5/,
    ],
    [
      "a bad recipient",
      ["send", "--from", "alice", "--to", "xyz", "--amount", "1"],
      1,
      /neither a local account nor a valid code/,
    ],
    [
      "an excessive amount",
      ["send", "--from", "alice", "--to", "devnet-0", "--amount", "999"],
      1,
      /InsufficientFunds/,
    ],
    ["a bad name", ["account", "new", "../evil"], 1, /not a valid account name/],
    ["a missing ledger", ["ledger", "verify", "/nowhere/at/all"], 1, /./],
    ["a block beyond the end", ["ledger", "show", "999999"], 1, /block 999999 not found/],
  ])("explains %s and changes nothing", async (_, words, status, message) => {
    const takesDirectory = words.length > 1;
    const outcome = await mobilecoinHere([...words, ...(takesDirectory ? dataDir() : [])]);
    expect(outcome).toMatchObject({ status, out: "" });
    expect(outcome.err).toMatch(message);
    expect(outcome.err).not.toMatch(/\n +at /);
  });

  test("verifies, exports and imports ledgers, and reports a bad archive file", async () => {
    const archive = join(directory, "archive");
    expect((await mobilecoinHere(["ledger", "verify", ...dataDir()])).out).toMatch(
      /Blocks 0 to \d+ are valid/,
    );
    expect((await mobilecoinHere(["ledger", "export", archive, ...dataDir()])).out).toMatch(/blocks written/);
    expect((await mobilecoinHere(["ledger", "verify", archive])).out).toMatch(/Blocks 0 to \d+ are valid/);
    const shown = await mobilecoinHere(["ledger", "show", "0", archive, "--json"]);
    expect(JSON.parse(shown.out)).toMatchObject({ index: "0", version: 0 });
    const copy = join(directory, "copy");
    expect((await mobilecoinHere(["ledger", "import", copy, archive])).out).toMatch(/blocks appended/);
    const verified = await mobilecoinHere(["ledger", "verify", copy, "--json"]);
    expect(JSON.parse(verified.out).firstBlockIndex).toBe("0");
    const bad = join(directory, "bad.pb");
    writeFileSync(bad, "no archive");
    const rejected = await mobilecoinHere(["ledger", "verify", bad]);
    expect(rejected).toMatchObject({ status: 1, out: "" });
    expect(rejected.err).toContain("bad.pb");
  });

  test("signs offline using files that only their owner can read", async () => {
    const secrets = join(directory, "mc_secrets.json");
    const passphrase = ["--passphrase-file", join(directory, "signer-passphrase")];
    writeFileSync(join(directory, "signer-passphrase"), "a long passphrase");
    const create = ["signer", "create", "--output", secrets, ...passphrase];
    expect(await mobilecoinHere(create)).toMatchObject({
      status: 0,
      err: "",
    });
    expect(statSync(secrets).mode & 0o077).toBe(0);
    expect(await mobilecoinHere(create)).toMatchObject({ status: 1 });
    const info = join(directory, "account.json");
    const result = await mobilecoinHere([
      "signer",
      "get-account",
      "--secret-file",
      secrets,
      ...passphrase,
      "--output",
      info,
    ]);
    expect(result).toMatchObject({
      status: 0,
      err: expect.stringMatching(/^warning: if this account has made a gift .*\n$/),
    });
    expect(existsSync(info)).toBe(true);
  });

  test("lets other processes use a network run by npm, and stops it when npm is signalled", async () => {
    // Run from outside the clone, because npm changes to the clone's directory.
    await using network = startNpm("devnet", [...ONE_NODE, "--no-prompt", "--data-dir", "small"], directory);
    await network.says(/Running/);
    const paid = await mobilecoin([
      "send",
      "--from",
      "devnet-1",
      "--to",
      "devnet-2",
      "--amount",
      "1",
      ...dataDir("small"),
    ]);
    expect(paid).toMatchObject({ status: 0 });
    const second = await mobilecoin(["devnet", ...ONE_NODE, ...dataDir("small")]);
    expect(second).toMatchObject({ status: 1 });
    expect(second.err).toContain("is already running");
    network.kill("SIGINT");
    expect(await network.ended).toMatchObject({
      status: 0,
      out: expect.stringContaining("The network has stopped"),
    });
    expect(existsSync(join(directory, "small/node.json"))).toBe(false);
  });
});
