import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { readScpLog } from "@mobilecoin-ts/consensus/node";
import { verifyLedger } from "@mobilecoin-ts/ledger-store";
import { Wallet } from "@mobilecoin-ts/sdk";
import {
  blockVersion,
  DEFAULT_MINIMUM_FEE,
  matchViewKey,
  TOTAL_MOB,
  UNITS_PER_MOB,
} from "@mobilecoin-ts/transaction";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { connectDevnet } from "./client/connect-devnet.ts";
import { NetworkAccess } from "./client/network-access.ts";
import { devnetStatus } from "./control/command-devnet.ts";
import { Devnet } from "./devnet.ts";
import { DEVNET_ACCOUNT_COUNT, DEVNET_FEE_VIEW_KEY, devnetAccount } from "./ledger/devnet-accounts.ts";
import { OUTPUTS_PER_ACCOUNT } from "./ledger/devnet-ledger.ts";

let dataDir: string;
let devnet: Devnet;

beforeEach(() => {
  dataDir = mkdtempSync(join(tmpdir(), "devnet-"));
});

afterEach(async () => {
  await devnet?.close();
  vi.unstubAllEnvs();
  rmSync(dataDir, { recursive: true, force: true });
});

const MOB = UNITS_PER_MOB;
const SHARE = (TOTAL_MOB * MOB) / BigInt(DEVNET_ACCOUNT_COUNT);
const walletOf = (account: AccountKey, ledger: Devnet["ledger"] = devnet.ledger) =>
  new Wallet({ account, ledger });
const mobOf = (wallet: Wallet) => wallet.balances().get(0n) ?? 0n;

