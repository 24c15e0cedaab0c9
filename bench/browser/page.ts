/** The steps that the benchmark runs inside the page. */
import {
  createIdempotencyKey,
  openWallet,
  type PageWallet,
  parseTokenAmount,
} from "@mobilecoin-ts/sdk/worker";

export interface PageAccount {
  /** The URL of the network's app gateway. */
  readonly door: string;
  readonly words: string;
}

let wallet: PageWallet;
export async function open({ door, words }: PageAccount): Promise<void> {
  wallet = await openWallet({ account: words, network: `${door}/network.json`, store: "wallet" });
}

/** Funds the account with more than 100 outputs. */
export async function fund({ door }: PageAccount): Promise<void> {
  const address = await wallet.encodePrintable({ kind: "publicAddress", address: wallet.address });
  const body = JSON.stringify({ address, amount: "1000" });
  const response = await fetch(`${door}/faucet`, { method: "POST", body });
  if (!response.ok) throw new Error(await response.text());
  const payee = { to: address, amount: parseTokenAmount("1") };
  for (let i = 0; i < 8; i++) {
    const payment = await wallet.pay(
      Array.from({ length: 15 }, () => payee),
      { idempotencyKey: createIdempotencyKey() },
    );
    await payment.confirmed();
  }
}

export async function sync(): Promise<void> {
  await wallet.sync();
}

/** Runs the warm-up that the worker normally performs when it is idle after a sync. */
export async function warmUp(): Promise<void> {
  await wallet.warmUp();
}

export async function prepare(): Promise<void> {
  await wallet.prepare({ to: wallet.address, amount: parseTokenAmount("0.5") });
}

export async function discardAll(): Promise<void> {
  for (const { id } of wallet.openPayments) await wallet.discard(id);
}

export async function close(): Promise<void> {
  await wallet.close();
}
