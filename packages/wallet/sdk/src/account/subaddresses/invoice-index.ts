/**
 * Returns whether an index is in the range that the wallet service's invoices use, which is 2^62 to 2^63-1. Each of them
 * is a hash that serves one order, so the following indices are not in use, and an account can have any number of them.
 */
export function isInvoiceIndex(index: bigint): boolean {
  return index >> 62n === 1n;
}
