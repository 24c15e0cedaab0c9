/** The reasons why a payment can fail. See docs/reference/withdrawals.md. */
export const FAILURE_REASONS = [
  "expired",
  "input_spent",
  "cancelled",
  "discarded",
  "output_taken",
  "key_reused",
  "interrupted",
  "unknown",
] as const;
