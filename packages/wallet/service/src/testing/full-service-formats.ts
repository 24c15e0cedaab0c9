/**
 * The response format that full-service's clients rely on: the fields in each method's result, and the encoding of each
 * value. Tests check complete responses against it.
 */
export type Fact =
  /** The scalar types. `hex32` is a 32-byte id or key in hex, and `key32` is `hex32` with the prefix `0a20`. */
  | "text"
  | "bool"
  | "decimal"
  | "integer"
  | "hex"
  | "hex32"
  | "key32"
  | "wrapped"
  | "address"
  | "absent"
  | "null"
  /** A value that matches one of several formats. */
  | { readonly either: readonly Fact[] }
  | { readonly listOf: Fact }
  /** An object whose keys the service chooses. */
  | { readonly mapOf: Fact }
  | { readonly members: Readonly<Record<string, Fact>> };

type Members = Readonly<Record<string, Fact>>;

const members = (members: Members): Fact => ({ members });
const maybe = (fact: Fact): Fact => ({ either: ["null", fact] });
const listOf = (fact: Fact): Fact => ({ listOf: fact });
const mapOf = (fact: Fact): Fact => ({ mapOf: fact });

const amount = members({ value: "decimal", token_id: "decimal" });

const account = members({
  ...{ id: "hex32", name: "text", key_derivation_version: "decimal", main_address: "address" },
  ...{ next_subaddress_index: "decimal", first_block_index: "decimal", next_block_index: "decimal" },
  ...{ recovery_mode: "bool", fog_enabled: "bool", view_only: "bool" },
  ...{ managed_by_hardware_wallet: "bool", require_spend_subaddress: "bool" },
});

const address = members({
  ...{ public_address_b58: "address", account_id: "hex32", metadata: "text", subaddress_index: "decimal" },
});

const balances = mapOf(
  members({
    ...{ max_spendable: "decimal", unverified: "decimal", unspent: "decimal", pending: "decimal" },
    ...{ spent: "decimal", secreted: "decimal", orphaned: "decimal" },
  }),
);

const accountStatus: Members = {
  account,
  network_block_height: "decimal",
  local_block_height: "decimal",
  balance_per_token: balances,
};

const paymentIds: Members = { payment_request_id: maybe("decimal"), payment_intent_id: maybe("decimal") };

const memo: Fact = {
  either: [
    "text",
    members({ AuthenticatedSender: members({ sender_address_hash: "hex", ...paymentIds }) }),
    members({
      Destination: members({
        ...{ recipient_address_hash: "hex", num_recipients: "decimal", fee: "decimal" },
        ...{ total_outlay: "decimal", ...paymentIds },
      }),
    }),
  ],
};

const txo = members({
  ...{ id: "hex32", value: "decimal", token_id: "decimal", received_block_index: maybe("decimal") },
  ...{ spent_block_index: maybe("decimal"), account_id: maybe("hex32"), status: "text" },
  ...{ target_key: "key32", public_key: "key32", e_fog_hint: "wrapped" },
  ...{ subaddress_index: maybe("decimal"), key_image: maybe("key32"), confirmation: maybe("key32") },
  ...{ shared_secret: maybe("key32"), memo },
});

const loggedInput = members({ txo_id: "hex32", txo_id_hex: "hex32", amount });
const loggedOutput = members({
  ...{ txo_id: "hex32", txo_id_hex: "hex32", public_key: "hex32", amount },
  recipient_public_address_b58: "address",
});

const transactionLog = members({
  ...{ id: "hex32", account_id: "hex32", input_txos: listOf(loggedInput) },
  ...{ output_txos: listOf(loggedOutput), change_txos: listOf(loggedOutput) },
  ...{ value_map: mapOf("decimal"), fee_amount: amount, submitted_block_index: maybe("decimal") },
  ...{ tombstone_block_index: maybe("decimal"), finalized_block_index: maybe("decimal") },
  ...{ status: "text", sent_time: "null", comment: "text" },
  // This service adds these fields to full-service's format.
  idempotency_key: "text",
  outcome: "text",
  created_at: { either: ["null", "decimal"] },
  submitted_at: { either: ["null", "decimal"] },
  finalized_at: { either: ["null", "decimal"] },
  failure_reason: { either: ["null", "text"] },
  doubt: { either: ["absent", { members: { had_failed_in_backup: "bool", end_block_index: "decimal" } }] },
  is_cancel_requested: "bool",
  is_cancelled: { either: ["absent", "bool"] },
  cancels: { either: ["absent", "text"] },
});

const spentTxo: Members = {
  tx_out_proto: "hex",
  tx_out_public_key: "hex32",
  amount,
  subaddress_index: "decimal",
};

const outputContext: Members = {
  ...{ tx_out_public_key: "hex32", confirmation_number: "hex32", shared_secret: "hex32" },
  ...{ recipient_public_address_b58: "address", amount },
};

const builtOutput = members({ tx_out_proto: "hex", ...outputContext });

