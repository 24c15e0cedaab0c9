/** Records and reopens a wallet store with a chat payment that is in the ledger, but whose message was never sent. */
import { memoryStore, openChat, openWallet, type Store } from "@mobilecoin-ts/client";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { z } from "zod";
import { ACCOUNTS, MOB } from "./ledger-scenarios.ts";
import { readBlocks } from "./ledger-vectors.ts";
import { dumpStore, storeOnChainSchema } from "./store-records.ts";

export const CHAT_DRAFTS_FILE = "chat-drafts.json.zst";

export const ROOM = "room";
export const DRAFT = { to: "ben", amount: { value: 2n * MOB, tokenId: 0n }, note: "Lunch" };

export const chatDraftsSchema = storeOnChainSchema.extend({
  messages: z.array(z.object({ id: z.string(), author: z.string(), text: z.string() })),
});

/** Opens and syncs a user's wallet and chat. They close with `resources`. */
export async function openUserChat(
  user: "ann" | "ben",
  network: MemoryLedger,
  store: Store,
  send: (conversation: string, text: string) => Promise<void>,
  resources: AsyncDisposableStack,
) {
  const wallet = resources.use(await openWallet({ account: ACCOUNTS[user], network, store }));
  await wallet.sync();
  return resources.adopt(openChat(wallet, { domain: "example.org", user, send }), (chat) => chat.close());
}

/** Returns a chain, a room's messages, and the store in which Ann has a draft for her payment to Ben. */
export async function recordChatDrafts(): Promise<z.infer<typeof chatDraftsSchema>> {
  const ledger = new MemoryLedger();
  ledger.fund(ACCOUNTS.payer.defaultSubaddress, Array<bigint>(30).fill(1n));
  ledger.fund(ACCOUNTS.ann.defaultSubaddress, [10n * MOB]);
  const store = memoryStore();
  const send = () => Promise.reject(new Error("the recorder sends no message"));

  await using resources = new AsyncDisposableStack();
  const ann = await openUserChat("ann", ledger, store, send, resources);
  const ben = await openUserChat("ben", ledger, memoryStore(), send, resources);
  const messages = [
    { id: "1", author: "ann", text: await ann.addressMessage() },
    { id: "2", author: "ben", text: await ben.addressMessage() },
  ];
  const review = await (await ann.read(ROOM, messages)).review(DRAFT);
  await review.confirm();
  await resources.disposeAsync();

  return { blocks: await readBlocks(ledger, 0), records: await dumpStore(store), messages };
}
