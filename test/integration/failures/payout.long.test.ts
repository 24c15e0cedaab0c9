/** Runs payouts against a devnet, and checks the ledger with the recipients' keys instead of a wallet. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { equalBytes, hexToBytes } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { createDevnet } from "@mobilecoin-ts/devnet/testing";
import { connectNetwork, openWallet } from "@mobilecoin-ts/sdk";
import { recoverAmount, recoverSharedSecret, recoverSubaddressSpendKey } from "@mobilecoin-ts/transaction";
import { afterAll, expect, test } from "vitest";
import { SeededRandom } from "../../../packages/protocol/scp/src/simulator/random.ts";
import { mobilecoinHere, startMobilecoin } from "../../testkit/cli/mobilecoin.ts";

/** The seed fixes the edits and the choice of machines, but not the exact moment of a kill. */
const SEED = Number(process.env.PAYOUT_SEED ?? 1);
const MOB = 10n ** 12n;

const devnet = await createDevnet();
const connection = connectNetwork(devnet.network);
const directory = mkdtempSync(join(tmpdir(), "payout-"));
afterAll(async () => {
  await connection[Symbol.asyncDispose]();
  await devnet[Symbol.asyncDispose]();
  rmSync(directory, { recursive: true });
});

const formatAddress = (key: AccountKey) =>
  encodePrintable({ kind: "publicAddress", address: key.defaultSubaddress });
const countOutputs = async () => (await connection.networkState()).txOutCount;
/** Returns the flags of a machine with an empty data directory. */
const createMachine = () => ["--network", devnet.url, "--data-dir", mkdtempSync(join(directory, "machine-"))];

/** Returns the values of each account's outputs, from the output at index `first` on. */
async function readReceived(accounts: readonly AccountKey[], first: bigint): Promise<bigint[][]> {
  const indices = Array.from({ length: Number((await countOutputs()) - first) }, (_, i) => first + BigInt(i));
  const outputs = await connection.provenTxOuts(indices);
  return accounts.map((account) =>
    outputs.flatMap(({ txOut: { publicKey, targetKey, maskedAmount } }) => {
      const secret = recoverSharedSecret(account.viewPrivateKey, Point.decode(publicKey));
      const spendKey = recoverSubaddressSpendKey(secret, Point.decode(targetKey)).encode();
      const isOwn = equalBytes(spendKey, account.defaultSubaddress.spendPublicKey);
      return isOwn ? [recoverAmount(maskedAmount!, secret).value] : [];
    }),
  );
}

