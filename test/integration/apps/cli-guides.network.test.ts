/** Runs the commands of the command-line wallet's guides, and compares their output with the pages. */
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { createDevnet } from "@mobilecoin-ts/devnet/testing";
import { openWallet, parseViewKeys } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { expect, onTestFinished, test } from "vitest";
import { mobilecoinHere } from "../../testkit/cli/mobilecoin.ts";
import { installCommand, parseSteps, Terminal } from "../../testkit/cli/terminal.ts";

const MOB = 10n ** 12n;

const readGuide = (name: string) => readFileSync(new URL(`../../../docs/${name}`, import.meta.url), "utf8");

/** Returns the lines of a guide's output blocks. */
function listShownLines(guide: string): string[] {
  return Array.from(guide.matchAll(/^```text\n([^`]*)\n```$/gm), ([, text = ""]) => text).flatMap(normalize);
}

/** Splits output into lines, without the values that differ between runs. */
function normalize(output: string): string[] {
  return output
    .replace(/\bblock +\d+/g, "block N")
    .replace(/\d{4}-\d\d-\d\d[ T][\d:]+Z?/g, "TIME")
    .replace(/^Transaction .*/gm, "Transaction")
    .split("\n");
}

test("the command-line guide's commands pay once, and print what it shows", async () => {
  await using devnet = await createDevnet();
  using directory = mkdtempDisposableSync(join(tmpdir(), "cli-guide-"));
  const guide = readGuide("command-line.md");
  // The fourth block needs a public network. `cli-wallet.network.test.ts` runs its commands against a stand-in.
  const [first = "", pay = "", cancel = "", , customers = ""] = parseSteps(guide).map(
    ({ commands }) => commands,
  );

  const statuses: (number | null)[] = [];
  let output = "";
  for (const line of [first, pay, pay, cancel, customers].join("").trim().split("\n")) {
    const words = [...line.split(" ").slice(1), "--network", devnet.url, "--data-dir", directory.path];
    const { status, out, err } = await mobilecoinHere(words);
    statuses.push(status);
    output += `${out}${err}\n`;
  }

  expect(statuses, output).toEqual([0, 0, 0, 0, 0, 0, 3, 0, 0]);
  expect(normalize(output), output).toEqual(expect.arrayContaining(listShownLines(guide)));
});

test("the offline signing guide's commands serve a view-only wallet", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "signer-guide-"));
  const read = (name: string) => readFileSync(join(directory.path, name), "utf8");
  const write = (name: string, text = "") => writeFileSync(join(directory.path, name), text);
  const env = { PATH: installCommand(directory.path), MC_PASSWORD: "four unrelated test words" };
  const terminal = new Terminal(directory.path, env);
  onTestFinished(() => terminal.close());
  const guide = readGuide("offline-signing.md");
  const [create = "", sync = "", sign = ""] = parseSteps(guide).map(({ commands }) => commands);
  const run = (commands: string) => terminal.run({ isServer: false, commands });

  await run(create);
  const network = new MemoryLedger();
  const to = AccountKey.random().defaultSubaddress;
  const account = parseViewKeys(read("account.json"));
  network.fund(to, Array<bigint>(20).fill(1n));
  await using wallet = await openWallet({ account, network });
  network.fund(wallet.address, [10n * MOB]);
  await wallet.sync();

  write("outputs.json", await wallet.keyImageRequest());
  await run(sync);
  await wallet.acceptKeyImages(read("images.json"));
  await wallet.sync();
  expect(wallet.snapshot.balance(0n).total).toBe(10n * MOB);

  const unsigned = await wallet.prepareUnsigned({ to, amount: 9n * MOB });
  write("unsigned.json", await unsigned.signingRequest());
  await run(sign.replace("sign-tx", "sign-tx --yes"));
  const summary = terminal.output.replace(
    encodePrintable({ kind: "publicAddress", address: to }),
    "<address>",
  );
  // The test has no terminal, and with --yes, the signer omits the last line, which is its question.
  expect(normalize(summary)).toEqual(expect.arrayContaining(listShownLines(guide).slice(0, -1)));
  const payment = await wallet.submit(await wallet.acceptSigned(read("signed.json")));
  await payment.confirmed();
});
