/** Records a wallet store with a claimed, a cancelled and an unclaimed gift. */
import { memoryStore, type OpenWallet, openWallet } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { z } from "zod";
import { ACCOUNTS, MOB } from "./ledger-scenarios.ts";
import { readBlocks } from "./ledger-vectors.ts";
import { dumpStore, storeOnChainSchema } from "./store-records.ts";

export const GIFTS_FILE = "gifts.json.zst";

export const giftsSchema = storeOnChainSchema.extend({
  balance: z.string(),
  gifts: z.array(z.object({ code: z.string(), picoMob: z.string(), note: z.string(), state: z.string() })),
});

/** Returns a wallet's gifts in their recorded form. */
export async function listGifts(wallet: OpenWallet) {
  const gifts = await wallet.gifts.list();
  return gifts.map(({ code, value, note, state }) => ({ code, picoMob: String(value), note, state }));
}

/** Returns a chain, the payer's store, and the gifts and the balance that the payer sees. */
export async function recordGifts(): Promise<z.infer<typeof giftsSchema>> {
  const network = new MemoryLedger();
  network.fund(ACCOUNTS.ben.defaultSubaddress, Array<bigint>(30).fill(1n));
  network.fund(ACCOUNTS.payer.defaultSubaddress, [10n * MOB]);
  const store = memoryStore();

  await using resources = new AsyncDisposableStack();
  const payer = resources.use(await openWallet({ account: ACCOUNTS.payer, network, store }));
  const ann = resources.use(await openWallet({ account: ACCOUNTS.ann, network }));
  const claimed = await payer.gifts.create(MOB, { note: "For Ann" });
  await (await ann.gifts.claim(claimed.code)).confirmed();
  const cancelled = await payer.gifts.create(2n * MOB, { note: "Mistake" });
  await (await payer.gifts.cancel(cancelled.code)).confirmed();
  await payer.gifts.create(3n * MOB, { note: "Birthday", idempotencyKey: "gift-3" });

  const gifts = await listGifts(payer);
  const balance = String(payer.snapshot.balance().total);
  await resources.disposeAsync();
  return { blocks: await readBlocks(network, 0), records: await dumpStore(store), gifts, balance };
}
