import { type ChildProcess, spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { createIdempotencyKey, openWallet } from "@mobilecoin-ts/sdk";
import { blockVersion, DEFAULT_MINIMUM_FEE, UNITS_PER_MOB } from "@mobilecoin-ts/transaction";
import { afterEach, beforeEach, expect, test } from "vitest";
import { Devnet } from "../devnet.ts";
import { devnetAccount } from "../ledger/devnet-accounts.ts";
import { OUTPUTS_PER_ACCOUNT } from "../ledger/devnet-ledger.ts";
import { connectDevnet } from "./connect-devnet.ts";

const PAYER = fileURLToPath(new URL("../testing/pay-on-line.ts", import.meta.url));

let dataDir: string;
const payers: ChildProcess[] = [];

beforeEach(() => {
  dataDir = mkdtempSync(join(tmpdir(), "devnet-"));
});

afterEach(() => {
  for (const payer of payers.splice(0)) payer.kill("SIGKILL");
  rmSync(dataDir, { recursive: true, force: true });
});

/** Starts a process with a wallet for the shared account and exposes its responses. */
function startPayer() {
  const payer = spawn(process.execPath, [PAYER, dataDir], { stdio: ["pipe", "pipe", "inherit"] });
  payers.push(payer);
  const lines = createInterface(payer.stdout)[Symbol.asyncIterator]();
  const readResult = async () => ((await lines.next()).value ?? "").split(" ").map(BigInt);
  const ended = new Promise((resolve) => payer.once("close", resolve));
  return { payer, answer: readResult, ended };
}

test("concurrent processes can all pay from one account, whichever one hosts the network", async () => {
  await (await Devnet.start(dataDir, { topology: "single", anyPorts: true })).close();
  const all = [startPayer(), startPayer(), startPayer()];
  const blocks = await Promise.all(
    all.map(async ({ payer, answer }) => {
      payer.stdin.end("\n");
      return (await answer())[0];
    }),
  );
  await Promise.all(all.map(({ ended }) => ended));
  expect(blocks.every((block) => block !== undefined && block > 0n)).toBe(true);
  await using connection = await connectDevnet(dataDir);
  await using payee = await openWallet({ account: devnetAccount(2), network: connection.ledger });
  await payee.sync();
  const received = payee.snapshot.outputs.slice(OUTPUTS_PER_ACCOUNT).map(({ amount }) => amount.value);
  expect(received).toEqual(all.map(() => UNITS_PER_MOB));
});

test("a wallet picks up a new fee and block version after a rejection", async () => {
  const before = await Devnet.start(dataDir, {
    topology: "single",
    blockVersion: blockVersion(3),
    anyPorts: true,
  });
  const { payer, answer } = startPayer();
  payer.stdin.write("\n");
  expect(await answer()).toEqual([1n, DEFAULT_MINIMUM_FEE]);
  await before.close();
  const tokens = join(dataDir, "tokens.json");
  writeFileSync(tokens, readFileSync(tokens, "utf8").replace(`${DEFAULT_MINIMUM_FEE}`, "512000000"));
  await using _ = await Devnet.start(dataDir, { blockVersion: blockVersion(4) });
  payer.stdin.write("\n");
  expect(await answer()).toEqual([2n, 512_000_000n]);
});

test("a payment that its node cannot relay is proposed to another node", async () => {
  await using network = await Devnet.start(dataDir, { topology: "dense3", anyPorts: true });
  await network.partition(["node0"]);
  await using wallet = await openWallet({ account: devnetAccount(1), network: network.ledger });
  const payment = await wallet.pay({ to: devnetAccount(2).defaultSubaddress, amount: UNITS_PER_MOB });
  expect(await payment.confirmed({ resubmitInterval: 500 })).toBe(1n);
  expect(network.ledger.stores.map((store) => store.blockCount())[0]).toBe(1n);
});

test("nodes reach consensus on payments over message streams", async () => {
  await using network = await Devnet.start(dataDir, { topology: "dense3", anyPorts: true });
  await using wallet = await openWallet({ account: devnetAccount(1), network: network.ledger });
  // Streams open on the first message, so the first slot may finish before one is open.
  const payAndCheck = async (): Promise<boolean[]> => {
    const payment = await wallet.pay(
      { to: devnetAccount(2).defaultSubaddress, amount: UNITS_PER_MOB },
      { idempotencyKey: createIdempotencyKey() },
    );
    await payment.confirmed();
    return Promise.all(
      network.plan.nodes.map(async ({ adminPort }) => {
        const metrics = await (await fetch(`http://127.0.0.1:${adminPort}/metrics`)).text();
        return /^consensus_scp\{op="scp_messages_streamed"\} [1-9]/m.test(metrics);
      }),
    );
  };
  await expect.poll(payAndCheck).toEqual([true, true, true]);
});
