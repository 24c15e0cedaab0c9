import { requireFreeName } from "../../vault/account-names.ts";
import type { Vault } from "../../vault/vault.ts";

/**
 * Merges a backup into the unlocked vault. If that adds exactly one account and `name` is not empty, the account gets that
 * name. Throws `NameTaken` before it changes anything, and the errors of `vault.restore`.
 */
export async function importBackup(
  vault: Vault,
  file: Uint8Array,
  password: string,
  name: string,
): Promise<void> {
  const before = await vault.accounts();
  if (name !== "") requireFreeName(name, before);
  const known = new Set(before.map(({ id }) => id));
  await vault.restore(file, password);
  const [added, ...others] = (await vault.accounts()).filter(({ id }) => !known.has(id));
  if (name !== "" && added !== undefined && others.length === 0) await vault.renameAccount(added.id, name);
}