test("the guide's commands pay its list once, with receipts that the recipients accept", async () => {
  const guide = readFileSync(new URL("../../../docs/payouts.md", import.meta.url), "utf8");
  const readBlock = (language: string) => new RegExp(`\`\`\`${language}\n([^\`]*)\n\`\`\``).exec(guide)![1]!;
  const recipients = [AccountKey.random(), AccountKey.random()];
  const file = join(directory, "wages.csv");
  writeFileSync(
    file,
    readBlock("csv").replace(/<address (\d)>/g, (_, n) => formatAddress(recipients[n - 1]!)),
  );
  const [first, machine] = [await countOutputs(), createMachine()];
  const outputs: string[] = [];
  for (const line of readBlock("sh").split("\n")) {
    const words = line
      .split(" ")
      .slice(1)
      .map((word) => (word === "wages.csv" ? file : word));
    const { status, out, err } = await mobilecoinHere([...words, ...machine]);
    expect(status, err).toBe(0);
    outputs.push(out);
  }
  expect(outputs.slice(0, 2)).toEqual([
    "Dry run: nothing was sent.\n",
    expect.stringMatching(/^Paid 2 of 2 rows \(0 already/),
  ]);
  expect(await readReceived(recipients, first)).toEqual([[(25n * MOB) / 2n], [8n * MOB]]);
  const { rows } = JSON.parse(outputs[2]!);
  expect(rows).toMatchObject(Array(2).fill({ status: "paid", alreadyPaid: true }));
  await using ben = await openWallet({
    network: devnet.network,
    account: recipients[1]!.viewAccountKey(),
    verifyBlocks: false,
  });
  expect(await ben.verifyReceipt(hexToBytes(rows[1].receipt))).toMatchObject({
    state: "received",
    value: 8n * MOB,
  });
});

test("a run that was paid without Fog does not continue over Fog", async () => {
  const machine = createMachine();
  const run = async (...words: readonly string[]) => {
    const result = await mobilecoinHere([...words, ...machine]);
    expect(result.status, result.err).toBe(0);
  };
  const phrase = join(directory, "phrase.txt");
  writeFileSync(phrase, `${"abandon ".repeat(11)}about`);
  await run("account", "import", "plain", "--file", phrase, "--no-fog");
  await run("account", "import", "fogged", "--file", phrase, "--fog-only");
  for (const to of ["plain", "fogged"])
    await run("send", "--from", "devnet-0", "--to", to, "--amount", "2", "--idempotency-key", to);
  const file = join(directory, "mixed.csv");
  const recipient = AccountKey.random();
  const first = await countOutputs();
  const save = (id: string) =>
    writeFileSync(file, `id,address,amount (MOB)\n${id},${formatAddress(recipient)},1`);
  save("2027-03");
  await run("payout", file, "--from", "plain", "--run", "mixed");
  save("Mar-27");
  expect(
    await mobilecoinHere(["payout", file, "--from", "fogged", "--run", "mixed", ...machine]),
  ).toMatchObject({
    status: 1,
    err: expect.stringMatching(/has a payment of this run that the wallet has not found.*--ledger-db/s),
  });
  expect(await readReceived([recipient], first)).toEqual([[MOB]]);
});

test.each([
  { source: "Fog", account: "fog-0", hasIds: true },
  { source: "the ledger's blocks", account: "devnet-0", hasIds: false },
])(
  `killed, edited and concurrent payouts over $source pay each row once (seed ${SEED})`,
  async ({ account, hasIds }) => {
    const random = new SeededRandom(SEED + Number(hasIds));
    const rows: { readonly id: number; readonly key: AccountKey; readonly cents: number }[] = [];
    const addRows = (count: number) => {
      for (let i = 0; i < count; i++)
        rows.push({ id: rows.length, key: AccountKey.random(), cents: random.integer(101, 199) });
    };
    /** Saves the rows in a random order and format, and returns the command that pays them. */
    const save = (list = rows) => {
      const [separator, decimal] = random.pick([
        [",", "."],
        [";", ","],
        ["\t", "."],
      ] as const);
      const table = random
        .shuffled(list)
        .map(({ id, key, cents }) => [
          String(id).padStart(random.integer(1, 3), "0"),
          "Renée",
          formatAddress(key),
          String(cents / 100).replace(".", decimal),
        ]);
      const lines = [["id", "name", "address", "amount"], ...table].map((cells) =>
        cells.slice(hasIds ? 0 : 1).join(separator),
      );
      const file = join(mkdtempSync(join(directory, "list-")), "list.csv");
      const text = lines.join(random.pick(["\n", "\r\n"]));
      const encoding = random.pick(["utf8", "latin1", "utf16le"] as const);
      writeFileSync(file, encoding === "utf16le" ? `\uFEFF${text}` : text, encoding);
      const flags = encoding === "latin1" ? ["--encoding", "windows-1252"] : [];
      return ["payout", file, "--from", account, "--run", `seed-${SEED}`, "--token", "MOB", ...flags];
    };
    const first = await countOutputs();
    let machine = createMachine();

    for (let round = 0; round < 3; round++) {
      addRows(2);
      // The second round resumes on the same machine, and the third on a new one.
      if (round === 2) machine = createMachine();
      const before = await countOutputs();
      await using payout = startMobilecoin([...save(), ...machine]);
      await payout.says(/To pay/);
      if (random.chance(0.5)) await expect.poll(countOutputs, { interval: 20 }).toBeGreaterThan(before);
      await sleep(random.integer(0, 600));
      payout.kill("SIGKILL");
    }

    addRows(2);
    await using here = startMobilecoin([...save(), ...machine]);
    await using elsewhere = startMobilecoin([...save(), ...createMachine()]);
    for (const { status, err } of await Promise.all([here.ended, elsewhere.ended]))
      expect(status, err).toBe(0);

    const changed = await mobilecoinHere([
      ...save(rows.with(0, { ...rows[0]!, cents: 200 })),
      ...createMachine(),
    ]);
    expect(changed).toMatchObject({ status: 1, err: expect.stringContaining("has already paid") });
    if (hasIds) {
      const renamed = await mobilecoinHere([
        ...save(rows.with(0, { ...rows[0]!, id: 99 })),
        ...createMachine(),
      ]);
      expect(renamed).toMatchObject({
        status: 1,
        err: expect.stringContaining("id or token may have changed"),
      });
    }
    const last = await mobilecoinHere([...save(), ...createMachine()]);
    expect(last.out).toMatch(/^Paid 8 of 8 rows \(8 already paid/);
    const received = await readReceived(
      rows.map(({ key }) => key),
      first,
    );
    expect(received).toEqual(rows.map(({ cents }) => [(BigInt(cents) * MOB) / 100n]));
  },
);