const txProposal = members({
  input_txos: listOf(members({ ...spentTxo, key_image: "hex32" })),
  ...{ payload_txos: listOf(builtOutput), change_txos: listOf(builtOutput), fee_amount: amount },
  ...{ tombstone_block_index: "decimal", tx_proto: "hex" },
});

const unsignedProposal = members({
  unsigned_tx_proto_bytes_hex: "hex",
  unsigned_input_txos: listOf(members(spentTxo)),
  ...{ payload_txos: listOf(builtOutput), change_txos: listOf(builtOutput) },
});

const maskedAmount = (version: Fact): Members => ({
  ...{ commitment: "hex32", masked_value: "decimal", masked_token_id: "hex", version },
});

const txOutMembers: Members = {
  masked_amount: members(maskedAmount("integer")),
  ...{ target_key: "hex32", public_key: "hex32", e_fog_hint: "hex", e_memo: "hex" },
};
const txOut = members(txOutMembers);

const proofElement = members({ range: members({ from: "decimal", to: "decimal" }), hash: "hex32" });
const proof = members({ index: "decimal", highest_index: "decimal", elements: listOf(proofElement) });

const tx = members({
  prefix: members({
    inputs: listOf(members({ ring: listOf(txOut), proofs: listOf(proof), input_rules: "null" })),
    ...{ outputs: listOf(txOut), fee: "decimal", tombstone_block: "decimal" },
  }),
  signature: members({
    ring_signatures: listOf(members({ c_zero: "hex32", responses: listOf("hex32"), key_image: "hex32" })),
    ...{ pseudo_output_commitments: listOf("hex32"), range_proof_bytes: "hex", range_proofs: listOf("hex") },
    ...{ pseudo_output_token_ids: listOf("decimal"), output_token_ids: listOf("decimal") },
  }),
});

const receipt = members({
  ...{ public_key: "key32", confirmation: "key32", tombstone_block: "decimal" },
  amount: members(maskedAmount("text")),
});

const block = members({
  ...{ id: "hex32", version: "decimal", parent_id: "hex32", index: "decimal" },
  ...{ cumulative_txo_count: "decimal", root_element: proofElement, contents_hash: "hex32" },
});
const blockContents = members({
  key_images: listOf("key32"),
  outputs: listOf(members({ id: "hex32", ...txOutMembers })),
});
const blockSignature = members({
  ...{ src_url: "text", archive_filename: "text" },
  block_signature: members({ signature: "hex", signer: "hex32", signed_at: "decimal" }),
});
const watcherInfo = maybe(
  members({ timestamp: "decimal", timestamp_result_code: "text", signatures: listOf(blockSignature) }),
);
const blocks: Members = {
  blocks: listOf(block),
  block_contents: listOf(blockContents),
  watcher_infos: listOf(watcherInfo),
};

/** The sync status, which this service adds to full-service's format. */
const syncStatus = members({ state: "text", blocks_behind: "decimal", lag_seconds: "decimal" });

const networkStatus = members({
  ...{ network_block_height: "decimal", local_block_height: "decimal", local_num_txos: "decimal" },
  ...{ fees: mapOf("decimal"), block_version: "decimal", max_tombstone_blocks: "decimal" },
  network_info: members({
    ...{ offline: "bool", chain_id: "text", peers: listOf("text"), tx_sources: listOf("text") },
  }),
});

const accountKey = members({
  ...{ view_private_key: "key32", spend_private_key: "key32" },
  ...{ fog_report_url: "text", fog_report_id: "text", fog_authority_spki: "text" },
});

const ofAccount = members({ account });
const ofProposal = members({ tx_proposal: txProposal, transaction_log_id: "hex32" });
const ofUnsigned = members({ account_id: "hex32", unsigned_tx_proposal: unsignedProposal });
const ofLog = members({ transaction_log: maybe(transactionLog) });

