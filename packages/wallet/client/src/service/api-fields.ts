// Generated from the wallet service's schemas. To update it, run: npm run generate

/** The types of each call's parameters. */
export const PARAMETERS = {
  create_account: {
    name: "string",
    require_spend_subaddress: "boolean",
    fog_info: { report_url: "string", report_id: "string", authority_spki: "string" },
  },
  import_account: {
    mnemonic: "string",
    name: "string",
    require_spend_subaddress: "boolean",
    first_block_index: "integer",
    subaddress_index_limit: "integer",
    next_subaddress_index: "integer",
    fog_info: { report_url: "string", report_id: "string", authority_spki: "string" },
  },
  assign_address_for_account: { account_id: "string", metadata: "string", subaddress_index: "integer" },
  get_addresses: { account_id: "string" },
  build_and_submit_transaction: {
    account_id: "string",
    input_txo_ids: "array",
    fee_value: "integer",
    fee_token_id: "integer",
    tombstone_block: "integer",
    max_spendable_value: "integer",
    block_version: "integer",
    spend_subaddress: "string",
    idempotency_key: "string",
    addresses_and_amounts: "array",
    recipient_public_address: "string",
    amount: { value: "string", token_id: "string" },
    sender_memo_credential_subaddress_index: "integer",
    payment_request_id: "integer",
    comment: "string",
  },
  build_and_submit_sweep: {
    account_id: "string",
    recipient_public_address: "string",
    idempotency_key: "string",
    token_id: "integer",
    reserve_value: "integer",
    max_fee_value: "integer",
    comment: "string",
    dry_run: "boolean",
  },
  cancel_transaction: {
    account_id: "string",
    transaction_log_id: "string",
    idempotency_key: "string",
    final: "boolean",
    fee_token_id: "integer",
    spend_subaddress: "string",
    max_fee_value: "integer",
    dry_run: "boolean",
  },
  get_transaction_log: { transaction_log_id: "string", account_id: "string", idempotency_key: "string" },
  get_transaction_logs: {
    account_id: "string",
    status: "string",
    idempotency_key: "string",
    min_block_index: "integer",
    max_block_index: "integer",
  },
  "GET /statement": {
    account_id: "string",
    from: "string",
    to: "string",
    format: "string",
    decimal_separator: "string",
  },
  "POST /invoices": {
    account_id: "string",
    idempotency_key: "string",
    amount: { value: "integer", token_id: "integer" },
    expires_in: "integer",
    expires_at: "integer",
    return_url: "string",
    cancelled_at: "integer",
    reference: "string",
    first_block_index: "integer",
  },
  "GET /invoices": {
    id: "string",
    state: "string",
    expires_from: "integer",
    expires_before: "integer",
    after: "string",
  },
  "POST /webhooks": {
    url: "string",
    topic: "string",
    allow_private: "boolean",
    redirects: "integer",
    headers: "object",
    after: "string",
    redeliver: "boolean",
  },
} as const;

/** The fields of the responses that a caller may pass back, separated by spaces. */
export const RESPONSE_FIELDS = {
  Account:
    "id name key_derivation_version main_address next_subaddress_index first_block_index next_block_index recovery_mode fog_enabled view_only managed_by_hardware_wallet require_spend_subaddress",
  Address: "public_address_b58 account_id metadata subaddress_index",
  Deposit: "cursor account_id txo_id subaddress_index comment amount block_index received_at public_key",
  Invoice:
    "id state account_id idempotency_key reference amount received expires_at cancelled_at first_block_index is_watched checkout_url return_url subaddress_index address payment_request link deposits",
  TransactionLog:
    "id account_id input_txos output_txos change_txos value_map fee_amount submitted_block_index tombstone_block_index finalized_block_index status sent_time comment idempotency_key outcome created_at submitted_at finalized_at failure_reason is_cancel_requested doubt is_cancelled cancels",
  Webhook: "id url topic allow_private redirects created_at",
  WithdrawalEvent:
    "id cursor account_id idempotency_key transaction_log_id status outcome failure_reason payees fee block_index comment created_at submitted_at finalized_at",
} as const;
