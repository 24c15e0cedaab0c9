/** The checks of a request to create an invoice. */

import type { Invoice, InvoiceTerms } from "../../model/engine.ts";
import { WalletServiceError } from "../../model/error.ts";
import { MAX_EXPIRY } from "../../model/records/invoice-record.ts";
import type { ManagedAccount } from "../accounts/managed-account.ts";

/** @throws WalletServiceError `InvalidArgument` if the expiry is not a time that the store can order. */
export function requireValidExpiry({ expiresAt }: InvoiceTerms): void {
  if (Number.isInteger(expiresAt) && expiresAt >= 0 && expiresAt <= MAX_EXPIRY) return;
  throw new WalletServiceError(
    "InvalidArgument",
    `expected expiresAt to be a whole number of Unix seconds, not milliseconds, got ${expiresAt}`,
  );
}

/**
 * Returns the first block that can pay an invoice. A request may repeat one whose record was lost, so only its
 * `firstBlockIndex` can rule out a payment in the blocks that an imported account skips.
 *
 * @throws WalletServiceError `InvalidArgument` if a payment could be missed.
 */
export function findFirstBlock(
  account: ManagedAccount,
  terms: InvoiceTerms,
  height: bigint | undefined,
): bigint {
  const { scanStart: start } = account;
  const { firstBlockIndex: requested = 0n } = terms;
  const invalid = (message: string) => new WalletServiceError("InvalidArgument", message);
  if (height !== undefined && start > height) {
    throw invalid(
      `the account starts at block ${start}, but the network has ${height} blocks, so it would miss the invoice's payments: import it from an earlier block`,
    );
  }
  if (height !== undefined && requested > height) {
    throw invalid(
      `\`first_block_index\` is ${requested}, but the network has ${height} blocks: use the account's first block, ${start}`,
    );
  }
  if (requested >= start) return requested;
  if (account.record.isImported) {
    const fix =
      account.opened.owner.firstBlock <= requested
        ? "wait until the service has scanned the earlier blocks"
        : `remove the account and import it from block ${requested}`;
    throw invalid(
      `the account was imported from block ${start}, but this invoice may have been paid from block ${requested}: to recover an invoice, ${fix}; for a new order only, set \`first_block_index\` to ${start} in the request`,
    );
  }
  return start;
}

/** Returns whether a recovery finds that a retry has already recreated its invoice, with a later expiry than the original. */
export function restoresExpiry(existing: Invoice, terms: InvoiceTerms): boolean {
  const isRecovery = terms.expiresIn === undefined && terms.firstBlockIndex !== undefined;
  return isRecovery && existing.expiresIn !== undefined && terms.expiresAt < existing.expiresAt;
}

/** Checks that a request repeats an invoice's terms. @throws WalletServiceError `InvoiceConflict` */
export function requireSameTerms(existing: Invoice, terms: InvoiceTerms): void {
  const differences = Object.entries({
    account_id: existing.accountId !== terms.accountId,
    amount: existing.amount.value !== terms.amount.value || existing.amount.tokenId !== terms.amount.tokenId,
    expires_at: terms.expiresIn === undefined && existing.expiresAt !== terms.expiresAt,
    // A recovered invoice has only an absolute expiry, which matches any relative one.
    expires_in: terms.expiresIn !== undefined && (existing.expiresIn ?? terms.expiresIn) !== terms.expiresIn,
    return_url: existing.returnUrl !== terms.returnUrl,
    reference: existing.reference !== terms.reference,
  }).flatMap(([name, differs]) => (differs ? [name] : []));
  if (differences.length === 0) return;
  throw new WalletServiceError(
    "InvoiceConflict",
    `an invoice with this idempotency key exists, and differs in ${differences.join(", ")}: repeat the original request unchanged, or use a new key`,
  );
}
