/**
 * The names that a caller could mean as a restriction of a wallet service call. The service and its typed client reject
 * them if they cannot apply them. This module is part of the SDK because both of those packages depend on it.
 *
 * A new name here rejects requests that earlier releases accepted, so add one only if ignoring it is unsafe.
 */

/** The names that restrict any call. The names in one row have the same meaning. */
export const RESTRICTION_SYNONYMS = [
  "dry_run is_dry_run dry simulate preview validate_only test test_mode no_submit quote estimate what_if",
  "account_id account from_account_id from_account source_account_id monitor_id",
  "token_id token currency asset",
  "after cursor starting_after since since_id next next_cursor last_cursor start_cursor page_token last_id last_event_id",
  "spend_subaddress from_subaddress sender_subaddress source_subaddress from_address",
  "subaddress_index subaddress",
  "change_subaddress change_address change_to",
  "address public_address public_address_b58",
  "input_txo_ids inputs input_list input_txos txo_ids utxos",
  "amount value value_pmob amount_pmob",
  "fee fee_value fee_amount fee_pmob",
  "max_fee_value max_fee fee_limit",
  "max_spendable_value max_input_value max_input_utxo_value",
  "reserve_value reserve keep",
  "tombstone_block tombstone tombstone_block_index",
  "expires_at expires_in expiry expiration deadline valid_until",
  "min_block_index min_received_block_index from_block start_block",
  "max_block_index max_received_block_index to_block end_block",
  "from start start_date from_date",
  "to end end_date to_date until before",
  "block_index block",
  "limit count page_size per_page",
  "offset page skip",
  "status state outcome",
  "direction",
  "submit broadcast send",
];

/** The pattern of the words that set a bound or a condition in any other name, such as `max_total` or `unspent_only`. */
export const RESTRICTING_WORDS =
  "max|min|maximum|minimum|limits?|only|excluded?|filters?|where|require|fee|reserve|after|before|since|" +
  "cursor|inputs?|dry|simulation|relay|(spend|from|sender|source)[^a-z](sub)?address|(from|to|start|end)[^a-z]block";

/** The restrictions whose typos are also rejected by calls that do not support them. */
export const COMMON_RESTRICTIONS = ["dry_run", "account_id", "token_id", "spend_subaddress"];

/**
 * The restrictions that can only select from a list. For a call that creates or identifies one item, they are harmless
 * columns of the caller's own record.
 */
export const PROGRESS_COLUMNS = ["status", "state", "outcome", "direction", "block_index", "cursor"];

/** The names that would filter a JSON-RPC list, although its items may have no such field. */
export const LIST_FILTERS = [
  "unspent",
  "txo_status",
  "subaddress_indices",
  "assigned_address",
  "payment_request_id",
  "comment",
  "index",
];

/** The names that restrict an HTTP route, although they can be harmless in a JSON-RPC request. */
export const ROUTE_SELECTORS = [
  "id",
  "key_id",
  "invoice_id",
  "idempotency_key",
  "customer",
  "customer_id",
  "type",
  "order",
  "order_by",
  "sort",
  "reverse",
  "date",
  "created",
  "scope",
  "secret",
  "topic",
  "events",
  "event_types",
  "enabled_events",
  "enabled",
  "active",
  "paused",
  "disabled",
  "revoked",
  "first_block_index",
];

/** Matches the parameters that the typed client rejects in its request options, which it does not send. */
export const MISPLACED_PARAMETER =
  /^(dry.?run|idempotency.?key|(account|token).?id|after|cursor|limit|offset|name)$/i;