/** The result of each method of `/wallet/v2`. */
export const FULL_SERVICE_RESULTS: Readonly<Record<string, Fact>> = {
  assign_address_for_account: members({ address }),
  build_and_submit_transaction: members({ transaction_log: transactionLog, tx_proposal: txProposal }),
  build_burn_transaction: ofProposal,
  build_transaction: ofProposal,
  build_tx_blueprint: members({
    account_id: "hex32",
    tx_blueprint_proposal: members({
      ...{ tx_blueprint_proto_bytes_hex: "hex", account_id_hex: "hex32" },
      memo: members({
        RTH: members({ subaddress_index: "integer", sender_credentials_identify_as: "address" }),
      }),
      unsigned_input_txos: listOf(members(spentTxo)),
      payload_txo_contexts: listOf(members(outputContext)),
      change_txo_contexts: listOf(members(outputContext)),
    }),
  }),
  build_unsigned_burn_transaction: ofUnsigned,
  build_unsigned_transaction: ofUnsigned,
  check_b58_type: members({ b58_type: "text", data: mapOf("text") }),
  check_receiver_receipt_status: members({ receipt_transaction_status: "text", txo: maybe(txo) }),
  create_account: ofAccount,
  create_payment_request: members({ payment_request_b58: "text" }),
  create_receiver_receipts: members({ receiver_receipts: listOf(receipt) }),
  create_view_only_account_import_request: members({
    // This member is an extension, like `sync_status`.
    warning: "text",
    json_rpc_request: members({
      ...{ method: "text", jsonrpc: "text", id: "integer" },
      params: members({
        ...{ view_private_key: "hex32", spend_public_key: "hex32", name: "text" },
        ...{ first_block_index: "decimal", next_subaddress_index: "decimal" },
        ...{ require_spend_subaddress: "bool", fog_enabled: "bool", default_public_address: "address" },
      }),
    }),
  }),
  create_view_only_account_sync_request: members({
    // This member is an extension, like `sync_status`.
    signer_account_id: "hex32",
    txo_sync_request: members({
      account_id: "hex32",
      txos: listOf(members({ subaddress: "decimal", tx_out_public_key: "hex32" })),
    }),
  }),
  export_account_secrets: members({
    account_secrets: members({
      ...{ account_id: "hex32", name: "text", entropy: maybe("hex32"), mnemonic: maybe("text") },
      ...{ key_derivation_version: "decimal", account_key: maybe(accountKey) },
      view_account_key: maybe(
        members({ object: "text", view_private_key: "key32", spend_public_key: "key32" }),
      ),
      require_spend_subaddress: "bool",
    }),
  }),
  get_account_status: members(accountStatus),
  get_accounts: members({ account_ids: listOf("hex32"), account_map: mapOf(account) }),
  get_address: members({ address }),
  get_address_details: members({
    details: members({
      ...{ view_public_key: "hex32", spend_public_key: "hex32" },
      ...{ fog_report_url: maybe("text"), fog_authority_sig: maybe("hex") },
    }),
    address_hash: "hex",
  }),
  get_address_for_account: members({ address }),
  get_address_status: members({
    ...{ address, account_block_height: "decimal", network_block_height: "decimal" },
    ...{ local_block_height: "decimal", balance_per_token: balances },
  }),
  get_addresses: members({ public_addresses: listOf("address"), address_map: mapOf(address) }),
  get_balance: members(accountStatus),
  get_block: members({ block, block_contents: blockContents, watcher_info: watcherInfo }),
  get_blocks: members(blocks),
  get_confirmations: members({
    confirmations: listOf(members({ txo_id: "hex32", txo_index: "decimal", confirmation: "key32" })),
  }),
  get_mc_protocol_transaction: members({ transaction: tx }),
  get_mc_protocol_txo: members({ txo: txOut }),
  get_network_status: members({ network_status: networkStatus }),
  get_recent_blocks: members({ ...blocks, network_status: networkStatus }),
  get_token_metadata: members({ verified: "bool", metadata: "text" }),
  get_transaction_log: ofLog,
  get_transaction_logs: members({
    transaction_log_ids: listOf("hex32"),
    transaction_log_map: mapOf(transactionLog),
  }),
  get_txo: members({ txo }),
  get_txo_block_index: members({ block_index: "decimal" }),
  get_txo_membership_proofs: members({ outputs: listOf(txOut), membership_proofs: listOf(proof) }),
  get_txos: members({ txo_ids: listOf("hex32"), txo_map: mapOf(txo) }),
  get_wallet_status: members({
    wallet_status: members({
      ...{ network_block_height: "decimal", local_block_height: "decimal", is_synced_all: "bool" },
      ...{ min_synced_block_index: "decimal", balance_per_token: balances },
    }),
    sync_status: syncStatus,
  }),
  import_account: ofAccount,
  import_account_from_legacy_root_entropy: ofAccount,
  import_view_only_account: ofAccount,
  remove_account: members({ removed: "bool" }),
  resync_account: "null",
  sample_mixins: members({ mixins: listOf(txOut), membership_proofs: listOf(proof) }),
  search_ledger: members({
    results: listOf(
      members({
        ...{ result_type: "text", block, block_contents: blockContents, watcher_info: watcherInfo },
        tx_out: maybe(members({ block_contents_tx_out_index: "decimal", global_tx_out_index: "decimal" })),
        key_image: maybe(members({ block_contents_key_image_index: "decimal" })),
      }),
    ),
  }),
  set_require_spend_subaddress: ofAccount,
  sign_and_submit_tx_blueprint: ofLog,
  submit_transaction: ofLog,
  sync_view_only_account: "null",
  update_account_name: ofAccount,
  validate_confirmation: members({ validated: "bool" }),
  validate_proof_of_reserve_sci: {
    either: [
      members({ status: "text", error: "text" }),
      members({ status: "text", tx_out_public_key: "hex32", key_image: "hex32", amount }),
    ],
  },
  validate_sender_memo: members({ validated: "bool" }),
  verify_address: members({ verified: "bool", address_hash: maybe("hex") }),
  version: members({ string: "text", number: listOf("text"), commit: "text" }),
};
