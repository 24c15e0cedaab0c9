import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { readScpLog } from "@mobilecoin-ts/consensus/node";
import { verifyLedger } from "@mobilecoin-ts/ledger-store";
import { createIdempotencyKey, type OpenWallet, openWallet } from "@mobilecoin-ts/sdk";
import {
  blockVersion,
  DEFAULT_MINIMUM_FEE,
  matchViewKey,
  TOTAL_MOB,
  UNITS_PER_MOB,
} from "@mobilecoin-ts/transaction";
import { afterEach, assert, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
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
const mobOf = (wallet: OpenWallet) => wallet.snapshot.balance().total;

/** Opens a wallet, which is closed when the test ends. */
async function walletOf(account: AccountKey, network: Devnet["ledger"] = devnet.ledger): Promise<OpenWallet> {
  const wallet = await openWallet({ account, network });
  onTestFinished(() => wallet.close());
  return wallet;
}

describe("a devnet with one node", () => {
  beforeEach(async () => {
    vi.stubEnv("MC_SCP_DEBUG_DUMP", join(dataDir, "scp"));
    devnet = await Devnet.start(dataDir, { topology: "single", anyPorts: true });
  });

  test("funds its accounts, and both wallets of a payment report matching histories", async () => {
    const payer = await walletOf(devnetAccount(1));
    const bob = AccountKey.random();
    const payee = await walletOf(bob);
    await payer.sync();
    expect(mobOf(payer)).toBe(SHARE);
    expect(payer.snapshot.outputs).toHaveLength(OUTPUTS_PER_ACCOUNT);
    // The Android SDK needs 16 disjoint rings to defragment an account.
    expect(devnet.store.txOutCount()).toBe(176n);

    const payment = await payer.pay({ to: payee.address, amount: 5n * MOB });
    expect(await payment.confirmed()).toBe(1n);
    await payee.sync();
    expect(mobOf(payee)).toBe(5n * MOB);
    expect(mobOf(payer)).toBe(SHARE - 5n * MOB - DEFAULT_MINIMUM_FEE);

    const contacts = new Map([
      ["alice", payer.address],
      ["bob", payee.address],
    ]);
    expect((await payee.history({ contacts })).entries).toMatchObject([
      {
        kind: "received",
        amount: { value: 5n * MOB },
        blockIndex: 1n,
        counterparties: [{ contact: "alice" }],
      },
    ]);
    expect((await payer.history({ contacts })).entries[0]).toMatchObject({
      kind: "sent",
      amount: { value: 5n * MOB },
      fee: { value: DEFAULT_MINIMUM_FEE },
      payeeCount: 1,
      counterparties: [{ contact: "bob" }],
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
    await (await (await walletOf(devnetAccount(1))).pay({ to, amount: 1n })).confirmed();
    const found = devnet.store
      .blockContents(1n)
      .outputs.map((output) => matchViewKey(output, DEVNET_FEE_VIEW_KEY))
      .filter(({ matches }) => matches);
    expect(found).toMatchObject([{ amount: { value: DEFAULT_MINIMUM_FEE } }]);
  });

  test("batches payments from many wallets into blocks", async () => {
    const to = AccountKey.random();
    const payers = await Promise.all(
      Array.from({ length: DEVNET_ACCOUNT_COUNT }, (_, i) => walletOf(devnetAccount(i))),
    );
    const payments = await Promise.all(
      payers.map((payer) => payer.pay({ to: to.defaultSubaddress, amount: MOB })),
    );
    await Promise.all(payments.map((payment) => payment.confirmed()));
    const payee = await walletOf(to);
    await payee.sync();
    expect(mobOf(payee)).toBe(BigInt(DEVNET_ACCOUNT_COUNT) * MOB);
  });

  test("lets a wallet pay again before its first payment is confirmed, with other outputs", async () => {
    const payer = await walletOf(devnetAccount(2));
    const to = AccountKey.random().defaultSubaddress;
    const first = await payer.pay({ to, amount: MOB }, { idempotencyKey: createIdempotencyKey() });
    const second = await payer.pay({ to, amount: MOB }, { idempotencyKey: createIdempotencyKey() });
    expect(await second.confirmed()).toBeGreaterThanOrEqual(await first.confirmed());
  });

  test("rejects a double spend of a confirmed payment, and accepts only one of two conflicting pending payments", async () => {
    const one = await walletOf(devnetAccount(1));
    const other = await walletOf(devnetAccount(1));
    const to = AccountKey.random().defaultSubaddress;
    const first = await one.prepare({ to, amount: MOB });
    const second = await other.prepare({ to, amount: 2n * MOB });
    const transactions = [await one.transaction(first.id), await other.transaction(second.id)];
    const submitted = await Promise.allSettled([one.submit(first), other.submit(second)]);
    await expect.poll(() => devnet.store.blockCount()).toBe(2n);
    expect(submitted.some(({ status }) => status === "fulfilled")).toBe(true);
    expect(devnet.store.keyImagesOfBlock(1n)).toHaveLength(1);
    for (const built of transactions) {
      assert(built !== undefined && "tx" in built);
      expect(await devnet.ledger.propose(built.tx)).toMatchObject({ result: "ContainsSpentKeyImage" });
    }
  });

  test("reports why a wallet cannot make a payment", async () => {
    const payer = await walletOf(devnetAccount(1));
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
      await using wallet = await openWallet({ account: devnetAccount(3), network: remote.ledger });
      const payment = await wallet.pay({ to: devnetAccount(2).defaultSubaddress, amount: MOB });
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
    const payer = await walletOf(devnetAccount(1));
    const sent = await payer.pay({ to: devnetAccount(2).defaultSubaddress, amount: MOB });
    await sent.confirmed();
    await devnet.close();
    writeFileSync(join(dataDir, "node.json"), JSON.stringify({ pid: 2 ** 30, port: 1, token: "" }));
    const sealed = join(dataDir, "nodes/node0/sealed-block-signing-key");
    const bytes = readFileSync(sealed);
    writeFileSync(join(dataDir, "seal/seal-root"), new Uint8Array(32).fill(9));
    devnet = await Devnet.start(dataDir, { topology: "single" });
    expect(devnet.store.blockCount()).toBe(2n);
    const payment = await (await walletOf(devnetAccount(2))).pay({ to: payer.address, amount: MOB });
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
    await (await (await walletOf(devnetAccount(1), others)).pay(payment)).confirmed();
    expect(
      await (
        await (
          await walletOf(devnetAccount(1), network.ledger)
        ).pay(payment, { idempotencyKey: createIdempotencyKey() })
      ).confirmed(),
    ).toBe(2n);
    expect(network.ledger.stores[0]?.blockCount()).toBe(1n);
  });

  test("is upgraded to a higher block version, never to a lower one", async () => {
    const pay = async () => {
      const payers = await Promise.all([1, 2].map((index) => walletOf(devnetAccount(index))));
      const payments = await Promise.all(
        payers.map((payer) =>
          payer.pay({ to: payer.address, amount: MOB }, { idempotencyKey: createIdempotencyKey() }),
        ),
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
