/**
 * Identifies one generation of a vault without unlocking it. A restored backup is a different generation. A vault without
 * a generation id is identified by its keyring and the names of its encrypted records,
 * which survive a password change.
 */
export type VaultIdentity = readonly string[];

/** Returns whether two identities belong to copies of one vault. The empty identity, of no vault, matches nothing. */
export function isSameVault(a: VaultIdentity, b: VaultIdentity): boolean {
  return a.some((mark) => b.includes(mark));
}
