/** The program that `runtimes.ts` runs on each JavaScript runtime. It imports the installed package. */
import { generateMnemonic } from "mobilecoin-ts/account";
import { formatTokenAmount, localNetwork, openWallet, parseTokenAmount } from "mobilecoin-ts/sdk";

/** Funds a new wallet from the devnet's faucet, pays a second wallet, and returns the second wallet's balance. */
export async function pay(origin: string): Promise<string> {
  const network = await localNetwork({ url: origin });
  await using alice = await openWallet({ network, account: generateMnemonic() });
  await using bob = await openWallet({ network, account: generateMnemonic() });
  const body = JSON.stringify({ address: String(alice.address) });
  const funded = await fetch(`${origin}/faucet`, { method: "POST", body });
  if (!funded.ok) throw new Error(`the faucet returned HTTP status ${funded.status}: ${await funded.text()}`);

  const payment = await alice.pay({ to: bob.address, amount: parseTokenAmount("12.5") });
  await payment.confirmed();
  return formatTokenAmount((await bob.sync()).balance().total);
}
