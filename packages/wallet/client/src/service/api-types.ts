// Generated from the wallet service's schemas. To update it, run: npm run generate

export interface Methods {
  get_accounts: {
    params: {
      offset?: number;
      limit?: number;
    };
    result: {
      account_ids: string[];
      account_map: {
        [k: string]: Account;
      };
    };
  };
  get_account_status: {
    params: {
      account_id: string;
    };
    result: {
      account: Account;
      network_block_height: string;
      local_block_height: string;
      balance_per_token: {
        [k: string]: Balance;
      };
      /**
       * The invoice funds that the recovery phrase alone does not find, in smallest units by token id.
       */
      backup_only_per_token?: {
        [k: string]: string;
      };
      coverage?: Coverage;
      /**
       * The block at which this account's scan cannot continue, and the fix. Other accounts are not affected.
       */
      stalled_scan?: {
        block_index: string;
        reason: string;
      };
    };
  };
  create_account: {
    params: {
      name?: string;
      require_spend_subaddress?: boolean;
      fog_info?: {
        report_url: string;
        report_id?: string;
        authority_spki: string;
      };
    };
    result: {
      account: Account;
    };
  };
  import_account: {
    params: {
      mnemonic: string;
      name?: string;
      require_spend_subaddress?: boolean;
      first_block_index?: string | number | bigint;
      subaddress_index_limit?: string | number | bigint;
      next_subaddress_index?: string | number | bigint;
      fog_info?: {
        report_url: string;
        report_id?: string;
        authority_spki: string;
      };
    };
    result: {
      account: Account;
    };
  };
  assign_address_for_account: {
    params: {
      account_id: string;
      metadata?: string;
      subaddress_index?: string | number | bigint;
    };
    result: {
      address: Address;
    };
  };
  get_addresses: {
    params: {
      account_id?: string;
      offset?: number;
      limit?: number;
    };
    result: {
      public_addresses: string[];
      address_map: {
        [k: string]: Address;
      };
    };
  };
  build_and_submit_transaction: {
    params: {
      account_id: string;
      /**
       * @maxItems 16
       */
      input_txo_ids?: string[];
      fee_value?: string | number | bigint;
      fee_token_id?: string | number | bigint;
      tombstone_block?: string | number | bigint;
      max_spendable_value?: string | number | bigint;
      block_version?: string | number | bigint;
      /**
       * A public address as a printable code.
       */
      spend_subaddress?: string;
      idempotency_key?: string;
      /**
       * @maxItems 15
       */
      addresses_and_amounts?: [string, Amount][];
      /**
       * A public address as a printable code.
       */
      recipient_public_address?: string;
      amount?: Amount;
      sender_memo_credential_subaddress_index?: string | number | bigint;
      payment_request_id?: string | number | bigint;
      comment?: string;
    };
    result: {
      transaction_log: TransactionLog;
      tx_proposal: TxProposal | null;
    };
  };
  build_and_submit_sweep: {
    params: {
      account_id: string;
      /**
       * A public address as a printable code.
       */
      recipient_public_address: string;
      idempotency_key: string;
      token_id?: string | number | bigint;
      reserve_value?: string | number | bigint;
      max_fee_value?: string | number | bigint;
      comment?: string;
      dry_run?: boolean;
    };
    result: {
      transaction_log: TransactionLog | null;
      quote?: SweepQuote;
    };
  };
  cancel_transaction: {
    params: {
      account_id: string;
      transaction_log_id?: string;
      idempotency_key?: string;
      final?: boolean;
      fee_token_id?: string | number | bigint;
      /**
       * A public address as a printable code.
       */
      spend_subaddress?: string;
      max_fee_value?: string | number | bigint;
      dry_run?: boolean;
    };
    result: {
      /**
       * `unknown` means that the payment may still be made. `unpaid` means that it cannot be made without a new request.
       */
      outcome: "paid" | "unknown" | "unpaid";
      is_cancelled: boolean;
      transaction_log: TransactionLog | null;
      cancellation_log: TransactionLog | null;
      fee_amount: Amount;
    };
  };
  get_transaction_log: {
    params: {
      transaction_log_id?: string;
      account_id?: string;
      idempotency_key?: string;
    };
    result: {
      transaction_log: TransactionLog;
    };
  };
  get_transaction_logs: {
    params: {
      account_id?: string;
      status?: "built" | "pending" | "succeeded" | "failed";
      idempotency_key?: string;
      min_block_index?: string | number | bigint;
      max_block_index?: string | number | bigint;
      offset?: number;
      limit?: number;
    };
    result: {
      transaction_log_ids: string[];
      transaction_log_map: {
        [k: string]: TransactionLog;
      };
    };
  };
  version: {
    params: {
      [k: string]: never;
    };
    result: {
      string: string;
      number: string[];
      commit: string;
    };
  };
}
export interface Account {
  id: string;
  name: string;
  key_derivation_version: string;
  /**
   * A public address as a printable code.
   */
  main_address: string;
  next_subaddress_index: string;
  first_block_index: string;
  next_block_index: string;
  recovery_mode: boolean;
  fog_enabled: boolean;
  view_only: boolean;
  managed_by_hardware_wallet: boolean;
  require_spend_subaddress: boolean;
}
export interface Balance {
  max_spendable: string;
  unverified: string;
  unspent: string;
  pending: string;
  spent: string;
  secreted: string;
  orphaned: string;
}
export interface Coverage {
  kind: "allBlocks" | "fromBlock" | "fogOnly" | "recovered";
  first_block_index: string | null;
  block_count: string | null;
  tracks_all_addresses: boolean;
  has_missing_records: boolean;
  /**
   * The number of invoices that the service stopped watching early because the account was full, and has not rechecked.
   */
  dropped_invoice_count: string;
  recovery: {
    scanned_block_count: string;
    target_block_count: string;
  } | null;
}
export interface Address {
  /**
   * A public address as a printable code.
   */
  public_address_b58: string;
  account_id: string;
  metadata: string;
  subaddress_index: string;
}
export interface Amount {
  value: string;
  token_id: string;
}
export interface TransactionLog {
  id: string;
  account_id: string;
  input_txos: LoggedInput[];
  output_txos: LoggedOutput[];
  change_txos: LoggedOutput[];
  value_map: {
    [k: string]: string;
  };
  fee_amount: Amount | null;
  submitted_block_index: string | null;
  tombstone_block_index: string | null;
  finalized_block_index: string | null;
  /**
   * `failed` means that the transaction can never enter the ledger. Its idempotency key can still pay, unless `is_cancelled` is true.
   */
  status: "built" | "pending" | "succeeded" | "failed";
  sent_time: string | null;
  comment: string;
  idempotency_key: string;
  /**
   * `unknown` means that the payment may still be made. `unpaid` means that it cannot be made without a new request.
   */
  outcome: "paid" | "unknown" | "unpaid";
  /**
   * Unix seconds by the service's clock, or null if it has no record.
   */
  created_at: string | null;
  /**
   * Unix seconds by the service's clock, or null if it has no record.
   */
  submitted_at: string | null;
  /**
   * Unix seconds by the service's clock, or null if it has no record.
   */
  finalized_at: string | null;
  failure_reason:
    | "expired"
    | "input_spent"
    | "cancelled"
    | "discarded"
    | "output_taken"
    | "key_reused"
    | "interrupted"
    | "unknown"
    | null;
  is_cancel_requested: boolean;
  doubt?: RestoreDoubt;
  is_cancelled?: boolean;
  cancels?: string;
}
export interface LoggedInput {
  txo_id: string;
  txo_id_hex: string;
  amount: Amount;
}
export interface LoggedOutput {
  txo_id: string;
  txo_id_hex: string;
  public_key: string;
  amount: Amount;
  /**
   * A public address as a printable code.
   */
  recipient_public_address_b58: string;
}
export interface RestoreDoubt {
  had_failed_in_backup: boolean;
  end_block_index: string;
}
export interface TxProposal {
  input_txos: InputTxo[];
  payload_txos: OutputTxo[];
  change_txos: OutputTxo[];
  fee_amount: Amount;
  tombstone_block_index: string;
  tx_proto: string;
}
export interface InputTxo {
  tx_out_proto: string;
  tx_out_public_key: string;
  amount: Amount;
  subaddress_index: string;
  key_image: string | null;
}
export interface OutputTxo {
  tx_out_proto: string;
  tx_out_public_key: string;
  amount: Amount;
  /**
   * A public address as a printable code.
   */
  recipient_public_address_b58: string;
  confirmation_number: string;
  shared_secret: string;
}
export interface SweepQuote {
  token_id: string;
  amount: string;
  fee: string;
  merges: string;
  total: string;
}
export interface Routes {
  "GET /deposits": {
    params: {
      after?: string;
      limit?: string | number | bigint;
      redeliver?: string;
    };
    result: {
      deposits: Deposit[];
      cursor: string | null;
    };
  };
  "GET /deposits/uncertain": {
    params: {
      after?: string;
      limit?: string | number | bigint;
    };
    result: {
      deposits: {
        cursor: string;
        account_id: string;
        txo_id: string;
        subaddress_index: string;
        comment: string;
        amount: {
          value: string;
          token_id: string;
        };
        block_index: string;
        /**
         * The block's timestamp in Unix seconds.
         */
        received_at: string | null;
        /**
         * Identifies the deposit on every service.
         */
        public_key: string;
        reason: "unknown_spends" | "ambiguous";
      }[];
      cursor: string | null;
    };
  };
  "GET /withdrawals": {
    params: {
      after?: string;
      limit?: string | number | bigint;
      redeliver?: string;
    };
    result: {
      withdrawals: WithdrawalEvent[];
      cursor: string | null;
    };
  };
  "GET /approvals": {
    params: {
      after?: string;
      limit?: string | number | bigint;
      redeliver?: string;
    };
    result: {
      approvals: ApprovalEvent[];
      cursor: string | null;
    };
  };
  "POST /approvals": {
    params: {
      id: number;
      approve: boolean;
    };
    result: {
      approval: Approval;
    };
  };
  "GET /statement": {
    params: {
      account_id: string;
      /**
       * An inclusive bound: a block index, or a UTC date such as 2026-01-31.
       */
      from?: string;
      /**
       * An inclusive bound: a block index, or a UTC date such as 2026-01-31.
       */
      to?: string;
      format?: "json" | "csv";
      /**
       * The number format of a CSV statement: `point` (the default), or `comma` with semicolons between cells.
       */
      decimal_separator?: "point" | "comma";
    };
    result: Statement;
  };
  "POST /invoices": {
    params: {
      account_id: string;
      /**
       * A value that is unique to this invoice within its account.
       */
      idempotency_key: string;
      amount: {
        value: string | number | bigint;
        token_id: string | number | bigint;
      };
      /**
       * The number of seconds from the first request until a payment is late.
       */
      expires_in?: string | number | bigint;
      /**
       * The time from which a payment is late, in Unix seconds. Use it instead of `expires_in`.
       */
      expires_at?: string | number | bigint;
      /**
       * The shop's page that the checkout page links to.
       */
      return_url?: string | null;
      /**
       * Restores a cancellation during a recovery, even if the invoice was paid afterwards.
       */
      cancelled_at?: string | number | bigint | null;
      /**
       * The text that the payer sees.
       */
      reference?: string;
      /**
       * The first block that can contain a payment to this invoice. Required if the account was imported with a first block above 0.
       */
      first_block_index?: string | number | bigint;
    };
    result: {
      invoice: Invoice;
    };
  };
  "GET /invoices": {
    params: {
      id?: string;
      state?: "open" | "partly_paid" | "paid" | "overpaid" | "expired" | "paid_late" | "unknown";
      /**
       * The earliest expiry to include, in Unix seconds.
       */
      expires_from?: string | number | bigint;
      /**
       * The earliest expiry to exclude, in Unix seconds.
       */
      expires_before?: string | number | bigint;
      after?: string;
      limit?: string | number | bigint;
    };
    result:
      | {
          invoice: Invoice;
        }
      | {
          invoices: Invoice[];
          /**
           * The `after` value for the next page, or null after the last page.
           */
          cursor: string | null;
        };
  };
  "POST /invoices/cancel": {
    params: {
      id: string;
    };
    result: {
      invoice: Invoice;
    };
  };
  "POST /invoices/recheck": {
    params: {
      id: string;
    };
    result: {
      invoice: Invoice;
    };
  };
  "GET /invoices/events": {
    params: {
      after?: string;
      limit?: string | number | bigint;
      redeliver?: string;
    };
    result: {
      invoice_events: InvoiceEvent[];
      cursor: string | null;
    };
  };
  "GET /keys": {
    params: {
      [k: string]: never;
    };
    result: {
      keys: ApiKey[];
    };
  };
  "POST /keys": {
    params: {
      name: string;
      scopes: ("read" | "build" | "submit" | "export" | "approve" | "manage" | "invoices")[];
      calls_per_minute?: number | null;
      daily_limits?: {
        [k: string]: string | number | bigint;
      } | null;
      approval_above?: {
        [k: string]: string | number | bigint;
      } | null;
      allowed_addresses?: string[] | null;
      max_fees?: {
        [k: string]: string | number | bigint;
      } | null;
      /**
       * Ignored, so that a listed key can be sent back as settings.
       */
      id?: unknown;
      /**
       * Ignored, so that a listed key can be sent back as settings.
       */
      created_at?: unknown;
    };
    result: {
      key: ApiKey;
      secret: string;
    };
  };
  "POST /keys/change": {
    params: {
      id: string;
      settings: {
        name: string;
        scopes: ("read" | "build" | "submit" | "export" | "approve" | "manage" | "invoices")[];
        calls_per_minute?: number | null;
        daily_limits?: {
          [k: string]: string | number | bigint;
        } | null;
        approval_above?: {
          [k: string]: string | number | bigint;
        } | null;
        allowed_addresses?: string[] | null;
        max_fees?: {
          [k: string]: string | number | bigint;
        } | null;
        /**
         * Ignored, so that a listed key can be sent back as settings.
         */
        id?: unknown;
        /**
         * Ignored, so that a listed key can be sent back as settings.
         */
        created_at?: unknown;
      };
    };
    result: {
      key: ApiKey;
    };
  };
  "POST /keys/revoke": {
    params: {
      id: string;
    };
    result: {
      key: ApiKey;
    };
  };
  "GET /approvals/pending": {
    params: {
      [k: string]: never;
    };
    result: {
      approvals: Approval[];
    };
  };
  "GET /audit-log": {
    params: {
      from?: string | number | bigint;
      limit?: string | number | bigint;
    };
    result: {
      entries: AuditEntry[];
      length: number;
    };
  };
  "GET /webhooks": {
    params: {
      [k: string]: never;
    };
    result: {
      webhooks: {
        webhook: Webhook;
        progress: WebhookProgress;
      }[];
    };
  };
  "POST /webhooks": {
    params: {
      url: string;
      topic: "deposits" | "withdrawals" | "invoices" | "approvals" | "accounts";
      allow_private?: boolean;
      redirects?: number;
      after?: string | null;
      redeliver?: boolean | null;
    };
    result: {
      webhook: Webhook;
      secret: string;
    };
  };
  "POST /webhooks/remove": {
    params: {
      id: string;
    };
    result: {
      undelivered: {
        count: number | null;
        has_more: boolean;
        after: string;
      };
    };
  };
  "POST /webhooks/rotate": {
    params: {
      id: string;
      overlap_seconds?: number;
    };
    result: {
      secret: string;
    };
  };
  "POST /webhooks/resume": {
    params: {
      id: string;
    };
    result: {
      [k: string]: never;
    };
  };
  "GET /openapi.json": {
    params: {
      [k: string]: never;
    };
    result: {
      openapi: string;
    };
  };
  "GET /invoices/openapi.json": {
    params: {
      [k: string]: never;
    };
    result: {
      openapi: string;
    };
  };
}
export interface Deposit {
  cursor: string;
  account_id: string;
  txo_id: string;
  subaddress_index: string;
  comment: string;
  amount: {
    value: string;
    token_id: string;
  };
  block_index: string;
  /**
   * The block's timestamp in Unix seconds.
   */
  received_at: string | null;
  /**
   * Identifies the deposit on every service.
   */
  public_key: string;
}
export interface WithdrawalEvent {
  /**
   * Identifies a withdrawal's success or one failed attempt. It stays the same after a restore.
   */
  id: string;
  cursor: string;
  account_id: string;
  idempotency_key: string;
  transaction_log_id: string;
  status: "succeeded" | "failed";
  outcome: "paid" | "unpaid";
  failure_reason:
    | "expired"
    | "input_spent"
    | "cancelled"
    | "discarded"
    | "output_taken"
    | "key_reused"
    | "interrupted"
    | "unknown"
    | null;
  payees: {
    address: string;
    amount: {
      value: string;
      token_id: string;
    };
    public_key: string;
  }[];
  /**
   * The fee that was paid, or null if the withdrawal failed or the fee is unknown.
   */
  fee: {
    value: string;
    token_id: string;
  } | null;
  block_index: string | null;
  comment: string;
  /**
   * Unix seconds by the service's clock, or null if it has no record.
   */
  created_at: string | null;
  /**
   * Unix seconds by the service's clock, or null if it has no record.
   */
  submitted_at: string | null;
  /**
   * Unix seconds by the service's clock, or null if it has no record.
   */
  finalized_at: string | null;
}
export interface ApprovalEvent {
  cursor: string;
  id: number;
  by: string;
  payout: Payout;
  /**
   * Milliseconds since the Unix epoch.
   */
  asked_at: number;
  /**
   * Milliseconds since the Unix epoch.
   */
  expires_at: number;
  status: "pending" | "approved" | "refused" | "used" | "expired";
  decided_by?: string;
}
export interface Payout {
  account_id: string;
  idempotency_key?: string;
  payees: {
    address: string;
    amount: {
      value: string;
      token_id: string;
    };
  }[];
  fee?: {
    value: string;
    token_id: string;
  };
  redemption_memo?: string;
  cancels?: string;
}
export interface Approval {
  id: number;
  by: string;
  payout: Payout;
  /**
   * Milliseconds since the Unix epoch.
   */
  asked_at: number;
  /**
   * Milliseconds since the Unix epoch.
   */
  expires_at: number;
  status: "pending" | "approved" | "refused" | "used" | "expired";
  decided_by?: string;
}
export interface Statement {
  first_block_index: string;
  /**
   * The block at which the next statement starts.
   */
  next_block_index: string;
  opening_balances: {
    value: string;
    token_id: string;
  }[];
  movements: {
    id: string;
    block_index: string;
    /**
     * The block's timestamp in Unix seconds.
     */
    time: string | null;
    type: string;
    token_id: string;
    /**
     * The change of the balance before the fee.
     */
    amount: string;
    fee: string | null;
    /**
     * The previous balance plus the amount, minus the fee.
     */
    balance: string;
    subaddress_index: string | null;
    counterparties: string[];
    idempotency_key: string | null;
    comment: string;
  }[];
  closing_balances: {
    value: string;
    token_id: string;
  }[];
}
export interface Invoice {
  /**
   * The invoice's id, which is also the path of its checkout page.
   */
  id: string;
  state: "open" | "partly_paid" | "paid" | "overpaid" | "expired" | "paid_late" | "unknown";
  account_id: string;
  idempotency_key: string;
  reference: string;
  amount: {
    value: string;
    token_id: string;
  };
  /**
   * The sum of the counted deposits, including late ones.
   */
  received: {
    value: string;
    token_id: string;
  };
  expires_at: string;
  /**
   * The time at which the shop cancelled the invoice. It does not affect `state`.
   */
  cancelled_at: string | null;
  first_block_index: string;
  /**
   * Whether the service would find a new payment without a recheck.
   */
  is_watched: boolean;
  /**
   * The invoice's checkout page, if the service serves those pages.
   */
  checkout_url: string | null;
  return_url: string | null;
  subaddress_index: string;
  address: string;
  payment_request: string;
  /**
   * The payment request as a mob: URI.
   */
  link: string;
  deposits: {
    public_key: string;
    amount: {
      value: string;
      token_id: string;
    };
    block_index: string;
    received_at: string | null;
    /**
     * False for a deposit in another token.
     */
    is_counted: boolean;
    is_late: boolean;
  }[];
}
export interface InvoiceEvent {
  /**
   * The id by which receivers detect duplicates.
   */
  id: string;
  cursor: string;
  cause: "deposit" | "expiry";
  invoice: Invoice;
}
export interface ApiKey {
  id: string;
  name: string;
  scopes: ("read" | "build" | "submit" | "export" | "approve" | "manage" | "invoices")[];
  calls_per_minute?: number;
  daily_limits?: {
    [k: string]: string;
  };
  approval_above?: {
    [k: string]: string;
  };
  allowed_addresses?: string[];
  max_fees?: {
    [k: string]: string;
  };
  /**
   * Milliseconds since the Unix epoch.
   */
  created_at: number;
  /**
   * Milliseconds since the Unix epoch.
   */
  revoked_at?: number;
}
export interface AuditEntry {
  position: number;
  /**
   * Milliseconds since the Unix epoch.
   */
  at: number;
  by: string;
  action:
    | "called"
    | "payout_allowed"
    | "payout_void"
    | "payout_refused"
    | "cancellation_requested"
    | "outflow_found"
    | "approval_asked"
    | "approval_given"
    | "approval_refused"
    | "key_created"
    | "key_changed"
    | "key_revoked"
    | "webhook_added"
    | "webhook_removed"
    | "webhook_resumed";
  method?: string;
  refusal?: string;
  payout?: Payout;
  approval?: number;
  event?: number;
  subject?: string;
}
export interface Webhook {
  id: string;
  url: string;
  topic: "deposits" | "withdrawals" | "invoices" | "approvals" | "accounts";
  allow_private: boolean;
  redirects: number;
  /**
   * Milliseconds since the Unix epoch.
   */
  created_at: number;
}
export interface WebhookProgress {
  cursor?: string;
  /**
   * Milliseconds since the Unix epoch.
   */
  delivered_at?: number;
  failures: number;
  /**
   * Milliseconds since the Unix epoch.
   */
  failing_since?: number;
  /**
   * Milliseconds since the Unix epoch.
   */
  next_attempt_at?: number;
  last_failure?: string;
  is_stopped: boolean;
}
