/** Payments that form a series, as the rows of a payout do. */
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { PayOptions } from "@mobilecoin-ts/sdk";
import type { TransferIntent } from "../oracle/intent.ts";
import type { Cast } from "./cast.ts";
import type { Invoices } from "./invoices.ts";
import type { Session } from "./session.ts";

/** Pays each row from a random program. Rows often compete for one position, and a failed row is sometimes retried. */
export async function paySeries(cast: Cast): Promise<void> {
  const { world, invoices } = cast;
  const span = world.random.pick([1, 4, 10]);
  const pay = (row: TransferIntent) => cast.pickSigner().run((session) => payRow(session, invoices, row));
  await Promise.all(
    invoices.series.map(async (row) => {
      await world.sleepUpTo(span);
      if ((await pay(row)) !== undefined && world.random.once(2)) await pay(row);
    }),
  );
}

/**
 * Pays one row and waits for the outcome. For each transaction that it authorizes, it records the outputs that the
 * wallet has reported so far. Returns the error code if the payment fails.
 */
export async function payRow(
  session: Session,
  invoices: Invoices,
  row: TransferIntent,
): Promise<string | undefined> {
  const { wallet, world } = session;
  const found = new Set<string>();
  const unwatch = wallet.watch({
    output: ({ output }) => found.add(bytesToHex(output.txOut.publicKey)),
    payment: () => {},
  });
  const options: PayOptions = {
    idempotencyKey: row.key,
    series: "payout",
    memos: { paymentIntentId: BigInt(1 + invoices.series.indexOf(row)) },
    async authorize({ unsigned: { txPrefix: prefix } }) {
      session.log(`authorizes ${world.nameOf(prefix)}`);
      world.history.authorizations.push({ by: session.parts.name, prefix, found: new Set(found) });
    },
  };
  const { code } = await session.complete(row, "pay {series}", async () => {
    // A paged wallet does not replay its spent outputs to a watcher.
    for await (const { txOut } of wallet.receivedOutputs()) found.add(bytesToHex(txOut.publicKey));
    return wallet.pay(invoices.payeesOf(row), options);
  });
  unwatch();
  return code;
}