describe("a devnet with one node", () => {
  beforeEach(async () => {
    vi.stubEnv("MC_SCP_DEBUG_DUMP", join(dataDir, "scp"));
    devnet = await Devnet.start(dataDir, { topology: "single", anyPorts: true });
  });

  test("funds its accounts, and both wallets of a payment report matching histories", async () => {
    const payer = walletOf(devnetAccount(1));
    const bob = AccountKey.random();
    const payee = walletOf(bob);
    await payer.sync();
    expect(mobOf(payer)).toBe(SHARE);
    expect(payer.outputs).toHaveLength(OUTPUTS_PER_ACCOUNT);
    // The Android SDK needs 16 disjoint rings to defragment an account.
    expect(devnet.store.txOutCount()).toBe(176n);

    const payment = await payer.send({ to: payee.address, amount: 5n * MOB });
    expect(await payment.confirmed()).toBe(1n);
    await payee.sync();
    expect(mobOf(payee)).toBe(5n * MOB);
    expect(mobOf(payer)).toBe(SHARE - 5n * MOB - DEFAULT_MINIMUM_FEE);

    const contacts = new Map([
      ["alice", payer.address],
      ["bob", payee.address],
    ]);
    expect(payee.activity(contacts)).toMatchObject([
      { kind: "received", amount: 5n * MOB, blockIndex: 1n, counterparty: { contact: "alice" } },
    ]);
    expect(payer.activity(contacts).at(-1)).toMatchObject({
      kind: "sent",
      amount: 5n * MOB,
      fee: DEFAULT_MINIMUM_FEE,
      recipients: 1,
      counterparty: { contact: "bob" },
    });
    expect(await verifyLedger(devnet.store)).toMatchObject({
      blocks: 2,
      signatures: 1,
      metadata: 1,
      rootElements: 1,
    });

    const logged = [...readScpLog(join(dataDir, "scp/node0"), 1n)].map(({ event }) => event);
    const proposed = logged.find(({ kind }) => kind === "proposed");
    expect(proposed).toMatchObject({ values: [expect.stringMatching(/^txHash:[0-9a-f]{64}$/)] });
    expect(logged.at(-1)).toEqual({ ...proposed, kind: "externalized" });
    expect(logged.filter(({ kind }) => kind === "issued").length).toBeGreaterThan(0);
  });

  test("pays fees to the same recipient as reference nodes", async () => {
    const to = AccountKey.random().defaultSubaddress;
    await (await walletOf(devnetAccount(1)).send({ to, amount: 1n })).confirmed();
    const found = devnet.store
      .blockContents(1n)
      .outputs.map((output) => matchViewKey(output, DEVNET_FEE_VIEW_KEY))
      .filter(({ matches }) => matches);
    expect(found).toMatchObject([{ amount: { value: DEFAULT_MINIMUM_FEE } }]);
  });

  test("batches payments from many wallets into blocks", async () => {
    const to = AccountKey.random();
    const payers = Array.from({ length: DEVNET_ACCOUNT_COUNT }, (_, i) => walletOf(devnetAccount(i)));
    const payments = await Promise.all(
      payers.map((payer) => payer.send({ to: to.defaultSubaddress, amount: MOB })),
    );
    await Promise.all(payments.map((payment) => payment.confirmed()));
    const payee = walletOf(to);
    await payee.sync();
    expect(mobOf(payee)).toBe(BigInt(DEVNET_ACCOUNT_COUNT) * MOB);
  });

  test("lets a wallet pay again before its first payment is confirmed, with other outputs", async () => {
    const payer = walletOf(devnetAccount(2));
    const to = AccountKey.random().defaultSubaddress;
    const first = await payer.send({ to, amount: MOB });
    const second = await payer.send({ to, amount: MOB });
    expect(await second.confirmed()).toBeGreaterThanOrEqual(await first.confirmed());
  });

  test("rejects a double spend of a confirmed payment, and accepts only one of two conflicting pending payments", async () => {
    const one = walletOf(devnetAccount(1));
    const other = walletOf(devnetAccount(1));
    const to = AccountKey.random().defaultSubaddress;
    const first = await one.prepare({ to, amount: MOB });
    const second = await other.prepare({ to, amount: 2n * MOB });
    const submitted = await Promise.allSettled([one.submit(first), other.submit(second)]);
    await expect.poll(() => devnet.store.blockCount()).toBe(2n);
    expect(submitted.some(({ status }) => status === "fulfilled")).toBe(true);
    expect(devnet.store.keyImagesOfBlock(1n)).toHaveLength(1);
    for (const { tx } of [first, second]) {
      expect(await devnet.ledger.propose(tx)).toMatchObject({ result: "ContainsSpentKeyImage" });
    }
  });

  test("reports why a wallet cannot make a payment", async () => {
    const payer = walletOf(devnetAccount(1));
    const to = devnetAccount(0).defaultSubaddress;
    await expect(payer.prepare({ to, amount: SHARE })).rejects.toMatchObject({ code: "InsufficientFunds" });
    await expect(payer.prepare({ to, amount: 1n, tokenId: 5n })).rejects.toMatchObject({
      code: "UnknownToken",
    });
  });

  test("is discoverable by other processes until it stops", async () => {
    await expect(Devnet.start(dataDir)).rejects.toMatchObject({ code: "LedgerInUse" });
    const file = join(dataDir, "node.json");
    expect(statSync(file).mode & 0o077).toBe(0);
    expect(statSync(join(dataDir, "network.json")).mode & 0o077).toBe(0);
    {
      await using remote = await connectDevnet(dataDir);
      const wallet = new Wallet({ account: devnetAccount(3), ledger: remote.ledger });
      const payment = await wallet.send({ to: devnetAccount(2).defaultSubaddress, amount: MOB });
      expect(await payment.confirmed()).toBe(1n);
    }
    const { port, token } = JSON.parse(readFileSync(file, "utf8"));
    const post = (authorization: string, body: BodyInit) =>
      fetch(`http://127.0.0.1:${port}/command`, { method: "POST", headers: { authorization }, body });
    expect((await post("Bearer 00", "x")).status).toBe(401);
    for (const body of ["x", "{}", '{"command":"partition","nodes":[1]}', "x".repeat(1 << 16)]) {
      expect((await post(`Bearer ${token}`, body)).status).toBe(400);
    }
    expect((await post(`Bearer ${token}`, '{"command":"stop-node","node":"node9"}')).status).toBe(409);
    expect(await devnetStatus(dataDir)).toMatchObject([{ name: "node0", running: true, blockCount: 2n }]);
    await devnet.close();
    expect(existsSync(file)).toBe(false);
    devnet = await Devnet.start(dataDir);
  });

  test("resumes after a restart, even after a crash that left its node file and with an enclave that cannot unseal its old key", async () => {
    const payer = walletOf(devnetAccount(1));
    const sent = await payer.send({ to: devnetAccount(2).defaultSubaddress, amount: MOB });
    await sent.confirmed();
    await devnet.close();
    writeFileSync(join(dataDir, "node.json"), JSON.stringify({ pid: 2 ** 30, port: 1, token: "" }));
    const sealed = join(dataDir, "nodes/node0/sealed-block-signing-key");
    const bytes = readFileSync(sealed);
    writeFileSync(join(dataDir, "seal/seal-root"), new Uint8Array(32).fill(9));
    devnet = await Devnet.start(dataDir, { topology: "single" });
    expect(devnet.store.blockCount()).toBe(2n);
    const payment = await walletOf(devnetAccount(2)).send({ to: payer.address, amount: MOB });
    expect(await payment.confirmed()).toBe(2n);
    expect((await verifyLedger(devnet.store)).signatures).toBe(2);
    expect(readFileSync(sealed)).not.toEqual(bytes);
  });

  test("replaces a dead node whose process id has been reused", async () => {
    await devnet.close();
    const file = join(dataDir, "node.json");
    writeFileSync(file, JSON.stringify({ pid: process.ppid, port: 1, token: "00" }));
    devnet = await Devnet.start(dataDir, { topology: "single" });
    // The port may have been reused too. Here it belongs to this node, which does not know the token.
    const { port } = JSON.parse(readFileSync(file, "utf8"));
    const other = mkdtempSync(join(tmpdir(), "devnet-"));
    writeFileSync(join(other, "node.json"), JSON.stringify({ pid: process.pid, port, token: "00" }));
    await (await Devnet.start(other, { topology: "single", anyPorts: true })).close();
    rmSync(other, { recursive: true });
  });
});

