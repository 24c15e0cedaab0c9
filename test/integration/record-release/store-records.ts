/** The recorded form of a wallet store on an in-memory chain. */
import { memoryStore, type Store } from "@mobilecoin-ts/sdk";
import { z } from "zod";
import { blocksSchema } from "./ledger-vectors.ts";

export const storeOnChainSchema = z.object({
  blocks: blocksSchema,
  records: z.record(z.string(), z.base64()),
});

export async function dumpStore(store: Store): Promise<Record<string, string>> {
  const records: Record<string, string> = {};
  for (const name of await store.names("")) {
    const bytes = await store.get(name);
    if (bytes !== undefined) records[name] = Buffer.from(bytes).toString("base64");
  }
  return records;
}

export async function loadStore(records: Readonly<Record<string, string>>): Promise<Store> {
  const store = memoryStore();
  for (const [name, value] of Object.entries(records))
    await store.update(name, () => new Uint8Array(Buffer.from(value, "base64")));
  return store;
}
