import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { Store } from "@mobilecoin-ts/sdk";

const RECORD = "store-id";
const ID_BYTES = 16;

/**
 * Returns a wallet store's random id, and assigns one if it has none. The id disappears together with the journal, so
 * an unchanged id shows that the store was neither cleared nor replaced. Throws the store's errors.
 */
export async function readStoreId(store: Store): Promise<string> {
  const stored = await store.get(RECORD);
  if (stored?.length === ID_BYTES) return bytesToHex(stored);
  const created = crypto.getRandomValues(new Uint8Array(ID_BYTES));
  // Another tab may have assigned one since the read.
  const id = await store.update(RECORD, (current) => (current?.length === ID_BYTES ? current : created));
  return bytesToHex(id ?? created);
}
