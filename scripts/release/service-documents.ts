import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { startWalletService } from "@mobilecoin-ts/wallet-service";

/** Starts an empty wallet service, and returns the document that it serves at a path. Throws if there is none. */
export async function fetchServiceDocument(path: string): Promise<string> {
  using directory = mkdtempDisposableSync(join(tmpdir(), "service-"));
  const network = new MemoryLedger();
  network.fund(AccountKey.random().defaultSubaddress, [1n]);
  const options = { folder: directory.path, passphrase: "released", scryptCostLog2: 4, port: 0, network };
  await using service = await startWalletService({ ...options, noApiKey: true });
  const response = await fetch(service.url + path, { headers: { connection: "close" } });
  if (!response.ok) throw new Error(`expected status 200 from ${path}, got ${response.status}`);
  return await response.text();
}
