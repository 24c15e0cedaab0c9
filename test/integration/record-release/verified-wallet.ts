/** Records and reopens the file store of an SDK wallet with `verifyBlocks: true`. */
import { generateMnemonic, localNetwork, openWallet } from "@mobilecoin-ts/client";
import { type Devnet, devnetAccount } from "@mobilecoin-ts/devnet";
import { fileStore } from "@mobilecoin-ts/sdk/files";
import { readUntil } from "./clients.ts";
import type { Expected } from "./expected.ts";
import { MOB } from "./ledger-scenarios.ts";

/** Opens a wallet that verifies a devnet's blocks. It closes with `resources`. */
export async function openVerifiedWallet(
  path: string,
  { plan }: Devnet,
  options: { readonly account: string; readonly firstBlock?: bigint },
  resources: AsyncDisposableStack,
) {
  const network = await localNetwork({ url: plan.services!.app });
  const store = resources.adopt(fileStore(path), (opened) => opened.close());
  return resources.use(await openWallet({ ...options, network, store, verifyBlocks: true }));
}

/** Leaves the store of a new account that starts at the current block, receives one payment and sends another. */
export async function recordVerifiedWallet(
  path: string,
  devnet: Devnet,
): Promise<Expected["verifiedWallet"]> {
  await using resources = new AsyncDisposableStack();
  const mnemonic = generateMnemonic();
  const firstBlock = devnet.store.blockCount();
  const wallet = await openVerifiedWallet(path, devnet, { account: mnemonic, firstBlock }, resources);
  await devnet.faucet!.pay({ to: wallet.address, amount: 10n * MOB, tokenId: 0n });
  await readUntil(async () => (await wallet.sync()).balance().total > 0n, Boolean);

  const block = await (await wallet.pay({ to: devnetAccount(1).defaultSubaddress, amount: MOB })).confirmed();
  await readUntil(async () => (await wallet.sync()).blockCount > block, Boolean);
  return { mnemonic, firstBlock: String(firstBlock), balance: String(wallet.snapshot.balance().total) };
}
