/** Page-side scenarios for a worker wallet on a local network with Fog. */
import { openWallet, parseTokenAmount } from "@mobilecoin-ts/sdk/worker";

/** A wallet's block count and total balance. */
export interface Standing {
  readonly blockCount: bigint;
  readonly total: bigint;
}

export interface PageAccount {
  /** The URL of the network's app gateway. */
  readonly door: string;
  readonly words: string;
}

const open = ({ door, words }: PageAccount) =>
  openWallet({ account: words, network: `${door}/network.json`, store: "wallet" });

/** Gets 100 MOB from the faucet, sends 1 MOB to itself, and closes the wallet. */
export async function payAndClose(account: PageAccount): Promise<Standing> {
  await using wallet = await open(account);
  const address = await wallet.encodePrintable({ kind: "publicAddress", address: wallet.address });
  const response = await fetch(`${account.door}/faucet`, {
    method: "POST",
    body: JSON.stringify({ address }),
  });
  if (!response.ok) throw new Error(await response.text());
  const payment = await wallet.pay({ to: address, amount: parseTokenAmount("1") });
  await payment.confirmed();
  const { blockCount, balances } = wallet.snapshot;
  return { blockCount, total: balances.get(0n)?.total ?? 0n };
}

/** Reopens the wallet and returns its stored state, before it syncs. */
export async function reopen(account: PageAccount): Promise<Standing> {
  await using wallet = await open(account);
  return { blockCount: wallet.snapshot.blockCount, total: wallet.snapshot.balance().total };
}
