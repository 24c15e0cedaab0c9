/** The reasons why a payment can fail. `failureReason` in api/shared/values/descriptions.ts explains each. */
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
