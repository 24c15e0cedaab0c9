import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import {
  archiveBlockPath,
  DEFAULT_MERGE_BUCKETS,
  encodeArchiveBlock,
  mergedArchivePath,
} from "@mobilecoin-ts/ledger";
import { type LedgerStore, mergedArchiveOf } from "@mobilecoin-ts/ledger-store";

/** Serves a ledger's archive files. They are encoded on demand, because exporting a file per block would take minutes. */
export async function serveLedgerArchive(
  ledger: () => LedgerStore,
): Promise<AsyncDisposable & { readonly address: string }> {
  const merged = new Map<string, Promise<Uint8Array>>();
  const readFile = (path: string) => {
    const store = ledger();
    const first = BigInt(`0x${/([0-9a-f]{16})\.pb$/.exec(path)?.[1] ?? 0}`);
    if (first >= store.blockCount()) return undefined;
    if (path === archiveBlockPath(first)) return encodeArchiveBlock(store.blockData(first));
    const size = DEFAULT_MERGE_BUCKETS.find(
      (size) => first % size === 0n && path === mergedArchivePath(size, first),
    );
    if (size === undefined || first + size > store.blockCount()) return undefined;
    if (!merged.has(path)) merged.set(path, mergedArchiveOf(store, size, first));
    return merged.get(path);
  };
  const server = createServer(async ({ url = "/" }, response) => {
    const file = await readFile(url.slice(1));
    response.statusCode = file === undefined ? 404 : 200;
    response.end(file);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    address: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    async [Symbol.asyncDispose]() {
      server.close().closeAllConnections();
      await Promise.all(merged.values());
    },
  };
}
