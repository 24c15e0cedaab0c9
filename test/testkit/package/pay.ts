/** The program that `runtimes.ts` runs on each JavaScript runtime. It imports the installed package. */
import { formatAmount, generateMnemonic, localNetwork, openWallet, requestTestFunds } from "mobilecoin-ts";

/** Funds a new wallet from the devnet's faucet, pays a second wallet, and returns the second wallet's balance. */
export async function pay(url: string): Promise<string> {
  const network = await localNetwork({ url });
  await using alice = await openWallet({ network, account: generateMnemonic() });
  await using bob = await openWallet({ network, account: generateMnemonic() });
  await requestTestFunds(alice.address, { url });

  const payment = await alice.pay({ to: bob.address, amount: "12.5 MOB" });
  await payment.confirmed();
  return formatAmount((await bob.sync()).amounts().total);
}
