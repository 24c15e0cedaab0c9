/**
 * Pays from a wallet, reopens it, and prints its balance, for each kind of store under the directory in the first argument.
 * Like Vitest's jsdom environment, it replaces the global array classes, of which Node.js's buffers are then not instances.
 */
import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { runInNewContext } from "node:vm";

Object.assign(globalThis, runInNewContext("({ Uint8Array, ArrayBuffer })"));
const { AccountKey } = await import("@mobilecoin-ts/account");
const { aesGcm } = await import("@mobilecoin-ts/crypto");
const { MemoryFogNetwork } = await import("../../testing/memory-fog-network.ts");
const { openWallet } = await import("../../wallet/open-wallet.ts");
const { fileStore, lmdbStore } = await import("../index.ts");

// Only attested connections use this cipher in Node.js, and a network in memory has none.
aesGcm.encrypt(randomBytes(32), randomBytes(12), randomBytes(1), randomBytes(1));

for (const openStore of [fileStore, lmdbStore]) {
  const network = await MemoryFogNetwork.create();
  const store = openStore(join(process.argv[2]!, openStore.name));
  const options = { account: { entropy: randomBytes(32) }, network, store };

  const wallet = await openWallet(options);
  network.fund(wallet.address, [10n ** 12n]);
  network.fund(AccountKey.random().defaultSubaddress, new Array<bigint>(11).fill(1n));
  await (await wallet.pay({ to: wallet.address, amount: "0.5 MOB" })).confirmed();
  await wallet.sync();
  await wallet.close();

  const reopened = await openWallet(options);
  console.log(`${openStore.name}: ${reopened.snapshot.amounts().total.value}`);
  await reopened.close();
  await store.close();
}
