/** Every client starts from nothing and pays, on a network shaped like the main network. See docs/internals/rehearsal.md. */
import { mkdtempSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { AccountKey, encodePrintable, generateMnemonic } from "@mobilecoin-ts/account";
import { memoryStore, openWallet, planScan } from "@mobilecoin-ts/sdk";
import { simulatedLedgerDevice } from "@mobilecoin-ts/sdk/ledger-device/testing";
import { UNITS_PER_MOB } from "@mobilecoin-ts/transaction";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { z } from "zod";
import { messages as credentialMessages } from "../../../apps/wallet/src/credentials/messages.ts";
import { messages as ledgerText } from "../../../apps/wallet/src/ledger-device/messages.ts";
import { messages as syncMessages } from "../../../apps/wallet/src/sync/messages.ts";
import { findChromium } from "../../../scripts/find-program.ts";
import { byRole } from "../../testkit/apps/screen.ts";
import { WalletPage } from "../../testkit/apps/wallet-page.ts";
import { chromiumDriver, launchChromium } from "../../testkit/browser/chromium.ts";
import { startMobilecoin } from "../../testkit/cli/mobilecoin.ts";
import { UsbPort } from "../apps/usb-port.ts";
import { startWalletServiceProcess } from "../failures/wallet-service-process.ts";
import { type Budget, expectWithinBudget } from "./budget.ts";
import { readReceivedValues } from "./chain.ts";
import { hasHaproxy } from "./haproxy.ts";
import { type Rehearsal, startRehearsal } from "./network.ts";

const BLOCKS = z.coerce
  .number()
  .int()
  .min(2_000)
  .default(100_000)
  .parse(process.env.MOBILECOIN_TEST_REHEARSAL_BLOCKS);
const timeout = 300_000 + 20 * BLOCKS;

/** The cost of a payment through Fog must not depend on the length of the chain. */
const FOG_PAYMENT: Budget = { requests: 25, kilobytes: 200, pollsPerSecond: 4 };
/** The CLI queries Fog view for 100 unused subaddresses, so that it finds the same outputs as a scan. */
const CLI_PAYMENT: Budget = { ...FOG_PAYMENT, pollKilobytes: 320 };
const NEW_ACCOUNT_SCAN: Budget = { requests: 40, kilobytes: 300, pollsPerSecond: 4 };
/** A search for the start of a month, and a scan of at most a sixtieth of the chain plus a margin. */
const MONTH_SCAN: Budget = {
  requests: 140 + Math.floor(BLOCKS / 10_000),
  kilobytes: 400 + BLOCKS / 50,
  pollsPerSecond: 4,
};
const LEDGER_SYNC: Budget = { requests: 60 + BLOCKS / 250, kilobytes: 200 + 2 * BLOCKS, pollsPerSecond: 20 };

const FUNDS = 100n * UNITS_PER_MOB;
const AMOUNT = 30n * UNITS_PER_MOB;
const FEE = 400_000_000n;

const chromiumPath = findChromium();
const button = (name: string) => byRole("button", name);

describe(`a rehearsal with ${BLOCKS} blocks`, { timeout }, () => {
  const parts = new AsyncDisposableStack();
  let rehearsal: Rehearsal;
  let phrase: string;
  /** The account of `phrase` at the network's own Fog operator. */
  let payer: AccountKey;
  /** A user of the second Fog operator. */
  let payee: AccountKey;
  let payeeCode: string;

  beforeAll(async () => {
    if (hasHaproxy) rehearsal = parts.use(await startRehearsal(BLOCKS));
  }, timeout);
  afterAll(() => parts.disposeAsync());
  beforeEach(({ skip }) => {
    skip(!hasHaproxy, "HAProxy is not installed");
    phrase = generateMnemonic();
    payer = AccountKey.fromMnemonic(phrase, 0, rehearsal.network.fog);
    payee = AccountKey.fromMnemonic(generateMnemonic(), 0, rehearsal.signalNetwork.fog);
    payeeCode = encodePrintable({ kind: "publicAddress", address: payee.defaultSubaddress });
  });

  /** Runs a client, and checks its traffic, the ledger, and that the payee's Fog operator delivers the payment. */
  async function expectPayment(budget: Budget, pay: () => Promise<void>): Promise<void> {
    await expectWithinBudget(rehearsal.haproxy, budget, pay);
    const received = (account: AccountKey) =>
      readReceivedValues(rehearsal.devnet.store, account, BigInt(BLOCKS));
    expect(received(payee)).toEqual([AMOUNT]);
    // A payment with an idempotency key has an additional output without value.
    expect(received(payer).filter((value) => value > 0n)).toEqual([FUNDS, FUNDS - AMOUNT - FEE]);
    await using wallet = await openWallet({
      network: rehearsal.signalNetwork,
      account: payee,
      store: memoryStore(),
    });
    await expect.poll(async () => (await wallet.sync()).balance().total).toBe(AMOUNT);
  }

  /** Opens the payer's wallet, and waits until Fog has delivered the newest block. */
  async function openSyncedWallet() {
    const { network, devnet } = rehearsal;
    const wallet = await openWallet({ network, account: phrase, store: memoryStore() });
    await expect
      .poll(async () => (await wallet.sync()).blockCount, { interval: 1000 })
      .toBe(devnet.store.blockCount());
    return wallet;
  }

  /** Starts a gateway with default settings, and opens its wallet in a new browser. */
  async function openWebWallet(resources: AsyncDisposableStack) {
    await import("../../../scripts/apps/make-pages.ts");
    const words = ["gateway", "--network", rehearsal.networkFile, "--listen-port", "0"];
    const gateway = resources.use(startMobilecoin(words, rehearsal.env));
    const browser = resources.use(await launchChromium(chromiumPath ?? ""));
    const [, url = ""] = await gateway.says(/ at (http\S+\/wallet\/)/);
    const context = await browser.newContext({ locale: "en-GB" });
    const usb = await UsbPort.attach(context);
    const page = await context.newPage();
    return { usb, page, wallet: await WalletPage.open(chromiumDriver(page), url) };
  }

  test("doctor verifies the whole network, and spends nothing", async () => {
    const { directory, network, networkFile, devnet, haproxy, env } = rehearsal;
    // Fog view is not current until ingest has scanned its first block.
    await rehearsal.fund(payer.defaultSubaddress, FUNDS);
    await (await openSyncedWallet()).close();
    const earlier = haproxy.readLog().length;
    const file = join(directory, "doctor.json");
    await using doctor = startMobilecoin(
      ["doctor", "--network", networkFile, "--timeout", "60", "--save-report", file],
      env,
    );
    const { status, out, err } = await doctor.ended;
    process.stdout.write(err + out);
    expect(status).toBe(0);

    const { index } = devnet.store.latestBlock();
    const transports = ["HTTP", "gRPC"].map((protocol) => ({ protocol, ok: true }));
    const enclaves = [
      "consensus",
      "consensus",
      "consensus",
      "fogView",
      "fogLedger",
      "fogIngest",
      "fogIngest",
    ];
    expect(JSON.parse(readFileSync(file, "utf8"))).toMatchObject({
      ok: true,
      servers: enclaves.map(() => ({ transports })),
      enclaves: enclaves.map((enclave) => ({ enclave, trust: { result: "accepted" } })),
      quorum: { blockIndex: `${index}`, agreeing: { length: 3 } },
      archives: network.archives?.map((about) => ({ about, verifiedBlock: `${index}` })),
      account: { blockCount: `${index + 1n}` },
    });
    const log = haproxy.readLog().slice(earlier);
    expect(log.filter(({ path, status }) => path.includes("Propose") || status === 429)).toEqual([]);
    expect(log.length).toBeLessThanOrEqual(80);
  });

  test("the SDK pays", async () => {
    await rehearsal.fund(payer.defaultSubaddress, FUNDS);
    await expectPayment(FOG_PAYMENT, async () => {
      await using wallet = await openSyncedWallet();
      await (await wallet.pay({ to: payeeCode, amount: AMOUNT })).confirmed();
    });
  });

  test("the SDK recovers funds without a Fog hint from a given month, and pays", async () => {
    const { network, devnet } = rehearsal;
    const { signedAt } = devnet.store.blockData(BigInt(BLOCKS - 1)).signature!;
    const since = new Date(Number(signedAt) * 1000).toISOString().slice(0, "2025-01".length);
    await rehearsal.fund(AccountKey.fromMnemonic(phrase).defaultSubaddress, FUNDS);
    await expectPayment(MONTH_SCAN, async () => {
      const { firstBlock } = await planScan({ network, since });
      await using wallet = await openSyncedWallet();
      await wallet.recover({ firstBlock });
      await (await wallet.pay({ to: payeeCode, amount: AMOUNT })).confirmed();
    });
  });

  test("the CLI pays", async () => {
    const { directory, networkFile, env } = rehearsal;
    const run = async (words: readonly string[], input = "") => {
      await using command = startMobilecoin(
        [...words, "--network", networkFile, "--data-dir", join(directory, "cli")],
        env,
      );
      command.end(input);
      const { status, err } = await command.ended;
      expect(status, err).toBe(0);
    };
    await rehearsal.fund(payer.defaultSubaddress, FUNDS);
    // The command does not wait for Fog to deliver the funds.
    await (await openSyncedWallet()).close();
    await expectPayment(CLI_PAYMENT, async () => {
      await run(["account", "import", "alice"], phrase);
      await run(["send", "--from", "alice", "--to", payeeCode, "--amount", "30", "--yes"]);
    });
  });

  test("the web wallet pays through a default gateway", async ({ skip }) => {
    skip(chromiumPath === undefined, "no Chromium found (set CHROMIUM_PATH)");
    await rehearsal.fund(payer.defaultSubaddress, FUNDS);
    await expectPayment(FOG_PAYMENT, async () => {
      await using resources = new AsyncDisposableStack();
      const { wallet } = await openWebWallet(resources);
      await wallet.restore(phrase);
      await wallet.home("the funds", ({ balances }) => balances.MOB === "100");
      await wallet.send(payeeCode, "30");
    });
  });

  test("a new Ledger account in the web wallet does not scan the chain", async ({ skip }) => {
    skip(chromiumPath === undefined, "no Chromium found (set CHROMIUM_PATH)");
    await expectWithinBudget(rehearsal.haproxy, NEW_ACCOUNT_SCAN, async () => {
      await using resources = new AsyncDisposableStack();
      const { wallet, page, usb } = await openWebWallet(resources);
      usb.device = simulatedLedgerDevice({ mnemonic: phrase }).connect;
      await wallet.screen.click(button(ledgerText.connect));
      await wallet.screen.click(button(ledgerText.connectAction));
      await page.getByLabel(syncMessages.scanStart.label).selectOption("new", { timeout: 0 });
      await wallet.screen.click(button(credentialMessages.continue));
      await wallet.create();
      await wallet.waitForBlock(rehearsal.devnet.store.latestBlock().index);
    });
  });

  test("a ledger syncs from ten archives at the speed of Tor", async () => {
    const { directory, networkFile, torArchives, env } = rehearsal;
    const ledger = mkdtempSync(join(directory, "tor-"));
    const words = ["ledger-sync", "--ledger-db", ledger, "--network", networkFile, "--log", "debug"];
    await using sync = startMobilecoin([...words, "--tx-source-url", ...torArchives], env);
    const [line] = await sync.says(/"block":"1999"|ledger sync failed/);
    expect(line).toContain("1999");
  });

  test("the wallet service syncs from ten archives, one of them slow, and pays", async () => {
    const { directory, network, env } = rehearsal;
    await rehearsal.fund(AccountKey.fromMnemonic(phrase).defaultSubaddress, FUNDS);
    await expectPayment(LEDGER_SYNC, async () => {
      await using service = await startWalletServiceProcess(
        mkdtempSync(join(directory, "service-")),
        network,
        env,
      );
      const call = async (method: string, params: object): Promise<unknown> => {
        const response = await fetch(`${service.url}/wallet/v2`, {
          method: "POST",
          headers: { "content-type": "application/json" },
          body: JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }),
        });
        return response.json();
      };
      const Imported = z.object({ result: z.object({ account: z.object({ id: z.string() }) }) });
      const { id } = Imported.parse(await call("import_account", { mnemonic: phrase })).result.account;
      await expect
        .poll(() => call("get_account_status", { account_id: id }), { interval: 500, timeout: 0.8 * timeout })
        .toMatchObject({ result: { balance_per_token: { 0: { unspent: String(FUNDS) } } } });
      const withdrawal = {
        account_id: id,
        recipient_public_address: payeeCode,
        amount: { value: String(AMOUNT), token_id: "0" },
        idempotency_key: "withdrawal",
      };
      await expect
        .poll(() => call("build_and_submit_transaction", withdrawal), { interval: 500 })
        .toMatchObject({ result: { transaction_log: { status: "succeeded" } } });
    });
  });

  test("a wallet with 1,100 outputs syncs through a Fog ledger with a quadratic cost", async () => {
    const { keyImageRequests } = rehearsal;
    await rehearsal.fund(payer.defaultSubaddress, UNITS_PER_MOB, 1_100);
    await using wallet = await openSyncedWallet();
    expect(wallet.snapshot.balance().total).toBe(1_100n * UNITS_PER_MOB);

    const earlier = keyImageRequests.length;
    await rehearsal.fund(payer.defaultSubaddress, UNITS_PER_MOB);
    await expect
      .poll(async () => (await wallet.sync()).balance().total, { interval: 1000 })
      .toBe(1_101n * UNITS_PER_MOB);
    const queried = keyImageRequests.slice(earlier).reduce((sum, count) => sum + count, 0);
    expect(queried, "key images for the new block").toBeGreaterThanOrEqual(1_101);
    expect(Math.max(...keyImageRequests), "key images per request").toBe(256);
  });
});
