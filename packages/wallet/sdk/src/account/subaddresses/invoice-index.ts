/**
 * Returns whether an index is in the range that the wallet service's invoices use, which is 2^62 to 2^63-1. Each of them
 * is a hash that serves one order, so the following indices are not in use, and an account can have any number of them.
 *
 * Such an index is too large to search for, but it is also the id of the invoice's payment request, which a payer's wallet
 * writes into the memo. A scan accepts that id only if it is the index of the subaddress that received the output, and then
 * finds all earlier and later payments to that subaddress.
 */
export function isInvoiceIndex(index: bigint): boolean {
  return index >> 62n === 1n;
}