describe("devnet", () => {
  test("accepts a payment at another node if the first node is behind", async () => {
    await using network = await Devnet.start(join(dataDir, "three"), { topology: "dense3", anyPorts: true });
    await network.partition(["node0"]);
    await using others = await NetworkAccess.open(network.plan, 1);
    const payment = { to: devnetAccount(0).defaultSubaddress, amount: MOB };
    await (await walletOf(devnetAccount(1), others).send(payment)).confirmed();
    expect(await (await walletOf(devnetAccount(1), network.ledger).send(payment)).confirmed()).toBe(2n);
    expect(network.ledger.stores[0]?.blockCount()).toBe(1n);
  });

  test("is upgraded to a higher block version, never to a lower one", async () => {
    const pay = async () => {
      const payers = [devnetAccount(1), devnetAccount(2)].map((account) => walletOf(account));
      const payments = await Promise.all(
        payers.map((payer) => payer.send({ to: payer.address, amount: MOB })),
      );
      await Promise.all(payments.map((payment) => payment.confirmed()));
      return devnet.store.latestBlock().version;
    };
    const restart = async (version?: number) => {
      await devnet.close();
      const blockVersionOf = version === undefined ? {} : { blockVersion: blockVersion(version) };
      devnet = await Devnet.start(dataDir, { topology: "single", ...blockVersionOf });
    };
    devnet = await Devnet.start(dataDir, { topology: "single", blockVersion: blockVersion(1) });
    expect(await pay()).toBe(1);
    await restart(3);
    expect(await pay()).toBe(3);
    await expect(restart(2)).rejects.toMatchObject({ code: "BlockVersionLowered" });
    await restart();
    expect(await pay()).toBe(3);
    await devnet.close();
    // Even if misconfigured, a node does not start with a block version that would fail at the next block.
    const file = join(dataDir, "network.json");
    writeFileSync(file, readFileSync(file, "utf8").replace('"block_version": 3', '"block_version": 2'));
    await expect(Devnet.start(dataDir)).rejects.toThrow("configure block version 3");
  });

  test("is not created by connecting to it", async () => {
    await expect(connectDevnet(join(dataDir, "elsewhere"))).rejects.toMatchObject({ code: "NotADevnet" });
  });
});
