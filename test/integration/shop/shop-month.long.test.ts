/**
 * Runs a shop for a month as its guide says. The customers' and the owner's wallets scan the ledger themselves, so they
 * are an oracle that does not depend on the service or on Fog.
 */
import { encodePrintable } from "@mobilecoin-ts/account";
import type { Invoice, WithdrawalRequest } from "@mobilecoin-ts/client/service";
import { createIdempotencyKey, type OpenWallet, openWallet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { FEE, MOB } from "../../../packages/wallet/service/src/testing/test-engine.ts";
import { FogShop, PATIENTLY } from "./fog-shop.ts";

const DAYS = 30;
const ORDERS_PER_DAY = 100;
const PAID_PER_DAY = 3;
const RESTORE_DAY = 17;
/** The day on which the account becomes full. Its syncs are slow from then on. */
const FLOOD_DAY = 30;
const PRICE = (5n * MOB) / 2n;
const RESERVE = 5n * MOB;
const SAVINGS = 1_000n * MOB;
const HOUR = 3_600;

const readBalance = async (wallet: OpenWallet) => (await wallet.sync()).balance(0n).total;
const encodeAddress = ({ address }: OpenWallet) => encodePrintable({ kind: "publicAddress", address });
const sum = (values: readonly bigint[]) => values.reduce((total, value) => total + value, 0n);

test("a shop's books agree with its customers' wallets after a month", { timeout: 900_000 }, async () => {
  await using shop = await FogShop.open({
    invoiceMoves: { dailyFees: new Map([[0n, 200n * FEE]]), delayMs: 0 },
  });
  const { network, accountId: account_id } = shop;
  await using wallets = new AsyncDisposableStack();
  const open = async () => wallets.use(await openWallet({ account: shop.createKey(), network }));
  const owner = await open();
  const customers = await Promise.all(Array.from({ length: PAID_PER_DAY }, open));
  for (const { address } of customers) network.fund(address, [SAVINGS]);

  // The shop's own database, which is not on the service's server.
  const orders = new Map<string, Invoice>();
  const delivered = new Set<string>();
  const refunds: WithdrawalRequest[] = [];
  let cursor: string | undefined;
  // The customers' own records: the amount that they paid to each invoice, and the orders that they expect.
  const payments = new Map<string, bigint>();
  const bought = new Set<string>();
  const expected = new Map(customers.map((customer) => [customer, SAVINGS]));
  let withdrawn = 0n;
  let merges = 0;

  async function takeOrders(name: string, count: number): Promise<Invoice[]> {
    const create = (i: number) =>
      shop.api.invoices.create({
        account_id,
        idempotency_key: `${name}-${i}`,
        amount: { value: PRICE, tokenId: 0n },
        expires_in: 900,
      });
    const invoices = await Promise.all(Array.from({ length: count }, (_, i) => create(i)));
    for (const invoice of invoices) orders.set(invoice.id, invoice);
    return invoices;
  }

  /** Resolves once only dust needs a backup. */
  async function waitForMoves(): Promise<void> {
    await shop.synced();
    const read = async () => BigInt((await shop.readStatus()).backup_only_per_token?.[0] ?? 0);
    await expect.poll(read, PATIENTLY).toBeLessThan(FEE);
  }

  async function pay(customer: OpenWallet, { id, address }: Invoice, value: bigint): Promise<void> {
    await (
      await customer.pay(
        { to: address, amount: { value, tokenId: 0n } },
        { idempotencyKey: createIdempotencyKey() },
      )
    ).confirmed();
    payments.set(id, value);
    expected.set(customer, expected.get(customer)! - value - FEE);
    await waitForMoves();
  }

  async function deliver(redeliver = false): Promise<void> {
    await shop.synced();
    for await (const event of shop.api.invoices.events({ after: cursor, redeliver })) {
      expect(event.invoice.state).not.toBe("unknown");
      if (event.invoice.state === "paid") delivered.add(event.invoice.id);
      cursor = event.cursor;
    }
    expect(delivered).toEqual(bought);
  }

  async function withdraw(idempotency_key: string, reserve: bigint): Promise<void> {
    const recipient_public_address = encodeAddress(owner);
    const request = { account_id, recipient_public_address, idempotency_key, reserve_value: `${reserve}` };
    const { quote } = await shop.api.withdrawals.sweep({ ...request, dry_run: true });
    await expect
      .poll(async () => (await shop.api.withdrawals.sweep(request)).status, PATIENTLY)
      .toBe("succeeded");
    withdrawn += BigInt(quote.amount);
    merges += Number(quote.merges);
    expect(await readBalance(owner)).toBe(withdrawn);
    expect(await readShopBalance()).toBeLessThan(reserve + FEE);
  }

  async function readShopBalance(): Promise<bigint> {
    await shop.synced();
    return BigInt((await shop.readStatus()).balance_per_token[0]?.unspent ?? 0);
  }

  async function restore(backup: string, missing: readonly Invoice[]): Promise<void> {
    await shop.restore(backup);
    const recreate = ({ idempotency_key, amount, expires_at, first_block_index }: Invoice) =>
      shop.api.invoices.create({ account_id, idempotency_key, amount, expires_at, first_block_index });
    const recreated = await Promise.all(missing.map(recreate));
    expect(recreated.map(({ id }) => id)).toEqual(missing.map(({ id }) => id));
    for (const refund of refunds) expect((await shop.api.withdrawals.settle(refund)).status).toBe("paid");
    await deliver(true);
  }

  /** Fills the account, so that a stranger's orders displace today's. One of those is then paid late. */
  async function flood(today: readonly Invoice[]): Promise<void> {
    await shop.service.engine.invoices.updateWatches(shop.now);
    const watched = (await Array.fromAsync(shop.api.invoices.list())).filter((one) => one.is_watched);
    await shop.fill(watched.length);
    await takeOrders("flood", 20);
    expect((await shop.readStatus()).coverage?.dropped_invoice_count).toBe("20");
    const current = await Promise.all(today.map(({ id }) => shop.api.invoices.get(id)));
    const dropped = current.find((one) => !one.is_watched && one.deposits.length === 0)!;
    await pay(customers[0]!, dropped, PRICE);
    await shop.api.invoices.recheck(dropped.id);
    await waitForMoves();
    expect((await shop.api.invoices.get(dropped.id)).state).toBe("paid_late");
  }

  for (let day = 1; day <= DAYS; day++) {
    const backup = day === RESTORE_DAY ? await shop.backUp() : undefined;
    const today = await takeOrders(`day-${day}`, ORDERS_PER_DAY);
    for (const [i, customer] of customers.entries()) {
      await pay(customer, today[i]!, PRICE);
      bought.add(today[i]!.id);
    }
    const customer = customers[day % customers.length]!;
    if (day % 3 === 0) await pay(customer, today.at(-1)!, 1n);
    if (day % 4 === 1) {
      const amount = { value: PRICE, tokenId: 0n };
      const recipient_public_address = encodeAddress(customer);
      const refund = { account_id, recipient_public_address, amount, idempotency_key: `refund-${day}` };
      refunds.push(refund);
      await expect
        .poll(async () => (await shop.api.withdrawals.create(refund)).status, PATIENTLY)
        .toBe("succeeded");
      expected.set(customer, expected.get(customer)! + PRICE);
    }
    await shop.skip(HOUR);
    await deliver();
    if (backup !== undefined) await restore(backup, today);
    if (day % 7 === 0) await withdraw(`revenue-${day}`, RESERVE);
    if (day === FLOOD_DAY) await flood(today);
    await shop.skip(23 * HOUR);
    // The service does this every minute.
    await shop.service.engine.invoices.updateWatches(shop.now);
  }
  await deliver();

  expect(merges).toBeGreaterThan(0);
  const invoices = await Array.fromAsync(shop.api.invoices.list());
  expect(new Map(invoices.map(({ id, received }) => [id, BigInt(received.value)]))).toEqual(
    new Map(Array.from(orders.keys(), (id) => [id, payments.get(id) ?? 0n])),
  );
  const balances = await Promise.all(customers.map(readBalance));
  expect(balances).toEqual([...expected.values()]);
  const outputKeys = new Set(network.proposed.map(({ prefix }) => String(prefix.outputs[0]?.publicKey)));
  const fees = FEE * BigInt(outputKeys.size);
  const remainder = SAVINGS * BigInt(customers.length) - sum(balances) - (await readBalance(owner)) - fees;
  expect(await readShopBalance()).toBe(remainder);
});
