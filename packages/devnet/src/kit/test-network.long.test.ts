import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { AccountKey } from "@mobilecoin-ts/account";
import { systemRandom } from "@mobilecoin-ts/curve";
import {
  connectNetwork,
  type NetworkConnection,
  type OpenWallet,
  type OpenWalletOptions,
  openWallet,
} from "@mobilecoin-ts/sdk";
import { connectLedger } from "@mobilecoin-ts/sdk/files";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { newestLedgerFolder } from "../client/connect-devnet.ts";
import { dataFolderIn } from "./start-network.ts";
import { TestNetwork } from "./test-network.ts";
import { folderForWorkerOf } from "./use-devnet.ts";

const MOB = 10n ** 12n;

const runner = spawn(process.execPath, [fileURLToPath(new URL("./testing/test-run.ts", import.meta.url))], {
  stdio: ["pipe", "pipe", "inherit"],
});
const directory = folderForWorkerOf(runner.pid!);
const networks: string[] = [];
let devnet: TestNetwork;
let connection: NetworkConnection;

beforeAll(async () => {
  for await (const line of createInterface(runner.stdout)) {
    if (networks.push(line) === 2) break;
  }
  devnet = await TestNetwork.connect(dataFolderIn(directory), async () => {});
  connection = connectNetwork(devnet.network);
});

afterAll(async () => {
  await connection[Symbol.asyncDispose]();
  runner.kill("SIGKILL");
  // The network stops when the test run ends, however it ends.
  await vi.waitFor(() => expect(existsSync(directory)).toBe(false), { timeout: 60_000 });
});

/** Returns a funded wallet for a new account. */
async function fundedWallet(options: Partial<OpenWalletOptions> = {}): Promise<OpenWallet> {
  const account = AccountKey.random(systemRandom, devnet.network.fog);
  const wallet = await openWallet({ account, network: connection, ...options });
  await devnet.fund(wallet.address, 10n * MOB);
  return wallet;
}

const payment = () => ({ to: devnet.accounts[1]!.defaultSubaddress, amount: MOB });

test("the files of a test worker share a network", () => {
  expect(networks[0]).toMatch(/^insecure-mc:/);
  expect(networks[1]).toBe(networks[0]);
});

test("a wallet has the funds, in any token, when fund resolves, and sees the next block", async () => {
  await using wallet = await fundedWallet();
  await devnet.fund(wallet.address, 5n, 1n);
  await wallet.sync();
  expect([...wallet.snapshot.balances].map(([tokenId, { total }]) => [tokenId, total])).toEqual([
    [0n, 10n * MOB],
    [1n, 5n],
  ]);
  const next = await devnet.nextBlock();
  await wallet.sync();
  expect(wallet.blockCount).toBe(next + 1n);
});

test("a wallet without Fog reads a ledger directory and pays through the network's nodes", async () => {
  await using ledger = connectLedger(await newestLedgerFolder(dataFolderIn(directory)), devnet.network);
  await using wallet = await openWallet({ account: AccountKey.random(), network: ledger });
  await devnet.fund(wallet.address, 10n * MOB);
  await vi.waitFor(
    async () => {
      await wallet.sync();
      expect(wallet.snapshot.balance().total).toBe(10n * MOB);
    },
    { timeout: 60_000 },
  );
  const sent = await wallet.pay(payment());
  await sent.confirmed();
  expect(wallet.snapshot.balance().total).toBe(9n * MOB - sent.fee!);
});

test("a payment is rejected with the requested code", async () => {
  await using wallet = await fundedWallet();
  await devnet.fail({ refusal: "MemosNotAllowed" });
  await expect(wallet.pay(payment())).rejects.toMatchObject({
    code: "Rejected",
    data: { result: "MemosNotAllowed" },
  });
  await devnet.heal();
  await (await wallet.pay(payment(), { idempotencyKey: "another order" })).confirmed();
});

test("a payment succeeds even if its response is lost", async () => {
  await using wallet = await fundedWallet();
  await devnet.fail("answers-lost");
  const sent = await wallet.pay(payment());
  await devnet.heal();
  expect(await sent.confirmed()).toBeGreaterThan(0n);
});

test("a lost payment expires as new blocks are added", async () => {
  await using wallet = await fundedWallet({ tombstoneDistance: 2n });
  await devnet.fail("payments-lost");
  const sent = await wallet.pay(payment());
  for (let blocks = 0; blocks < 3; blocks++) await devnet.nextBlock();
  await expect(sent.confirmed()).rejects.toMatchObject({ code: "TombstonePassed" });
  await devnet.heal();
});

test("no blocks form while consensus is stalled, and pending payments confirm after healing", async () => {
  await using wallet = await fundedWallet();
  await devnet.fail("consensus-stalled");
  const sent = await wallet.pay(payment());
  const { blockCount } = await connection.networkState();
  expect(blockCount).toBeLessThanOrEqual(sent.tombstoneBlock!);
  await devnet.heal();
  expect(await sent.confirmed()).toBe(blockCount);
});

test("nodes can stop, restart and change their fee", async () => {
  await using wallet = await fundedWallet();
  await devnet.fail("nodes-stopped");
  await expect(wallet.pay(payment())).rejects.toMatchObject({ code: "NodeUnavailable" });
  await devnet.heal();
  await devnet.changeRules({ minimumFee: 512_000_000n });
  expect((await wallet.pay(payment())).fee).toBe(512_000_000n);
});
