import { PageVault } from "./page-vault.ts";
import { startWorker } from "./start-worker.ts";
import type { Vault } from "./vault.ts";

/** Starts the vault's worker and returns this browser's vault, locked. @throws VaultError `WorkerUnavailable` */
export function openVault(): Promise<Vault> {
  return PageVault.open(startWorker);
}
