import type { Devnet } from "@mobilecoin-ts/devnet";
import {
  createIdempotencyKey,
  formatTokenAmount,
  type OpenWallet,
  type Payee,
  type Payment,
  type PreparedPayment,
  parseTokenAmount,
} from "@mobilecoin-ts/sdk";
import { type BlockIndex, RING_SIZE, txCodec } from "@mobilecoin-ts/transaction";
import { type Actor, type Cast, mobOf } from "./cast.ts";
import { count, expectThat, milliseconds, type Narrator, timed } from "./narrator.ts";

/** The maximum delay until every node and Fog have a confirmed payment, in milliseconds. */
export const LAG_LIMIT_MS = 120_000;

/** A confirmed payment. */
export interface Paid {
  readonly signed: PreparedPayment;
  readonly payer: Actor;
  readonly payee: Actor;
  readonly amount: bigint;
  readonly blockIndex: BlockIndex;
}

/** Sends a payment to the new account, which then sends part of it back. Returns the first payment. */
export async function showPayments(narrator: Narrator, devnet: Devnet, cast: Cast): Promise<Paid> {
  narrator.step("Payments between wallets that read the ledger");
  const payer = cast.funded[2]!;
  const outbound = await pay(narrator, devnet, payer, cast.newcomer, parseTokenAmount("1250.25"));
  await pay(narrator, devnet, cast.newcomer, payer, parseTokenAmount("250.125"));
  return outbound;
}

/** Prepares a payment, and returns it with its signed transaction. */
export async function prepare(
  wallet: OpenWallet,
  payee: Payee,
): Promise<{ payment: Payment; signed: PreparedPayment }> {
  const payment = await wallet.prepare(payee, { idempotencyKey: createIdempotencyKey() });
  const signed = await wallet.transaction(payment.id);
  expectThat(signed !== undefined && "tx" in signed, "the wallet has signed the payment");
  return { payment, signed };
}

/** Waits until every node has the payment in its ledger, so that all nodes respond consistently from then on. */
export async function confirmedByAll(devnet: Devnet, payment: Payment): Promise<bigint> {
  const blockIndex = await payment.confirmed({ pollInterval: 5 });
  await devnet.ledger.heldByAll(blockIndex, AbortSignal.timeout(LAG_LIMIT_MS));
  return blockIndex;
}

async function pay(
  narrator: Narrator,
  devnet: Devnet,
  payer: Actor,
  payee: Actor,
  amount: bigint,
): Promise<Paid> {
  await Promise.all([payer.wallet.sync(), payee.wallet.sync()]);
  const before = { payer: mobOf(payer), payee: mobOf(payee) };
  const { value: prepared, ms: building } = await timed(() =>
    prepare(payer.wallet, { to: payee.wallet.address, amount }),
  );
  const { payment, signed } = prepared;
  const { prefix } = signed.tx;
  expectThat(
    prefix.inputs.every(({ ring }) => ring.length === RING_SIZE),
    `rings have ${RING_SIZE} members`,
  );
  narrator.say(
    `${payer.name} pays ${payee.name} ${formatTokenAmount(amount)}, fee ${formatTokenAmount(signed.fee)}`,
  );
  narrator.detail(
    `built and signed: ${count(prefix.inputs.length, "input")} in a ring of ${prefix.inputs[0]!.ring.length}, ` +
      `${count(prefix.outputs.length, "output")}, ${txCodec.encode(signed.tx).length} bytes: ${milliseconds(building)}`,
  );
  const { value: submitted, ms: validating } = await timed(() => payer.wallet.submit(payment));
  const { value: blockIndex, ms: confirming } = await timed(() => confirmedByAll(devnet, submitted));
  narrator.detail(
    `validated by the node: ${milliseconds(validating)}; in block ${blockIndex} after another ${milliseconds(confirming)}`,
  );
  await payee.wallet.sync();
  expectThat(
    mobOf(payer) === before.payer - amount - signed.fee,
    "the payer has paid the amount and the fee",
  );
  expectThat(mobOf(payee) === before.payee + amount, "the payee has received the amount");
  narrator.detail(
    `balances: ${payer.name} ${formatTokenAmount(mobOf(payer))}, ${payee.name} ${formatTokenAmount(mobOf(payee))}`,
  );
  expectThat(devnet.store.latestBlock().index === blockIndex, "the payment is in the newest block");
  return { signed, payer, payee, amount, blockIndex };
}
