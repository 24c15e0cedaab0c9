/**
 * An address contains its Fog, which an import takes from the network description. Removing an account therefore leaves a
 * record of its Fog, so that importing the phrase again cannot change a published address by accident. The record
 * identifies the keys and the address only by their hashes.
 */
import { mkdirSync, rmSync } from "node:fs";
import { dirname } from "node:path";
import { type PublicAddress, shortAddressHash } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { UserError } from "@mobilecoin-ts/operations";
import { pathExists, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { z } from "zod";
import type { WalletScope } from "./wallet-scope.ts";
import { removedAddressPath } from "./wallet-stores.ts";

const removedAddress = z.object({ addressHash: z.string(), fogReportUrl: z.string() });

/** Records the default address of an account that is about to be removed from a chain. */
export function saveRemovedAddress(dataDir: string, chainId: string, address: PublicAddress): void {
  const path = removedAddressPath(dataDir, chainId, address);
  const record = { addressHash: hashAddress(address), fogReportUrl: address.fogReportUrl };
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  writeFileAtomicallySync(path, JSON.stringify(record), { secret: true });
}

/** Checks the default address of an account to import. @throws UserError if its keys were removed with another one. */
export function requireEarlierAddress({ dataDir, chainId }: WalletScope, address: PublicAddress): void {
  const path = removedAddressPath(dataDir, chainId, address);
  if (!pathExists(path)) return;
  const earlier = readRecord(path);
  if (earlier.addressHash === hashAddress(address)) return;

  const isSameUrl = earlier.fogReportUrl === address.fogReportUrl;
  const now = describeFog(address.fogReportUrl) + (isSameUrl ? " with another root key or report id" : "");
  const keep =
    earlier.fogReportUrl === ""
      ? "add --no-fog"
      : "select the account's earlier network description with --network, and for a Ledger, add --device-fog";
  throw new UserError(
    `the import would change the account's address: it had ${describeFog(earlier.fogReportUrl)}, but would get ${now}`,
    {
      advice: `to keep the address, ${keep}; to accept a new one, add --move-fog, and send the new address to your payers; nothing was changed`,
    },
  );
}

/** Deletes the record of keys that have been imported again. */
export function forgetRemovedAddress({ dataDir, chainId }: WalletScope, address: PublicAddress): void {
  rmSync(removedAddressPath(dataDir, chainId, address), { force: true });
}

/** Names the Fog of an address in a message. */
export function describeFog(reportUrl: string): string {
  return reportUrl === "" ? "no Fog" : `the Fog at ${reportUrl}`;
}

function readRecord(path: string): z.infer<typeof removedAddress> {
  try {
    return removedAddress.parse(JSON.parse(readTextFile(path)));
  } catch (cause) {
    throw new UserError(`cannot load ${path}`, { cause, advice: "delete the file; it contains no keys" });
  }
}

function hashAddress(address: PublicAddress): string {
  return bytesToHex(shortAddressHash(address));
}
