import type { Page, ServiceAccount } from "../../engine/engine.ts";

/** Concatenates the lists of several accounts, and returns one page of the combined list. */
export function pageOver<T>(
  accounts: readonly ServiceAccount[],
  {
    offset,
    limit = Number.MAX_SAFE_INTEGER,
  }: { readonly offset: number; readonly limit: number | undefined },
  list: (account: ServiceAccount, page: Page) => readonly T[],
): readonly T[] {
  const [first, ...others] = accounts;
  if (first !== undefined && others.length === 0) return list(first, { offset, limit });
  const found: T[] = [];
  const wanted = offset + limit;
  for (const account of accounts) {
    if (found.length >= wanted) break;
    for (const item of list(account, { limit: wanted - found.length })) found.push(item);
  }
  return found.slice(offset, wanted);
}
