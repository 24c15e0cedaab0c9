import { type OpenWalletOptions, openWallet, type Payee, type PayOptions } from "@mobilecoin-ts/sdk";
import type { Tx } from "@mobilecoin-ts/transaction";

/** Returns the signed transaction of a payment, for a test that proposes it to a node itself. */
export async function prepareTransaction(
  from: OpenWalletOptions,
  payee: Payee,
  options: PayOptions = {},
): Promise<Tx> {
  await using wallet = await openWallet(from);
  const payment = await wallet.prepare(payee, options);
  const built = await wallet.transaction(payment.id);
  if (built === undefined || !("tx" in built)) throw new Error("the payment must be signed");
  return built.tx;
}
