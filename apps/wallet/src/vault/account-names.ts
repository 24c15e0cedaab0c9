/** Screens identify an account only by its name, so no two accounts may have names that look the same. */
import { sanitizeText } from "../codes/untrusted-text.ts";
import { VaultError } from "./error.ts";

interface Named {
  readonly name: string;
}

/** Returns whether an account has this name, ignoring case, spacing and invisible characters. */
export function isNameTaken(name: string, accounts: readonly Named[]): boolean {
  const wanted = normalizeName(name);
  return accounts.some((account) => normalizeName(account.name) === wanted);
}

/** Throws `NameTaken` if an account has this name. */
export function requireFreeName(name: string, accounts: readonly Named[]): void {
  if (isNameTaken(name, accounts))
    throw new VaultError("NameTaken", "another account already has this name: choose a different one");
}

/** Returns `name`, followed by a number if an account already has it. */
export function findFreeName(name: string, accounts: readonly Named[]): string {
  let free = name;
  for (let number = 2; isNameTaken(free, accounts); number++) free = `${name} (${number})`;
  return free;
}

/** Returns the accounts with a number after each repeated name. A backup or an older vault can have such names. */
export function numberRepeatedNames<Account extends Named>(accounts: readonly Account[]): Account[] {
  const result: Account[] = [];
  for (const account of accounts) {
    const { name } = account;
    result.push(
      isNameTaken(name, result)
        ? { ...account, name: findFreeName(name, [...accounts, ...result]) }
        : account,
    );
  }
  return result;
}

function normalizeName(name: string): string {
  const visible = sanitizeText(name.normalize("NFKC")).replace(/\p{Default_Ignorable_Code_Point}/gu, "");
  return visible.replace(/\s+/g, " ").trim().toLowerCase();
}
