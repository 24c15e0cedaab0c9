import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { SEARCH_CODES, viewAnswerCodec } from "@mobilecoin-ts/fog";
import { systemClock } from "@mobilecoin-ts/runtime";
import { blockVersion, createTxOut, fakeFogHint } from "@mobilecoin-ts/transaction";
import { expect, onTestFinished, test, vi } from "vitest";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { invoiceSource } from "../../../packages/wallet/service/src/api/rest/invoices/invoice-source.ts";
import { DepositFeed } from "../../../packages/wallet/service/src/engine/deposits/deposit-feed.ts";
import { Invoices } from "../../../packages/wallet/service/src/engine/invoices/invoices.ts";
import { openEngineOn } from "../../../packages/wallet/service/src/engine/open-engine.ts";
import { memoryDatabase } from "../../../packages/wallet/service/src/testing/test-database.ts";

const PATIENTLY = { timeout: 30_000, interval: 10 };
const EXPIRY = 1_000;
const DAY = 86_400;

/** Opens a service over Fog with one open invoice for 100. Its clock runs on from the time that the test sets. */
async function setUp() {
  let offset = 0;
  const clock = { ...systemClock, now: () => offset + systemClock.now() };
  const setTime = (seconds: number) => {
    offset = seconds * 1000 - systemClock.now();
  };
  setTime(0);
  const network = await MemoryFogNetwork.create();
  network.readTime = () => BigInt(Math.floor(clock.now() / 1000));
  const hintFor = network.hintFor.bind(network);
  network.hintFor = (address) => (address.fogReportUrl === "" ? fakeFogHint() : hintFor(address));
  network.fund(AccountKey.random().defaultSubaddress, [1n]);
  const options = { passphrase: "correct horse", scryptCostLog2: 4, pollInterval: 10 };
  const engine = await openEngineOn(memoryDatabase(), { ...options, network: network.fog });
  onTestFinished(() => engine.close());
  const accountKey = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
  const account = await engine.importAccount({ accountKey });
  const invoices = new Invoices(engine, clock);
  const { id, address } = await invoices.create({
    accountId: account.id,
    idempotencyKey: "a",
    amount: { value: 100n, tokenId: 0n },
    expiresAt: EXPIRY,
    reference: "",
  });
  const readState = async () => (await invoices.get(id)).state;
  await expect.poll(readState, PATIENTLY).toBe("open");
  return { setTime, network, engine, account, invoices, id, address, readState };
}

test("a stored invoice's address converts to its code", async () => {
  const { invoices, id, address } = await setUp();
  expect(String((await invoices.get(id)).address)).toBe(encodePrintable({ kind: "publicAddress", address }));
});

test("an expiry that is not a time in Unix seconds is rejected", async () => {
  const { invoices, account } = await setUp();
  const terms = {
    accountId: account.id,
    idempotencyKey: "b",
    amount: { value: 1n, tokenId: 0n },
    reference: "",
  };
  for (const expiresAt of [Date.now(), 2 ** 32, EXPIRY + 0.5, -1])
    await expect(invoices.create({ ...terms, expiresAt })).rejects.toMatchObject({ code: "InvalidArgument" });
  expect(await invoices.create({ ...terms, expiresAt: 2 ** 32 - 1 })).toMatchObject({
    expiresAt: 2 ** 32 - 1,
  });
});

test("an unpaid invoice expires once the network has responded after the expiry", async () => {
  const { setTime, engine, readState } = await setUp();
  setTime(EXPIRY);
  await engine.networkState();
  await expect.poll(readState, PATIENTLY).toBe("expired");
});

test.for(["is behind", "has missed a block"])(
  "a paid invoice does not expire while Fog %s",
  async (fault) => {
    const { setTime, network, engine, address, readState } = await setUp();
    const blocks = vi.spyOn(network.ledgerService.client, "blocks").mockResolvedValue([]);
    if (fault === "is behind") network.isHeldBack = true;
    else network.view.lose();
    network.fund(address, [100n]);
    if (fault !== "is behind") network.view.replace();
    setTime(EXPIRY);
    await engine.networkState();
    const queries = network.view.queries.length;
    await expect.poll(() => network.view.queries.length, PATIENTLY).toBeGreaterThan(queries + 2);
    expect(await readState()).toBe("unknown");
    blocks.mockRestore();
    network.feed("view");
    network.feed("ledger");
    await expect.poll(readState, PATIENTLY).toBe("paid");
  },
);

