// Generated from the wallet service's schemas. To update it, run: npm run generate

export interface Methods {
  get_accounts: {
    params: {
      /**
       * The number of entries to skip. Default: 0.
       */
      offset?: number;
      /**
       * The maximum number of entries to return. Default: all.
       */
      limit?: number;
    };
    result: {
      /**
       * The keys of `account_map`, in the order of the list.
       */
      account_ids: string[];
      /**
       * The listed entries, keyed by their id or, for addresses, by their Base58 code.
       */
      account_map: {
        [k: string]: Account;
      };
    };
  };
  get_account_status: {
    params: {
      /**
       * The `id` that was returned when the account was created or imported.
       */
      account_id: string;
    };
    result: {
      /**
       * The account's current settings and scan position, without its keys.
       */
      account: Account;
      /**
       * The network's last known block count, or 0 in offline mode.
       */
      network_block_height: string;
      /**
       * The number of blocks in the service's ledger, or that Fog has served to it.
       */
      local_block_height: string;
      /**
       * The balances by token id, in smallest units.
       */
      balance_per_token: {
        [k: string]: Balance;
      };
      /**
       * The unmoved invoice funds, in smallest units by token id. The recovery phrase finds them only if a payment's memo has the invoice's request id.
       */
      backup_only_per_token?: {
        [k: string]: string;
      };
      /**
       * The payments that the balances include. Absent if the service has a ledger.
       */
      coverage?: Coverage;
      /**
       * The block at which this account's scan cannot continue, and the fix. Other accounts are not affected.
       */
      stalled_scan?: {
        /**
         * The index of the block that the scan cannot read.
         */
        block_index: string;
        /**
         * A description of the problem and its fix.
         */
        reason: string;
      };
    };
  };
  create_account: {
    params: {
      /**
       * Your label for the account, of at most 10,000 characters. Default: empty.
       */
      name?: string;
      /**
       * Whether every payment must specify `spend_subaddress`. Such an account cannot create invoices. Default: false.
       */
      require_spend_subaddress?: boolean;
      /**
       * The Fog service that the account's addresses name. A new account in a service without a ledger defaults to the network's. An import has no default, and needs the original settings.
       */
      fog_info?: {
        /**
         * The Fog report server, as `fog://HOST` or `insecure-fog://HOST`. An empty string means no Fog.
         */
        report_url: string;
        /**
         * The id of the report to use on that server. Default: empty.
         */
        report_id?: string;
        /**
         * The Fog authority's public key, as a DER SubjectPublicKeyInfo in base64.
         */
        authority_spki: string;
      };
    };
    result: {
      /**
       * The account's current settings and scan position, without its keys.
       */
      account: Account;
    };
  };
  import_account: {
    params: {
      /**
       * The recovery phrase, with spaces between its words.
       */
      mnemonic: string;
      /**
       * Your label for the account, of at most 10,000 characters. Default: empty.
       */
      name?: string;
      /**
       * Whether every payment must specify `spend_subaddress`. Such an account cannot create invoices. Default: false.
       */
      require_spend_subaddress?: boolean;
      /**
       * The block at which the scan starts. It must not be later than the account's first payment. Default: 0.
       */
      first_block_index?: string | number | bigint;
      /**
       * A number above the highest index, to recover an account whose addresses you assigned by `subaddress_index`. The service tracks every subaddress below it. Use it instead of `next_subaddress_index`.
       */
      subaddress_index_limit?: string | number | bigint;
      /**
       * The index below which all addresses count as assigned, at most 10,000,000. Default: 2, and the account assigns no address sequentially before its first scan has finished.
       */
      next_subaddress_index?: string | number | bigint;
      /**
       * The Fog service that the account's addresses name. A new account in a service without a ledger defaults to the network's. An import has no default, and needs the original settings.
       */
      fog_info?: {
        /**
         * The Fog report server, as `fog://HOST` or `insecure-fog://HOST`. An empty string means no Fog.
         */
        report_url: string;
        /**
         * The id of the report to use on that server. Default: empty.
         */
        report_id?: string;
        /**
         * The Fog authority's public key, as a DER SubjectPublicKeyInfo in base64.
         */
        authority_spki: string;
      };
    };
    result: {
      /**
       * The account's current settings and scan position, without its keys.
       */
      account: Account;
    };
  };
  assign_address_for_account: {
    params: {
      /**
       * The `id` that was returned when the account was created or imported.
       */
      account_id: string;
      /**
       * Your label, such as a customer's id, of at most 10,000 characters. The address's deposits report it as `comment`. Default: empty.
       */
      metadata?: string;
      /**
       * The index to assign, which makes the call safe to repeat. By default, the next index is assigned. One account cannot mix both kinds of assignment, except to repeat those that a restore or an import has lost.
       */
      subaddress_index?: string | number | bigint;
    };
    result: {
      /**
       * The assigned address, with its account, index and metadata.
       */
      address: Address;
    };
  };
  get_addresses: {
    params: {
      /**
       * Selects one account by its `id`. By default, all accounts are included.
       */
      account_id?: string;
      /**
       * The number of entries to skip. Default: 0.
       */
      offset?: number;
      /**
       * The maximum number of entries to return. Default: all.
       */
      limit?: number;
    };
    result: {
      /**
       * The keys of `address_map`, in the order of the list.
       */
      public_addresses: string[];
      /**
       * The listed entries, keyed by their id or, for addresses, by their Base58 code.
       */
      address_map: {
        [k: string]: Address;
      };
    };
  };
  build_and_submit_transaction: {
    params: {
      /**
       * The `id` of the paying account.
       */
      account_id: string;
      /**
       * The ids of the exact outputs to spend, at most 16. By default, the service selects them.
       *
       * @maxItems 16
       */
      input_txo_ids?: string[];
      /**
       * The network fee, in smallest units. Default: the network's minimum.
       */
      fee_value?: string | number | bigint;
      /**
       * The fee's token. It must be the payment's token, which is the default.
       */
      fee_token_id?: string | number | bigint;
      /**
       * The first block that can no longer contain the transaction. If it is omitted or 0, the transaction expires within 50 blocks, or 10,000 if it is built for offline signing. It is lowered to the expiry of any Fog key that the transaction uses, and nodes reject a value more than 20,160 blocks ahead.
       */
      tombstone_block?: string | number | bigint;
      /**
       * The value above which an output is not selected as an input, in smallest units. Default: no limit.
       */
      max_spendable_value?: string | number | bigint;
      /**
       * The block version that you expect. The call fails if the network has another one.
       */
      block_version?: string | number | bigint;
      /**
       * An assigned Base58 address whose outputs alone fund the payment, and which receives the change. By default, the whole account funds it.
       */
      spend_subaddress?: string;
      /**
       * The key that identifies the payment. Each key pays at most once from each account. Without one, a retry can pay again.
       */
      idempotency_key?: string;
      /**
       * Up to 15 pairs of a Base58 address and an amount, to pay several payees in one transaction.
       *
       * @maxItems 15
       */
      addresses_and_amounts?: [string, Amount][];
      /**
       * The payee's public address, in Base58.
       */
      recipient_public_address?: string;
      /**
       * The amount that `recipient_public_address` receives. The fee is charged in addition.
       */
      amount?: Amount;
      /**
       * The subaddress that the payee's memo names as the sender. Default: `spend_subaddress`, or else the main address.
       */
      sender_memo_credential_subaddress_index?: string | number | bigint;
      /**
       * A 64-bit number for the payee's memo, such as the id in a payment request. Default: none.
       */
      payment_request_id?: string | number | bigint;
      /**
       * A note of at most 10,000 characters for the payment's log. The payee does not see it. Default: empty.
       */
      comment?: string;
    };
    result: {
      /**
       * The payment's log, which is usually still pending.
       */
      transaction_log: TransactionLog;
      /**
       * The signed transaction, or null if it is not available, for example because the key was paid elsewhere or before a restore.
       */
      tx_proposal: TxProposal | null;
    };
  };
  build_and_submit_sweep: {
    params: {
      /**
       * The `id` of the paying account.
       */
      account_id: string;
      /**
       * The payee's public address, in Base58.
       */
      recipient_public_address: string;
      /**
       * The key that identifies the sweep. Repeating it resumes an interrupted sweep with its original amount, and pays at most once.
       */
      idempotency_key: string;
      /**
       * The token to sweep. Default: 0, which is MOB.
       */
      token_id?: string | number | bigint;
      /**
       * The balance that remains after all fees, in smallest units. Default: 0.
       */
      reserve_value?: string | number | bigint;
      /**
       * The highest fee for each transaction, in smallest units. Default: none.
       */
      max_fee_value?: string | number | bigint;
      /**
       * A note of at most 10,000 characters for the payment's log. The payee does not see it. Default: empty.
       */
      comment?: string;
      /**
       * Whether to return only a quote, and send and reserve nothing. Default: false.
       */
      dry_run?: boolean;
    };
    result: {
      /**
       * The log of the payment that follows the merges. In a dry run, it is null unless the key already has a payment.
       */
      transaction_log: TransactionLog | null;
      /**
       * The amounts that the sweep would still pay, which are zero if it has succeeded. Present only in a dry run.
       */
      quote?: SweepQuote;
    };
  };
  cancel_transaction: {
    params: {
      /**
       * The `id` of the paying account.
       */
      account_id: string;
      /**
       * The `id` of the payment's log. Specify it or `idempotency_key`.
       */
      transaction_log_id?: string;
      /**
       * The key of the payment to cancel. Specify it or `transaction_log_id`. If you send both, they must identify the same payment.
       */
      idempotency_key?: string;
      /**
       * Whether to bar the key permanently and send a cancellation, even if the payment has failed or is unknown to this store. Use it before a refund. Default: false.
       */
      final?: boolean;
      /**
       * The token of the cancellation's fee. It requires `final`. It defaults to that of an earlier cancellation of the key, then to the payment's token, and otherwise to 0.
       */
      fee_token_id?: string | number | bigint;
      /**
       * The assigned Base58 address that pays the fee and receives the change if the service has no record of the payment. An account with `require_spend_subaddress` defaults to its main address. It requires `final`.
       */
      spend_subaddress?: string;
      /**
       * The highest fee to pay for the cancellation, in smallest units of the fee's token. The call fails with `FeeTooHigh` if the network requires more.
       */
      max_fee_value?: string | number | bigint;
      /**
       * Whether to return only the fee, and stop and send nothing. It fails if the payment cannot be cancelled. Default: false.
       */
      dry_run?: boolean;
    };
    result: {
      /**
       * `paid`: the payment is in the ledger. `unknown`: it may still be made. `unpaid`: it cannot be made without a new request, which alone does not permit a refund.
       */
      outcome: "paid" | "unknown" | "unpaid";
      /**
       * Whether the ledger contains the cancellation, so that the key can never pay. Only this permits a refund.
       */
      is_cancelled: boolean;
      /**
       * The payment's log, or null if the payment has never had a transaction in this store.
       */
      transaction_log: TransactionLog | null;
      /**
       * The log of the transaction that cancels the payment, or null if there is none.
       */
      cancellation_log: TransactionLog | null;
      /**
       * The cancellation's fee in smallest units, or 0 if none was needed. In a dry run, it is the most that the call would cost now.
       */
      fee_amount: Amount;
    };
  };
  get_transaction_log: {
    params: {
      /**
       * The log's `id`. Without it, `account_id` and `idempotency_key` are required.
       */
      transaction_log_id?: string;
      /**
       * The `id` of the paying account.
       */
      account_id?: string;
      /**
       * The key that identifies the payment. Each key pays at most once from each account.
       */
      idempotency_key?: string;
    };
    result: {
      /**
       * The log of the payment's latest attempt.
       */
      transaction_log: TransactionLog;
    };
  };
  get_transaction_logs: {
    params: {
      /**
       * Selects one account by its `id`. By default, all accounts are included.
       */
      account_id?: string;
      /**
       * Selects the logs that currently have this `status`. Default: all statuses.
       */
      status?: "built" | "pending" | "succeeded" | "failed";
      /**
       * Selects the logs with this key. An account has one log for each key, which describes the latest attempt.
       */
      idempotency_key?: string;
      /**
       * The lowest `submitted_block_index` to include.
       */
      min_block_index?: string | number | bigint;
      /**
       * The highest `submitted_block_index` to include.
       */
      max_block_index?: string | number | bigint;
      /**
       * The number of entries to skip. Default: 0.
       */
      offset?: number;
      /**
       * The maximum number of entries to return. Default: all.
       */
      limit?: number;
    };
    result: {
      /**
       * The keys of `transaction_log_map`, in the order of the list.
       */
      transaction_log_ids: string[];
      /**
       * The listed entries, keyed by their id or, for addresses, by their Base58 code.
       */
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
      /**
       * The release as a semantic version, such as `0.9.0`.
       */
      string: string;
      /**
       * The major, minor and patch numbers, and then the prerelease label or an empty string.
       */
      number: string[];
      /**
       * The source commit, or an empty string if it is unknown.
       */
      commit: string;
    };
  };
}
export interface Account {
  /**
   * The hex identifier to pass as `account_id`. It derives from the account's keys and Fog settings.
   */
  id: string;
  /**
   * Your label for the account, or an empty string.
   */
  name: string;
  /**
   * 1 for keys that derive from legacy root entropy, or 2 for a recovery phrase.
   */
  key_derivation_version: string;
  /**
   * The account's default public address (subaddress 0), in Base58.
   */
  main_address: string;
  /**
   * The index of the next address that is assigned without a `subaddress_index`.
   */
  next_subaddress_index: string;
  /**
   * The block at which the account's scan starts. Earlier payments are not found.
   */
  first_block_index: string;
  /**
   * The next block to scan, which is also the block count that the balances apply to.
   */
  next_block_index: string;
  /**
   * Always false. It exists for full-service clients.
   */
  recovery_mode: boolean;
  /**
   * Whether the account's addresses name a Fog service.
   */
  fog_enabled: boolean;
  /**
   * Whether the service lacks the spend key, so that payments need an offline signer or a hardware wallet.
   */
  view_only: boolean;
  /**
   * Whether a Ledger device signs the account's payments.
   */
  managed_by_hardware_wallet: boolean;
  /**
   * Whether every payment from the account must specify `spend_subaddress`.
   */
  require_spend_subaddress: boolean;
}
export interface Balance {
  /**
   * The most that one payment can send after its fee, in smallest units. A transaction spends at most 16 outputs.
   */
  max_spendable: string;
  /**
   * The received funds that may have been spent, for example because a view-only account lacks their key images, in smallest units.
   */
  unverified: string;
  /**
   * The available funds, excluding `pending` and `unverified` ones, in smallest units.
   */
  unspent: string;
  /**
   * The value of the outputs that pending transactions spend, including their future change, in smallest units.
   */
  pending: string;
  /**
   * The total of all outputs that the account has spent, in smallest units.
   */
  spent: string;
  /**
   * The total of the outputs that the account has sent to others, in smallest units.
   */
  secreted: string;
  /**
   * The funds on subaddresses that the account does not track, in smallest units. Assign those addresses to spend them.
   */
  orphaned: string;
}
export interface Coverage {
  /**
   * The payments that the balance includes. `allBlocks`: all. `fromBlock`: all from `first_block_index` on. `fogOnly`: those to Fog addresses. `recovered`: those to Fog addresses, and all from `first_block_index` to `block_count` - 1.
   */
  kind: "allBlocks" | "fromBlock" | "fogOnly" | "recovered";
  /**
   * The first block that was scanned in full, or null unless `kind` is `fromBlock` or `recovered`.
   */
  first_block_index: string | null;
  /**
   * The block count at which the recovery scan ended, or null unless `kind` is `recovered`.
   */
  block_count: string | null;
  /**
   * False if payments may be missed, because the account has no Fog, a Fog other than the one that the service trusts, or more subaddresses than the service can search.
   */
  tracks_all_addresses: boolean;
  /**
   * Whether Fog has lost or withheld a record, so that a payment may be missing. Call `recover_account` to find it.
   */
  has_missing_records: boolean;
  /**
   * The number of invoices that the service stopped watching early because the account was full, and has not rechecked.
   */
  dropped_invoice_count: string;
  /**
   * The progress of the recovery scan, or null if none is running.
   */
  recovery: {
    /**
     * The block count that the scan has reached.
     */
    scanned_block_count: string;
    /**
     * The block count at which the scan ends.
     */
    target_block_count: string;
  } | null;
}
export interface Address {
  /**
   * The address to give to a payer, in Base58.
   */
  public_address_b58: string;
  /**
   * The `id` of the account that owns the address.
   */
  account_id: string;
  /**
   * Your label for the address, or an empty string. Its deposits report it as `comment`.
   */
  metadata: string;
  /**
   * The address's index within its account, by which deposits identify it.
   */
  subaddress_index: string;
}
export interface Amount {
  /**
   * The quantity in the token's smallest unit, as a decimal string. One MOB is 10^12 units.
   */
  value: string;
  /**
   * The token's id, such as 0 for MOB.
   */
  token_id: string;
}
export interface TransactionLog {
  /**
   * The hex identifier to pass as `transaction_log_id`.
   */
  id: string;
  /**
   * The `id` of the paying account.
   */
  account_id: string;
  /**
   * The outputs that the transaction spends.
   */
  input_txos: LoggedInput[];
  /**
   * The outputs that the transaction creates for its payees.
   */
  output_txos: LoggedOutput[];
  /**
   * The outputs that return change to the paying account.
   */
  change_txos: LoggedOutput[];
  /**
   * The amounts for the payees, without change and fee, in smallest units by token id.
   */
  value_map: {
    [k: string]: string;
  };
  /**
   * The network fee in smallest units, or null if another wallet built the transaction and no memo records its fee.
   */
  fee_amount: Amount | null;
  /**
   * The block count at submission, or null if the service has no record of a submission.
   */
  submitted_block_index: string | null;
  /**
   * The index of the first block that can no longer contain the transaction, or null if it is unknown.
   */
  tombstone_block_index: string | null;
  /**
   * The index of the block that contains the payment, or null unless it has succeeded.
   */
  finalized_block_index: string | null;
  /**
   * `built`: the transaction has not been submitted. `pending`: its outcome is not final. `succeeded`: it is in the ledger, which is final. `failed`: it can never enter the ledger, but its idempotency key can still pay, unless `is_cancelled` is true.
   */
  status: "built" | "pending" | "succeeded" | "failed";
  /**
   * Always null, as in full-service. Use `submitted_at`.
   */
  sent_time: string | null;
  /**
   * The note that was stored with the payment, or an empty string. The payee does not see it.
   */
  comment: string;
  /**
   * The key that identifies the payment. Each key pays at most once from each account.
   */
  idempotency_key: string;
  /**
   * `paid`: the payment is in the ledger. `unknown`: it may still be made. `unpaid`: it cannot be made without a new request, which alone does not permit a refund.
   */
  outcome: "paid" | "unknown" | "unpaid";
  /**
   * The time of the payment's creation, in Unix seconds by the service's clock, or null if this store did not record it.
   */
  created_at: string | null;
  /**
   * The time of the payment's submission, in Unix seconds by the service's clock, or null if this store did not record it.
   */
  submitted_at: string | null;
  /**
   * The time of the payment's final status, in Unix seconds by the service's clock, or null if this store did not record it.
   */
  finalized_at: string | null;
  /**
   * The cause of a failure, or null for any other status. `expired`: the ledger reached the transaction's tombstone block. `input_spent`: another transaction spent one of its inputs. `cancelled`: the ledger contains its cancellation, so the key can never pay. `discarded`: the payment was discarded before it left the service. `output_taken`: another transaction created an output with one of its public keys. `key_reused`: the idempotency key has paid with other terms, so check the statement. `interrupted`: the call ended while it was waiting for change. `unknown`: the failure was migrated or imported without a reason.
   */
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
  /**
   * Whether a caller has stopped the payment, and it has been neither paid nor requested again since. It does not permit a refund.
   */
  is_cancel_requested: boolean;
  /**
   * Present while a failed payment reads as `pending` after a restore, because the lost service may have retried it.
   */
  doubt?: RestoreDoubt;
  /**
   * True if the ledger contains the payment's cancellation, so that its key can never pay. Only this permits a refund.
   */
  is_cancelled?: boolean;
  /**
   * The idempotency key of the payment that this transaction cancels. Absent unless the log is a cancellation, which pays only its fee.
   */
  cancels?: string;
}
export interface LoggedInput {
  /**
   * The output's id in the service, as `get_txo` accepts it.
   */
  txo_id: string;
  /**
   * A copy of `txo_id`, for full-service clients.
   */
  txo_id_hex: string;
  /**
   * The output's value in smallest units, and its token.
   */
  amount: Amount;
}
export interface LoggedOutput {
  /**
   * The output's id in the service, as `get_txo` accepts it.
   */
  txo_id: string;
  /**
   * A copy of `txo_id`, for full-service clients.
   */
  txo_id_hex: string;
  /**
   * The output's public key in hex, which is unique in the ledger.
   */
  public_key: string;
  /**
   * The output's value in smallest units, and its token.
   */
  amount: Amount;
  /**
   * The address that receives the output, in Base58.
   */
  recipient_public_address_b58: string;
}
export interface RestoreDoubt {
  /**
   * Whether the payment had already failed in the backup. If so, repeating its request builds nothing until the doubt ends.
   */
  had_failed_in_backup: boolean;
  /**
   * The block at which the doubt ends. It can increase until the service has seen a new block.
   */
  end_block_index: string;
}
export interface TxProposal {
  /**
   * The outputs that the transaction spends.
   */
  input_txos: InputTxo[];
  /**
   * The outputs that the transaction creates for its payees.
   */
  payload_txos: OutputTxo[];
  /**
   * The outputs that return change to the paying account.
   */
  change_txos: OutputTxo[];
  /**
   * The network fee, in smallest units.
   */
  fee_amount: Amount;
  /**
   * The index of the first block that can no longer contain the transaction.
   */
  tombstone_block_index: string;
  /**
   * The signed `Tx` protobuf message, in hex. Anyone who has it can submit it.
   */
  tx_proto: string;
}
export interface InputTxo {
  /**
   * The output as a `TxOut` protobuf message, in hex.
   */
  tx_out_proto: string;
  /**
   * The output's public key in hex, which is unique in the ledger.
   */
  tx_out_public_key: string;
  /**
   * The output's value in smallest units, and its token.
   */
  amount: Amount;
  /**
   * The index of the address that received the output.
   */
  subaddress_index: string;
  /**
   * The 32 bytes that mark the output as spent in the ledger, in hex, or null if they are unknown.
   */
  key_image: string | null;
}
export interface OutputTxo {
  /**
   * The output as a `TxOut` protobuf message, in hex.
   */
  tx_out_proto: string;
  /**
   * The output's public key in hex, which is unique in the ledger.
   */
  tx_out_public_key: string;
  /**
   * The output's value in smallest units, and its token.
   */
  amount: Amount;
  /**
   * The address that receives the output, in Base58.
   */
  recipient_public_address_b58: string;
  /**
   * The 32 bytes that prove to the recipient who created the output, in hex.
   */
  confirmation_number: string;
  /**
   * The 32-byte secret that decrypts the output's amount and memo, in hex.
   */
  shared_secret: string;
}
export interface SweepQuote {
  /**
   * The token's id, such as 0 for MOB.
   */
  token_id: string;
  /**
   * The value that the payee would receive, in smallest units.
   */
  amount: string;
  /**
   * The fee of each transaction, in smallest units.
   */
  fee: string;
  /**
   * The number of merge transactions before the payment. Each takes at least one block.
   */
  merges: string;
  /**
   * The amount plus all fees, which would leave the account, in smallest units.
   */
  total: string;
}
export interface Routes {
  "GET /deposits": {
    params: {
      /**
       * The `cursor` of the last event that you have processed. By default, the feed starts at its first event.
       */
      after?: string;
      /**
       * The maximum number of entries in a page. The default is 100, and values above 1,000 count as 1,000.
       */
      limit?: string | number | bigint;
      /**
       * `true` starts at the first event if `after` cannot be resumed, for example after a restore. Events keep their ids. It has no effect on a valid cursor, or while the service is catching up. It does not wait for an account that is scanning old blocks, whose events are appended later, unless that is an import or a rescan and no other account is current. Default: `false`.
       */
      redeliver?: string;
    };
    result: {
      /**
       * The events that follow `after`, in the order of the feed.
       */
      deposits: Deposit[];
      /**
       * The `after` value for the next request. It is null if the page is empty and started at the beginning.
       */
      cursor: string | null;
    };
  };
  "GET /deposits/uncertain": {
    params: {
      /**
       * The `cursor` of the last event that you have processed. By default, the feed starts at its first event.
       */
      after?: string;
      /**
       * The maximum number of entries in a page. The default is 100, and values above 1,000 count as 1,000.
       */
      limit?: string | number | bigint;
    };
    result: {
      /**
       * The outputs that may be change, so they must not be credited automatically. Their cursors are valid only for this route.
       */
      deposits: {
        /**
         * An opaque position in the feed. Store it after you have processed this event, and pass it as `after` to resume.
         */
        cursor: string;
        /**
         * The `id` of the receiving account.
         */
        account_id: string;
        /**
         * The output's id in the service, as `get_txo` accepts it. It differs between a service over Fog and one with a ledger, so identify a deposit by `public_key`.
         */
        txo_id: string;
        /**
         * The index of the receiving address. All accounts use the same indices, so also check `account_id`. A gift that is claimed to the change address has the index 18446744073709551614.
         */
        subaddress_index: string;
        /**
         * The `metadata` of the receiving address, or an empty string.
         */
        comment: string;
        /**
         * The value received, in smallest units. An address can receive any token, so check `token_id` before you credit it.
         */
        amount: {
          /**
           * The quantity in the token's smallest unit, as a decimal string. One MOB is 10^12 units.
           */
          value: string;
          /**
           * The token's id, such as 0 for MOB.
           */
          token_id: string;
        };
        /**
         * The index of the block that contains the output.
         */
        block_index: string;
        /**
         * The block's timestamp in Unix seconds, or null if the service has none. With `--watcher-db`, a deposit waits up to 10 seconds for it.
         */
        received_at: string | null;
        /**
         * The output's public key in hex. It identifies the deposit on every service, so credit each one only once.
         */
        public_key: string;
        /**
         * `unknown_spends`: the account may have spent outputs whose key images are unknown. `ambiguous`: the account spent funds in the same block, and the ledger does not show which output is the change.
         */
        reason: "unknown_spends" | "ambiguous";
      }[];
      /**
       * The `after` value for the next request. It is null if the page is empty and started at the beginning.
       */
      cursor: string | null;
    };
  };
  "GET /withdrawals": {
    params: {
      /**
       * The `cursor` of the last event that you have processed. By default, the feed starts at its first event.
       */
      after?: string;
      /**
       * The maximum number of entries in a page. The default is 100, and values above 1,000 count as 1,000.
       */
      limit?: string | number | bigint;
      /**
       * `true` starts at the first event if `after` cannot be resumed, for example after a restore. Events keep their ids. It has no effect on a valid cursor, or while the service is catching up. It does not wait for an account that is scanning old blocks, whose events are appended later, unless that is an import or a rescan and no other account is current. Default: `false`.
       */
      redeliver?: string;
    };
    result: {
      /**
       * The events that follow `after`, in the order of the feed.
       */
      withdrawals: WithdrawalEvent[];
      /**
       * The `after` value for the next request. It is null if the page is empty and started at the beginning.
       */
      cursor: string | null;
    };
  };
  "GET /approvals": {
    params: {
      /**
       * The `cursor` of the last event that you have processed. By default, the feed starts at its first event.
       */
      after?: string;
      /**
       * The maximum number of entries in a page. The default is 100, and values above 1,000 count as 1,000.
       */
      limit?: string | number | bigint;
      /**
       * `true` starts at the first event if `after` cannot be resumed, for example after a restore. Events keep their ids. It has no effect on a valid cursor, or while the service is catching up. It does not wait for an account that is scanning old blocks, whose events are appended later, unless that is an import or a rescan and no other account is current. Default: `false`.
       */
      redeliver?: string;
    };
    result: {
      /**
       * The events that follow `after`, in the order of the feed.
       */
      approvals: ApprovalEvent[];
      /**
       * The `after` value for the next request. It is null if the page is empty and started at the beginning.
       */
      cursor: string | null;
    };
  };
  "POST /approvals": {
    params: {
      /**
       * The `id` of the approval request.
       */
      id: number;
      /**
       * True to approve the payment, or false to reject it. An approved payment is sent when its request is repeated. Rejecting a rebuild or a pending payment stops that payment, but sends no cancellation, so an earlier transaction can still land. To finish cancelling it, call `cancel_transaction` with `final`.
       */
      approve: boolean;
    };
    result: {
      /**
       * The request after the decision.
       */
      approval: Approval;
    };
  };
  "GET /statement": {
    params: {
      /**
       * The `id` that was returned when the account was created or imported.
       */
      account_id: string;
      /**
       * The inclusive start: a block index, or a UTC date such as 2026-01-31. Default: the start of the account's history.
       */
      from?: string;
      /**
       * The inclusive end: a block index, or a UTC date such as 2026-01-31. By default, or if the period has not ended, it is the last synced block.
       */
      to?: string;
      /**
       * `json` (the default) has amounts in smallest units, and `csv` has exact decimals.
       *
       * @default "json"
       */
      format?: "json" | "csv";
      /**
       * The number format of a CSV statement: `point` (the default), or `comma` with semicolons between cells. Use `comma` if your spreadsheet reads 1.125 as 1125.
       */
      decimal_separator?: "point" | "comma";
    };
    result: Statement;
  };
  "POST /invoices": {
    params: {
      /**
       * The `id` of the receiving account.
       */
      account_id: string;
      /**
       * A value of at most 200 characters that is unique to this invoice within its account, such as your order's id. Repeating it with other terms fails with `InvoiceConflict`.
       */
      idempotency_key: string;
      /**
       * The amount to request, which must be above 0.
       */
      amount: {
        /**
         * The quantity in the token's smallest unit, as a decimal string. One MOB is 10^12 units.
         */
        value: string | number | bigint;
        /**
         * The token's id, such as 0 for MOB.
         */
        token_id: string | number | bigint;
      };
      /**
       * The number of seconds from the first request until a payment is late, at most 366 days. Specify exactly one of `expires_in` and `expires_at`.
       */
      expires_in?: string | number | bigint;
      /**
       * The time from which a payment is late, in Unix seconds. Use it instead of `expires_in`.
       */
      expires_at?: string | number | bigint;
      /**
       * An `http` or `https` page of your shop, to which the checkout page links. Default: no link.
       */
      return_url?: string | null;
      /**
       * The `cancelled_at` of an earlier response, in Unix seconds. It restores the cancellation during a recovery, even if the invoice was paid afterwards.
       */
      cancelled_at?: string | number | bigint | null;
      /**
       * The text that the payer sees, of at most 200 characters. Default: empty.
       *
       * @default ""
       */
      reference?: string;
      /**
       * The first block that can contain a payment to this invoice. Required if the account was imported with a first block above 0.
       */
      first_block_index?: string | number | bigint;
    };
    result: {
      /**
       * The invoice in its current state.
       */
      invoice: Invoice;
    };
  };
  "GET /invoices": {
    params: {
      /**
       * Selects one invoice instead of a page. It cannot be combined with another parameter.
       */
      id?: string;
      /**
       * Selects the invoices that currently have this `state`. Default: all states.
       */
      state?: "open" | "partly_paid" | "paid" | "overpaid" | "expired" | "paid_late" | "unknown";
      /**
       * The earliest expiry to include, in Unix seconds.
       */
      expires_from?: string | number | bigint;
      /**
       * The earliest expiry to exclude, in Unix seconds.
       */
      expires_before?: string | number | bigint;
      /**
       * The `cursor` of the previous page. By default, the list starts at the latest expiry.
       */
      after?: string;
      /**
       * The maximum number of entries in a page. The default is 100, and values above 1,000 count as 1,000.
       */
      limit?: string | number | bigint;
    };
    result:
      | {
          /**
           * The invoice in its current state.
           */
          invoice: Invoice;
        }
      | {
          /**
           * One page of invoices, latest expiry first.
           */
          invoices: Invoice[];
          /**
           * The `after` value for the next page, or null after the last page.
           */
          cursor: string | null;
        };
  };
  "POST /invoices/cancel": {
    params: {
      /**
       * The `id` that was returned when the invoice was created.
       */
      id: string;
    };
    result: {
      /**
       * The invoice in its current state.
       */
      invoice: Invoice;
    };
  };
  "POST /invoices/recheck": {
    params: {
      /**
       * The `id` that was returned when the invoice was created.
       */
      id: string;
    };
    result: {
      /**
       * The invoice in its current state.
       */
      invoice: Invoice;
    };
  };
  "GET /invoices/events": {
    params: {
      /**
       * The `cursor` of the last event that you have processed. By default, the feed starts at its first event.
       */
      after?: string;
      /**
       * The maximum number of entries in a page. The default is 100, and values above 1,000 count as 1,000.
       */
      limit?: string | number | bigint;
      /**
       * `true` starts at the first event if `after` cannot be resumed, for example after a restore. Events keep their ids. It has no effect on a valid cursor, or while the service is catching up. It does not wait for an account that is scanning old blocks, whose events are appended later, unless that is an import or a rescan and no other account is current. Default: `false`.
       */
      redeliver?: string;
    };
    result: {
      /**
       * The events that follow `after`, in the order of the feed.
       */
      invoice_events: InvoiceEvent[];
      /**
       * The `after` value for the next request. It is null if the page is empty and started at the beginning.
       */
      cursor: string | null;
    };
  };
  "GET /keys": {
    params: {
      [k: string]: never;
    };
    result: {
      /**
       * All API keys, including revoked ones, without their secrets.
       */
      keys: ApiKey[];
    };
  };
  "POST /keys": {
    params: {
      /**
       * A label of 1 to 100 characters, such as the name of the key's holder.
       */
      name: string;
      /**
       * The key's permissions. `read`: queries and feeds. `build`: building signed transactions, which can spend funds, assigning addresses, creating invoices and changing account settings. `submit`: paying and cancelling. `export`: creating, importing, exporting and removing accounts. `approve`: approving the payments of other keys. `manage`: API keys, webhooks and the audit log. `invoices`: only the invoice routes.
       *
       * @maxItems 32
       */
      scopes: ("read" | "build" | "submit" | "export" | "approve" | "manage" | "invoices")[];
      /**
       * The rate above which calls are rejected with status 429. `cancel_transaction` has separate allowances. Default: no limit.
       */
      calls_per_minute?: number | null;
      /**
       * The most that the key may spend per UTC day, in smallest units by token id. It may spend nothing in other tokens. Default: no limit.
       */
      daily_limits?: {
        [k: string]: string | number | bigint;
      } | null;
      /**
       * The amount, including the fee, above which a payment needs another key's approval, in smallest units by token id. In other tokens, every payment needs one. Default: no approvals.
       */
      approval_above?: {
        [k: string]: string | number | bigint;
      } | null;
      /**
       * The Base58 addresses that the key may pay, in addition to the paying account's own. Default: any address.
       */
      allowed_addresses?: string[] | null;
      /**
       * The highest fee of one transaction, in smallest units by token id. Default: ten times the network's minimum for a restricted key.
       */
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
      /**
       * The API key's current settings, without its secret.
       */
      key: ApiKey;
      /**
       * The value for the `X-API-KEY` header. It cannot be retrieved later.
       */
      secret: string;
    };
  };
  "POST /keys/change": {
    params: {
      /**
       * The key's public identifier, which is not its secret.
       */
      id: string;
      /**
       * The settings to change. To remove a limit, set it to `null`.
       */
      settings: {
        /**
         * A label of 1 to 100 characters, such as the name of the key's holder.
         */
        name?: string;
        /**
         * The key's permissions. `read`: queries and feeds. `build`: building signed transactions, which can spend funds, assigning addresses, creating invoices and changing account settings. `submit`: paying and cancelling. `export`: creating, importing, exporting and removing accounts. `approve`: approving the payments of other keys. `manage`: API keys, webhooks and the audit log. `invoices`: only the invoice routes.
         *
         * @maxItems 32
         */
        scopes?: ("read" | "build" | "submit" | "export" | "approve" | "manage" | "invoices")[];
        /**
         * The rate above which calls are rejected with status 429. `cancel_transaction` has separate allowances. Default: no limit.
         */
        calls_per_minute?: number | null;
        /**
         * The most that the key may spend per UTC day, in smallest units by token id. It may spend nothing in other tokens. Default: no limit.
         */
        daily_limits?: {
          [k: string]: string | number | bigint;
        } | null;
        /**
         * The amount, including the fee, above which a payment needs another key's approval, in smallest units by token id. In other tokens, every payment needs one. Default: no approvals.
         */
        approval_above?: {
          [k: string]: string | number | bigint;
        } | null;
        /**
         * The Base58 addresses that the key may pay, in addition to the paying account's own. Default: any address.
         */
        allowed_addresses?: string[] | null;
        /**
         * The highest fee of one transaction, in smallest units by token id. Default: ten times the network's minimum for a restricted key.
         */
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
      /**
       * The API key's current settings, without its secret.
       */
      key: ApiKey;
    };
  };
  "POST /keys/revoke": {
    params: {
      /**
       * The key's public identifier, which is not its secret.
       */
      id: string;
    };
    result: {
      /**
       * The API key's current settings, without its secret.
       */
      key: ApiKey;
    };
  };
  "GET /approvals/pending": {
    params: {
      [k: string]: never;
    };
    result: {
      /**
       * The requests whose `status` is `pending`.
       */
      approvals: Approval[];
    };
  };
  "GET /audit-log": {
    params: {
      /**
       * The zero-based position of the first entry to return. Default: 0.
       */
      from?: string | number | bigint;
      /**
       * The maximum number of entries in a page. The default is 100, and values above 1,000 count as 1,000.
       */
      limit?: string | number | bigint;
    };
    result: {
      /**
       * One page of entries, oldest first.
       */
      entries: AuditEntry[];
      /**
       * The number of entries in the whole log.
       */
      length: number;
    };
  };
  "GET /webhooks": {
    params: {
      [k: string]: never;
    };
    result: {
      /**
       * All webhooks, including stopped ones.
       */
      webhooks: {
        /**
         * The webhook's settings, without its secret.
         */
        webhook: Webhook;
        /**
         * The position and the failures of its deliveries.
         */
        progress: WebhookProgress;
      }[];
    };
  };
  "POST /webhooks": {
    params: {
      /**
       * The receiver's `https` or `http` URL, without a user name or password.
       */
      url: string;
      /**
       * The feed to deliver: `deposits`, `withdrawals`, `invoices` or `approvals`. `accounts` is full-service's format, which reports only which accounts have received funds.
       */
      topic: "deposits" | "withdrawals" | "invoices" | "approvals" | "accounts";
      /**
       * Whether the receiver may be in a private network or on the service's machine. Default: false.
       *
       * @default false
       */
      allow_private?: boolean;
      /**
       * The maximum number of redirects (307, 308) to follow, up to 10. Default: 0.
       *
       * @default 0
       */
      redirects?: number;
      /**
       * Up to 20 headers that the receiver requires, such as `Authorization`. They are sent only to the origin of `url`, which must use HTTPS unless `allow_private` is set. They are stored encrypted, are part of backups, and appear in no response, error, log or audit entry. They can have 8,000 characters of printable ASCII in total. Headers that the service controls, such as `Host`, `Content-*` and `Webhook-*`, are rejected.
       */
      headers?: {
        [k: string]: string;
      } | null;
      /**
       * The cursor to start after, or an empty string for all events. By default, only future events are sent.
       */
      after?: string | null;
      /**
       * Whether to send all events again if `after` cannot be resumed. Default: false.
       */
      redeliver?: boolean | null;
    };
    result: {
      /**
       * The webhook's settings, without its secret.
       */
      webhook: Webhook;
      /**
       * The signing secret, which starts with `whsec_`. It cannot be retrieved later.
       */
      secret: string;
    };
  };
  "POST /webhooks/remove": {
    params: {
      /**
       * The identifier that the service assigned when the webhook was added.
       */
      id: string;
    };
    result: {
      /**
       * The messages that the receiver has not acknowledged.
       */
      undelivered: {
        /**
         * The number of messages, up to 1,000. It is null if the feed cannot resume from the cursor.
         */
        count: number | null;
        /**
         * Whether there are more than 1,000.
         */
        has_more: boolean;
        /**
         * The `after` value with which a replacement webhook skips no event. If `count` is null, also pass `redeliver`.
         */
        after: string;
      };
    };
  };
  "POST /webhooks/rotate": {
    params: {
      /**
       * The identifier that the service assigned when the webhook was added.
       */
      id: string;
      /**
       * The time for which old secrets also sign messages. The default is one day, the maximum is 30 days, and 0 retires them immediately.
       *
       * @default 86400
       */
      overlap_seconds?: number;
    };
    result: {
      /**
       * The signing secret, which starts with `whsec_`. It cannot be retrieved later.
       */
      secret: string;
    };
  };
  "POST /webhooks/resume": {
    params: {
      /**
       * The identifier that the service assigned when the webhook was added.
       */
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
      /**
       * The version of the OpenAPI specification that the document follows.
       */
      openapi: string;
    };
  };
  "GET /invoices/openapi.json": {
    params: {
      [k: string]: never;
    };
    result: {
      /**
       * The version of the OpenAPI specification that the document follows.
       */
      openapi: string;
    };
  };
}
export interface Deposit {
  /**
   * An opaque position in the feed. Store it after you have processed this event, and pass it as `after` to resume.
   */
  cursor: string;
  /**
   * The `id` of the receiving account.
   */
  account_id: string;
  /**
   * The output's id in the service, as `get_txo` accepts it. It differs between a service over Fog and one with a ledger, so identify a deposit by `public_key`.
   */
  txo_id: string;
  /**
   * The index of the receiving address. All accounts use the same indices, so also check `account_id`. A gift that is claimed to the change address has the index 18446744073709551614.
   */
  subaddress_index: string;
  /**
   * The `metadata` of the receiving address, or an empty string.
   */
  comment: string;
  /**
   * The value received, in smallest units. An address can receive any token, so check `token_id` before you credit it.
   */
  amount: {
    /**
     * The quantity in the token's smallest unit, as a decimal string. One MOB is 10^12 units.
     */
    value: string;
    /**
     * The token's id, such as 0 for MOB.
     */
    token_id: string;
  };
  /**
   * The index of the block that contains the output.
   */
  block_index: string;
  /**
   * The block's timestamp in Unix seconds, or null if the service has none. With `--watcher-db`, a deposit waits up to 10 seconds for it.
   */
  received_at: string | null;
  /**
   * The output's public key in hex. It identifies the deposit on every service, so credit each one only once.
   */
  public_key: string;
}
export interface WithdrawalEvent {
  /**
   * Identifies a withdrawal's success or one failed attempt. It stays the same after a restore.
   */
  id: string;
  /**
   * An opaque position in the feed. Store it after you have processed this event, and pass it as `after` to resume.
   */
  cursor: string;
  /**
   * The `id` of the paying account.
   */
  account_id: string;
  /**
   * The key that identifies the payment. Each key pays at most once from each account.
   */
  idempotency_key: string;
  /**
   * The `id` of the transaction's log.
   */
  transaction_log_id: string;
  /**
   * `succeeded` is final. `failed` ends one attempt, and never permits a refund, because the key can still pay.
   */
  status: "succeeded" | "failed";
  /**
   * `paid` if `status` is `succeeded`, and `unpaid` if it is `failed`.
   */
  outcome: "paid" | "unpaid";
  /**
   * The cause of a failure, or null for any other status. `expired`: the ledger reached the transaction's tombstone block. `input_spent`: another transaction spent one of its inputs. `cancelled`: the ledger contains its cancellation, so the key can never pay. `discarded`: the payment was discarded before it left the service. `output_taken`: another transaction created an output with one of its public keys. `key_reused`: the idempotency key has paid with other terms, so check the statement. `interrupted`: the call ended while it was waiting for change. `unknown`: the failure was migrated or imported without a reason.
   */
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
  /**
   * The outputs that the transaction creates for its payees.
   */
  payees: {
    /**
     * The payee's public address, in Base58.
     */
    address: string;
    /**
     * The output's value in smallest units, and its token.
     */
    amount: {
      /**
       * The quantity in the token's smallest unit, as a decimal string. One MOB is 10^12 units.
       */
      value: string;
      /**
       * The token's id, such as 0 for MOB.
       */
      token_id: string;
    };
    /**
     * The output's public key in hex, which is unique in the ledger.
     */
    public_key: string;
  }[];
  /**
   * The fee that was paid, or null if the withdrawal failed or the fee is unknown.
   */
  fee: {
    /**
     * The quantity in the token's smallest unit, as a decimal string. One MOB is 10^12 units.
     */
    value: string;
    /**
     * The token's id, such as 0 for MOB.
     */
    token_id: string;
  } | null;
  /**
   * The index of the block that contains the payment, or null unless it has succeeded.
   */
  block_index: string | null;
  /**
   * The note that was stored with the payment, or an empty string. The payee does not see it.
   */
  comment: string;
  /**
   * The time of the payment's creation, in Unix seconds by the service's clock, or null if this store did not record it.
   */
  created_at: string | null;
  /**
   * The time of the payment's submission, in Unix seconds by the service's clock, or null if this store did not record it.
   */
  submitted_at: string | null;
  /**
   * The time of the payment's final status, in Unix seconds by the service's clock, or null if this store did not record it.
   */
  finalized_at: string | null;
}
export interface ApprovalEvent {
  /**
   * An opaque position in the feed. Store it after you have processed this event, and pass it as `after` to resume.
   */
  cursor: string;
  /**
   * The number to pass to `POST /approvals`.
   */
  id: number;
  /**
   * The id of the API key that requested the payment.
   */
  by: string;
  /**
   * The payment that the approval covers.
   */
  payout: Payout;
  /**
   * Milliseconds since the Unix epoch.
   */
  asked_at: number;
  /**
   * Milliseconds since the Unix epoch.
   */
  expires_at: number;
  /**
   * `pending`: it awaits a decision. `approved`: repeating the payment's request sends it. `refused`: it was rejected, or its payment was cancelled. `used`: it has allowed its payment. `expired`: it was not used in time.
   */
  status: "pending" | "approved" | "refused" | "used" | "expired";
  /**
   * The id of the API key that approved or rejected the request, or that cancelled its payment. Absent until then.
   */
  decided_by?: string;
}
export interface Payout {
  /**
   * The `id` of the paying account.
   */
  account_id: string;
  /**
   * The payment's idempotency key. Absent if the request had none.
   */
  idempotency_key?: string;
  /**
   * The recipients, excluding the paying account itself.
   */
  payees: {
    /**
     * The payee's Base58 address, or one of the placeholders `gift code` and `unknown`.
     */
    address: string;
    /**
     * The value for this payee, in smallest units.
     */
    amount: {
      /**
       * The quantity in the token's smallest unit, as a decimal string. One MOB is 10^12 units.
       */
      value: string;
      /**
       * The token's id, such as 0 for MOB.
       */
      token_id: string;
    };
  }[];
  /**
   * The network fee, in smallest units. It can be absent in an old record.
   */
  fee?: {
    /**
     * The quantity in the token's smallest unit, as a decimal string. One MOB is 10^12 units.
     */
    value: string;
    /**
     * The token's id, such as 0 for MOB.
     */
    token_id: string;
  };
  /**
   * The memo that determines who is credited for a burn, in hex. Absent for other payments.
   */
  redemption_memo?: string;
  /**
   * The idempotency key of the payment that this one cancels. Absent for other payments.
   */
  cancels?: string;
}
export interface Approval {
  /**
   * The number to pass to `POST /approvals`.
   */
  id: number;
  /**
   * The id of the API key that requested the payment.
   */
  by: string;
  /**
   * The payment that the approval covers.
   */
  payout: Payout;
  /**
   * Milliseconds since the Unix epoch.
   */
  asked_at: number;
  /**
   * Milliseconds since the Unix epoch.
   */
  expires_at: number;
  /**
   * `pending`: it awaits a decision. `approved`: repeating the payment's request sends it. `refused`: it was rejected, or its payment was cancelled. `used`: it has allowed its payment. `expired`: it was not used in time.
   */
  status: "pending" | "approved" | "refused" | "used" | "expired";
  /**
   * The id of the API key that approved or rejected the request, or that cancelled its payment. Absent until then.
   */
  decided_by?: string;
}
export interface Statement {
  /**
   * The first block that the statement covers.
   */
  first_block_index: string;
  /**
   * The block at which the next statement starts.
   */
  next_block_index: string;
  /**
   * The balance of each token before the first block, in smallest units.
   */
  opening_balances: {
    /**
     * The quantity in the token's smallest unit, as a decimal string. One MOB is 10^12 units.
     */
    value: string;
    /**
     * The token's id, such as 0 for MOB.
     */
    token_id: string;
  }[];
  /**
   * The changes to the balances, oldest first.
   */
  movements: {
    /**
     * The id of the history entry. An entry that changes several tokens has one movement for each.
     */
    id: string;
    /**
     * The index of the block in which the balance changed.
     */
    block_index: string;
    /**
     * The block's timestamp in Unix seconds, or null if the service has none.
     */
    time: string | null;
    /**
     * The kind of history entry in snake case, such as `received`, `sent` or `self_transfer`. It is `cancellation` for a cancellation's fee, and `incomplete` if only the change of the balance is known.
     */
    type: string;
    /**
     * The token's id, such as 0 for MOB.
     */
    token_id: string;
    /**
     * The signed change of the balance before the fee, in smallest units. It is 0 for a merge or a transfer within the account.
     */
    amount: string;
    /**
     * The fee that the account paid, in smallest units. It is null if there was none, or if neither a log nor a memo records it, in which case `amount` includes it.
     */
    fee: string | null;
    /**
     * The previous balance plus `amount`, minus `fee`, in smallest units.
     */
    balance: string;
    /**
     * The index of the address that received an incoming payment, or null for other movements.
     */
    subaddress_index: string | null;
    /**
     * The payees' addresses, or the address hashes in memos, which the service does not authenticate.
     */
    counterparties: string[];
    /**
     * The key of the account's own payment, or null if the service has no record of one.
     */
    idempotency_key: string | null;
    /**
     * The comment of the payment, or of the receiving address. A payment to an invoice has the invoice's idempotency key.
     */
    comment: string;
  }[];
  /**
   * The balance of each token after the last movement, in smallest units.
   */
  closing_balances: {
    /**
     * The quantity in the token's smallest unit, as a decimal string. One MOB is 10^12 units.
     */
    value: string;
    /**
     * The token's id, such as 0 for MOB.
     */
    token_id: string;
  }[];
}
export interface Invoice {
  /**
   * The invoice's id, which is also the path of its checkout page.
   */
  id: string;
  /**
   * The payment status. `open`: nothing has been received in the invoice's token. `partly_paid`: less than the amount has been received. `paid`: the amount arrived before the expiry. `overpaid`: the amount arrived before the expiry, and `received` exceeds it. `expired`: the expiry has passed without the full amount, but later payments are still recorded. `paid_late`: the amount was reached only at or after the expiry. `unknown`: the invoice may be paid, but the full amount has not been recorded.
   */
  state: "open" | "partly_paid" | "paid" | "overpaid" | "expired" | "paid_late" | "unknown";
  /**
   * The `id` of the receiving account.
   */
  account_id: string;
  /**
   * The key with which you created the invoice, such as your order's id.
   */
  idempotency_key: string;
  /**
   * The text that the payer sees, or an empty string.
   */
  reference: string;
  /**
   * The full amount requested, in smallest units.
   */
  amount: {
    /**
     * The quantity in the token's smallest unit, as a decimal string. One MOB is 10^12 units.
     */
    value: string;
    /**
     * The token's id, such as 0 for MOB.
     */
    token_id: string;
  };
  /**
   * The sum of the deposits in the invoice's token, including late ones, in smallest units.
   */
  received: {
    /**
     * The quantity in the token's smallest unit, as a decimal string. One MOB is 10^12 units.
     */
    value: string;
    /**
     * The token's id, such as 0 for MOB.
     */
    token_id: string;
  };
  /**
   * The time from which a payment is late, in Unix seconds.
   */
  expires_at: string;
  /**
   * The time at which the shop cancelled the invoice, in Unix seconds, or null if it has not. It does not affect `state`.
   */
  cancelled_at: string | null;
  /**
   * The first block that can contain a payment to the invoice. Store it, because a recovery repeats the request with it.
   */
  first_block_index: string;
  /**
   * Whether the service would find a new payment without a recheck. Over Fog, it becomes false 24 hours after the expiry or the cancellation, once the invoice has no unspent funds, or earlier if the account is full.
   */
  is_watched: boolean;
  /**
   * The invoice's checkout page, or null if the service does not serve those pages. Anyone who has the URL can see the invoice. Add `?lang=` with `en`, `de`, `es`, `fr` or `pt` to override the browser's language.
   */
  checkout_url: string | null;
  /**
   * The shop's page that the checkout page links to, or null if the request had none.
   */
  return_url: string | null;
  /**
   * The index of the invoice's address, which derives from the account's view key and the idempotency key.
   */
  subaddress_index: string;
  /**
   * The invoice's own Base58 address. Every payment to it belongs to this invoice.
   */
  address: string;
  /**
   * A Base58 code with the address, the reference and the full amount, even after a partial payment.
   */
  payment_request: string;
  /**
   * The payment request as a `mob:` URI, for a link or a QR code. To make this project's wallets warn about a late or repeated payment, append `?total=VALUE&expires=TIME`, with `amount.value` and `expires_at`.
   */
  link: string;
  /**
   * Every payment to the invoice's address, including late ones and those in other tokens.
   */
  deposits: {
    /**
     * The output's public key in hex, which is unique in the ledger.
     */
    public_key: string;
    /**
     * The output's value in smallest units, and its token.
     */
    amount: {
      /**
       * The quantity in the token's smallest unit, as a decimal string. One MOB is 10^12 units.
       */
      value: string;
      /**
       * The token's id, such as 0 for MOB.
       */
      token_id: string;
    };
    /**
     * The index of the block that contains the output.
     */
    block_index: string;
    /**
     * The block's timestamp in Unix seconds, or null if the service has none.
     */
    received_at: string | null;
    /**
     * Whether the deposit is part of `received`. It is false for a deposit in another token.
     */
    is_counted: boolean;
    /**
     * Whether the deposit reached the ledger at or after the expiry. The block's timestamp decides. Without one, the deposit is late only if a quorum of nodes, polled after the expiry, did not have its block yet. The value never changes.
     */
    is_late: boolean;
  }[];
}
export interface InvoiceEvent {
  /**
   * The id by which receivers detect duplicates. A recreated invoice repeats its expiry event with the same id.
   */
  id: string;
  /**
   * An opaque position in the feed. Store it after you have processed this event, and pass it as `after` to resume.
   */
  cursor: string;
  /**
   * `deposit` for each payment to the invoice, or `expiry` if it expired unpaid. Read `invoice.state` to learn whether it is paid.
   */
  cause: "deposit" | "expiry";
  /**
   * The invoice at the time of delivery, which can be later than the event.
   */
  invoice: Invoice;
}
export interface ApiKey {
  /**
   * The key's public identifier, which is not its secret.
   */
  id: string;
  /**
   * A label of 1 to 100 characters, such as the name of the key's holder.
   */
  name: string;
  /**
   * The key's permissions. `read`: queries and feeds. `build`: building signed transactions, which can spend funds, assigning addresses, creating invoices and changing account settings. `submit`: paying and cancelling. `export`: creating, importing, exporting and removing accounts. `approve`: approving the payments of other keys. `manage`: API keys, webhooks and the audit log. `invoices`: only the invoice routes.
   */
  scopes: ("read" | "build" | "submit" | "export" | "approve" | "manage" | "invoices")[];
  /**
   * The rate above which calls are rejected with status 429. `cancel_transaction` has separate allowances. Default: no limit.
   */
  calls_per_minute?: number;
  /**
   * The most that the key may spend per UTC day, in smallest units by token id. It may spend nothing in other tokens. Default: no limit.
   */
  daily_limits?: {
    [k: string]: string;
  };
  /**
   * The amount, including the fee, above which a payment needs another key's approval, in smallest units by token id. In other tokens, every payment needs one. Default: no approvals.
   */
  approval_above?: {
    [k: string]: string;
  };
  /**
   * The Base58 addresses that the key may pay, in addition to the paying account's own. Default: any address.
   */
  allowed_addresses?: string[];
  /**
   * The highest fee of one transaction, in smallest units by token id. Default: ten times the network's minimum for a restricted key.
   */
  max_fees?: {
    [k: string]: string;
  };
  /**
   * Milliseconds since the Unix epoch.
   */
  created_at: number;
  /**
   * The time of the revocation, in milliseconds since the Unix epoch. Absent unless the key is revoked.
   */
  revoked_at?: number;
}
export interface AuditEntry {
  /**
   * The entry's zero-based index in the log.
   */
  position: number;
  /**
   * Milliseconds since the Unix epoch.
   */
  at: number;
  /**
   * The id of the acting API key: `operator` for the key that is set at startup, and `anybody` if the service has no keys.
   */
  by: string;
  /**
   * The kind of entry. `called`: a method that needs more than the `read` scope. `payout_allowed`: a payment that counts toward the key's limits unless it fails. `payout_void`: an allowed payment that got no transaction. `outflow_found`: spending that the ledger shows, but the store has no record of. The others name a rejection, a cancellation request, or a change to an approval, a key or a webhook.
   */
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
  /**
   * The API method or route that was called, if the action has one.
   */
  method?: string;
  /**
   * The error code, if the action was rejected.
   */
  refusal?: string;
  /**
   * The payment that the entry concerns, if there is one.
   */
  payout?: Payout;
  /**
   * The id of the approval that was requested, decided, used or restored, if there is one.
   */
  approval?: number;
  /**
   * The entry's cursor in the approvals feed, if it appears there.
   */
  event?: number;
  /**
   * The id of the API key or webhook that was changed, or the idempotency key of a payment whose rebuild needs approval.
   */
  subject?: string;
}
export interface Webhook {
  /**
   * The identifier that the service assigned when the webhook was added.
   */
  id: string;
  /**
   * The receiver's `https` or `http` URL, without a user name or password.
   */
  url: string;
  /**
   * The feed to deliver: `deposits`, `withdrawals`, `invoices` or `approvals`. `accounts` is full-service's format, which reports only which accounts have received funds.
   */
  topic: "deposits" | "withdrawals" | "invoices" | "approvals" | "accounts";
  /**
   * Whether the receiver may be in a private network or on the service's machine. Default: false.
   */
  allow_private: boolean;
  /**
   * The maximum number of redirects (307, 308) to follow, up to 10. Default: 0.
   */
  redirects: number;
  /**
   * Milliseconds since the Unix epoch.
   */
  created_at: number;
}
export interface WebhookProgress {
  /**
   * The position after which delivery continues. Absent at the start of the feed.
   */
  cursor?: string;
  /**
   * The time of the last successful delivery, in milliseconds since the Unix epoch. Absent before the first.
   */
  delivered_at?: number;
  /**
   * The number of consecutive failed attempts.
   */
  failures: number;
  /**
   * The time of the first of the consecutive failures, in milliseconds since the Unix epoch. Absent if there are none.
   */
  failing_since?: number;
  /**
   * The time of the next retry, in milliseconds since the Unix epoch. Absent if there are no failures.
   */
  next_attempt_at?: number;
  /**
   * The cause of the latest of the consecutive failures. Absent if there are none.
   */
  last_failure?: string;
  /**
   * Whether delivery has stopped after repeated failures. `POST /webhooks/resume` restarts it.
   */
  is_stopped: boolean;
}