test("an invoice is unknown and stays watched until a record that Fog has lost is in the feed", async () => {
  const { setTime, network, engine, account, invoices, id, address, readState } = await setUp();
  const { query } = network.view;
  let lost: Uint8Array | undefined;
  vi.spyOn(network.view, "query").mockImplementation(async (request) => {
    const response = viewAnswerCodec.decode(await query(request));
    lost ??= response.results.find(({ code }) => code === SEARCH_CODES.found)?.searchKey;
    const results = response.results.map((one) =>
      String(one.searchKey) === String(lost) ? { ...one, payloadLength: 100 } : one,
    );
    return viewAnswerCodec.encode({ ...response, results });
  });
  network.fund(address, [100n]);
  await expect.poll(() => account.coverage.hasMissingRecords, PATIENTLY).toBe(true);
  await expect.poll(() => engine.syncStatus.isSynced, PATIENTLY).toBe(true);
  setTime(EXPIRY + 2 * DAY);
  expect(await readState()).toBe("unknown");
  const [event] = await invoiceSource(invoices).read(undefined, 10);
  expect(event?.json).toContain('"state":"unknown"');
  await engine.invoices.updateWatches(invoices.now);
  expect((await invoices.get(id)).isUnwatched).toBe(false);

  // The scan finds the payment before the feed lists it.
  const collect = vi.spyOn(DepositFeed.prototype, "collect").mockResolvedValue([]);
  onTestFinished(() => collect.mockRestore());
  await account.recover();
  await expect.poll(() => account.recovery, PATIENTLY).toBeUndefined();
  expect(await readState()).toBe("unknown");
  collect.mockRestore();
  await expect.poll(readState, PATIENTLY).toBe("paid");
});

test("a recovery repairs a false spend and an invented record, and publishes no deposit twice", async () => {
  const { network, engine, account, address, readState } = await setUp();
  const readBalance = () => account.balances().get(0n);
  network.fund(address, [100n]);
  await expect.poll(readState, PATIENTLY).toBe("paid");

  const { client } = network.ledgerService;
  const check = client.checkKeyImages.bind(client);
  const spends = vi.spyOn(client, "checkKeyImages").mockImplementation(async (...call) => {
    const reply = await check(...call);
    return {
      ...reply,
      spendings: new Map([...reply.spendings].map(([key]) => [key, { blockIndex: 2n, time: 0n }])),
    };
  });
  network.fund(AccountKey.random().defaultSubaddress, [1n]);
  await expect.poll(readBalance, PATIENTLY).toMatchObject({ unspent: 0n, spent: 100n });
  spends.mockRestore();

  const recipient = account.mainAddress;
  const amount = { value: 5n, tokenId: 0n };
  const { txOut } = createTxOut({
    blockVersion: blockVersion(4),
    amount,
    recipient,
    eFogHint: network.hintFor(recipient),
  });
  const append = network.view.append.bind(network.view);
  vi.spyOn(network.view, "append").mockImplementationOnce((_, time) => append([txOut], time));
  network.fund(AccountKey.random().defaultSubaddress, [1n]);
  const countDeposits = async () => (await engine.reads.deposits(undefined, 10)).length;
  await expect.poll(countDeposits, PATIENTLY).toBe(2);

  await account.recover();
  await expect.poll(() => account.recovery, PATIENTLY).toBeUndefined();
  await expect.poll(readBalance, PATIENTLY).toMatchObject({ unspent: 100n, spent: 0n });
  network.fund(recipient, [7n]);
  await expect.poll(readBalance, PATIENTLY).toMatchObject({ unspent: 107n });
  await expect.poll(() => engine.syncStatus.isSynced, PATIENTLY).toBe(true);
  await expect.poll(countDeposits, PATIENTLY).toBe(3);
  expect(await readState()).toBe("paid");
});
