/** The descriptions that several fields of the OpenAPI and OpenRPC documents share. Other fields have theirs in their schemas. */

export const accountId = "The `id` that was returned when the account was created or imported.";
export const accountFilter = "Selects one account by its `id`. By default, all accounts are included.";
export const payingAccountId = "The `id` of the paying account.";
export const receivingAccountId = "The `id` of the receiving account.";
export const account = "The account's current settings and scan position, without its keys.";
export const accountName = "Your label for the account, or an empty string.";
export const requireSpendSubaddress =
  "Whether every payment from the account must specify `spend_subaddress`.";
export const keyDerivationVersion =
  "1 for keys that derive from legacy root entropy, or 2 for a recovery phrase.";
export const assignedAddress = "The assigned address, with its account, index and metadata.";
export const payeeAddress = "The payee's public address, in Base58.";

export const value =
  "The quantity in the token's smallest unit, as a decimal string. One MOB is 10^12 units.";
export const tokenId = "The token's id, such as 0 for MOB.";
export const balances = "The balances by token id, in smallest units.";
export const networkBlockHeight = "The network's last known block count, or 0 in offline mode.";
export const localBlockHeight = "The number of blocks in the service's ledger, or that Fog has served to it.";
export const blockTime = "The block's timestamp in Unix seconds, or null if the service has none.";
export const outputBlockIndex = "The index of the block that contains the output.";

export const txoId = "The output's id in the service, as `get_txo` accepts it.";
export const txoIdAlias = "A copy of `txo_id`, for full-service clients.";
export const outputPublicKey = "The output's public key in hex, which is unique in the ledger.";
export const outputAmount = "The output's value in smallest units, and its token.";
export const outputProto = "The output as a `TxOut` protobuf message, in hex.";
export const confirmationNumber = "The 32 bytes that prove to the recipient who created the output, in hex.";
export const sharedSecret = "The 32-byte secret that decrypts the output's amount and memo, in hex.";
export const inputs = "The outputs that the transaction spends.";
export const payeeOutputs = "The outputs that the transaction creates for its payees.";
export const changeOutputs = "The outputs that return change to the paying account.";
export const tombstoneBlock = "The index of the first block that can no longer contain the transaction.";

export const receivedBlockIndex =
  "The index of the block that contains the output, or null unless an account has received it.";
export const spentBlockIndex = "The index of the block that spent the output, or null if no spend is known.";
export const txoAccountId =
  "The `id` of the receiving account, or null unless an account of this service has received the output.";
export const txoSubaddressIndex =
  "The index of the receiving address, or null for an output that is orphaned or was sent to others.";
export const txo = "The output, with the details that the service's accounts know.";
export const ledgerTxOut = "The output as the ledger stores it, with its amount and memo encrypted.";
export const txoIndex = "The output's position among all outputs in the ledger.";
export const keyImage = "The 32 bytes that mark the output as spent in the ledger, in hex.";
export const knownKeyImage =
  "The 32 bytes that mark the output as spent in the ledger, in hex, or null if they are unknown.";
export const inputSubaddressIndex = "The index of the address that received the output.";
export const outputRecipient = "The address that receives the output, in Base58.";
export const commitment = "The 32-byte Pedersen commitment to the value and the token, in hex.";
export const maskedValue = "The encrypted value, which only the sender and the recipient can read.";
export const maskedTokenId = "The encrypted token id in hex. It is empty for an output that predates tokens.";
export const maskedAmount = "The output's encrypted value and token.";
export const wrappedTargetKey = describeWrapped("The output's one-time public key");
export const wrappedPublicKey = describeWrapped("The public key that identifies the output in the ledger");
export const wrappedConfirmation = describeWrapped(
  "The confirmation number that proves who created the output",
);
export const wrappedFogHint =
  "The encrypted hint for the recipient's Fog service, in hex after a two-byte protobuf prefix.";
export const wrappedKeyImage = `${describeWrapped("The output's key image")} It is null if it is unknown.`;
export const ownConfirmation = `${wrappedConfirmation} It is null unless an account of this service created the output.`;
export const wrappedViewKey = describeWrapped("The private key that reveals incoming payments");

export const receipts = "One receipt for each payee's output, to give to that payee.";
export const receipt = "The receipt that the payer obtained from `create_receiver_receipts`.";
export const receiptTxo = "The receipt's output, or null if the service does not know it.";
export const anyAssignedAddress = "An assigned address of any account, in Base58.";
export const signedProposal = "The signed proposal, as a build method or an offline signer returned it.";
export const builtProposal = "The signed transaction, to pass to `submit_transaction`.";
export const sentProposal =
  "The signed transaction, or null if it is not available, for example because the key was paid elsewhere or before a restore.";
export const sentLog = "The payment's log, which is usually still pending.";
export const submittedLog = "The payment's log, or null if the request had no `account_id`.";
export const confirmations = "One entry for each payee's output. The transaction must be in the ledger.";
export const requestSubaddress =
  "The index of the assigned address to be paid. Default: 0, which is the main address.";
export const requestMemo = "The text that the payer sees. Default: empty.";
export const paymentRequest = "The Base58 code to give to the payer.";
export const b58Code = "A Base58 address, payment request or transfer code.";
export const b58Type = "`PublicAddress`, `PaymentRequest` or `TransferPayload`.";
export const blockVersion = "The version of the rules that a new transaction must follow.";
export const isSyncedAll =
  "Whether every account has scanned all known blocks. It is false for a moment after each new block.";
export const minSyncedBlockIndex = "The last block that every account has scanned, or 0 if there is none.";
export const accountBlockHeight =
  "The number of blocks that the account has scanned, which the balances apply to.";
export const accountSecrets =
  "The keys that control the account's funds or, for a view-only account, reveal its activity.";
export const viewAccountKey = "The keys of a view-only account. A full account has `account_key` instead.";
export const accountKey =
  "The private keys and Fog settings of a full account. A view-only account has `view_account_key` instead.";
export const removed = "Always true, because a failure is an error.";
export const newAccountName = "Your label for the account, of at most 10,000 characters. Default: empty.";
export const mnemonic = "The recovery phrase, with spaces between its words.";
export const rootEntropy = "The account's 32 bytes of root entropy, in hex.";
export const firstBlockIndex =
  "The block at which the scan starts. It must not be later than the account's first payment. Default: 0.";
export const nextSubaddressIndex =
  "The index below which all addresses count as assigned, at most 10,000,000. Default: 2, and the account assigns no address sequentially before its first scan has finished.";
export const fogReportUrl =
  "The Fog report server, as `fog://HOST` or `insecure-fog://HOST`. An empty string means no Fog.";
export const fogReportId = "The id of the report to use on the Fog report server. It is usually empty.";
export const fogAuthority = "The Fog authority's public key, as a DER SubjectPublicKeyInfo in base64.";
export const viewPublicKey = "The address's 32-byte public view key, in hex.";
export const spendPublicKey = "The address's 32-byte public spend key, in hex.";
export const payerAddress = "The address to give to a payer, in Base58.";
export const addressAccountId = "The `id` of the account that owns the address.";
export const metadata =
  "Your label for the address, or an empty string. Its deposits report it as `comment`.";
export const subaddressIndex = "The address's index within its account, by which deposits identify it.";
export const inputTxoIds =
  "The ids of the exact outputs to spend, at most 16. By default, the service selects them.";
export const tombstoneParameter =
  "The first block that can no longer contain the transaction. If it is omitted or 0, the transaction expires within 50 blocks, or 10,000 if it is built for offline signing. It is lowered to the expiry of any Fog key that the transaction uses, and nodes reject a value more than 20,160 blocks ahead.";
export const maxSpendableValue =
  "The value above which an output is not selected as an input, in smallest units. Default: no limit.";
export const keyParameter =
  "The key that identifies the payment. Each key pays at most once from each account. Without one, a retry can pay again.";
export const minBlockIndex = "The lowest `submitted_block_index` to include.";
export const maxBlockIndex = "The highest `submitted_block_index` to include.";
export const isCancelRequested =
  "Whether a caller has stopped the payment, and it has been neither paid nor requested again since. It does not permit a refund.";
export const signedTransaction = "The signed transaction, in mobilecoind's JSON format.";

export const transactionLogId = "The `id` of the transaction's log.";
export const idempotencyKey =
  "The key that identifies the payment. Each key pays at most once from each account.";
export const comment =
  "The note that was stored with the payment, or an empty string. The payee does not see it.";
export const commentParameter =
  "A note of at most 10,000 characters for the payment's log. The payee does not see it. Default: empty.";
export const finalizedBlockIndex =
  "The index of the block that contains the payment, or null unless it has succeeded.";
export const createdAt = describeLogTime("creation");
export const submittedAt = describeLogTime("submission");
export const finalizedAt = describeLogTime("final status");
export const failureReason =
  "The cause of a failure, or null for any other status. " +
  "`expired`: the ledger reached the transaction's tombstone block. " +
  "`input_spent`: another transaction spent one of its inputs. " +
  "`cancelled`: the ledger contains its cancellation, so the key can never pay. " +
  "`discarded`: the payment was discarded before it left the service. " +
  "`output_taken`: another transaction created an output with one of its public keys. " +
  "`key_reused`: the idempotency key has paid with other terms, so check the statement. " +
  "`interrupted`: the call ended while it was waiting for change. " +
  "`unknown`: the failure was migrated or imported without a reason.";

export const offset = "The number of entries to skip. Default: 0.";
export const limit = "The maximum number of entries to return. Default: all.";
export const pageLimit =
  "The maximum number of entries in a page. The default is 100, and values above 1,000 count as 1,000.";
export const eventCursor =
  "An opaque position in the feed. Store it after you have processed this event, and pass it as `after` to resume.";

export const apiKeyId = "The key's public identifier, which is not its secret.";
export const apiKey = "The API key's current settings, without its secret.";
export const keyName = "A label of 1 to 100 characters, such as the name of the key's holder.";
export const scopes =
  "The key's permissions. `read`: queries and feeds. " +
  "`build`: building signed transactions, which can spend funds, assigning addresses, creating invoices and changing account settings. " +
  "`submit`: paying and cancelling. `export`: creating, importing, exporting and removing accounts. " +
  "`approve`: approving the payments of other keys. `manage`: API keys, webhooks and the audit log. `invoices`: only the invoice routes.";
export const callsPerMinute =
  "The rate above which calls are rejected with status 429. `cancel_transaction` has separate allowances. Default: no limit.";
export const dailyLimits =
  "The most that the key may spend per UTC day, in smallest units by token id. It may spend nothing in other tokens. Default: no limit.";
export const approvalAbove =
  "The amount, including the fee, above which a payment needs another key's approval, in smallest units by token id. In other tokens, every payment needs one. Default: no approvals.";
export const allowedAddresses =
  "The Base58 addresses that the key may pay, in addition to the paying account's own. Default: any address.";
export const maxFees =
  "The highest fee of one transaction, in smallest units by token id. Default: ten times the network's minimum for a restricted key.";

export const webhookId = "The identifier that the service assigned when the webhook was added.";
export const webhook = "The webhook's settings, without its secret.";
export const webhookUrl = "The receiver's `https` or `http` URL, without a user name or password.";
export const webhookSecret = "The signing secret, which starts with `whsec_`. It cannot be retrieved later.";
export const topic =
  "The feed to deliver: `deposits`, `withdrawals`, `invoices` or `approvals`. `accounts` is full-service's format, which reports only which accounts have received funds.";
export const allowPrivate =
  "Whether the receiver may be in a private network or on the service's machine. Default: false.";
export const redirects = "The maximum number of redirects (307, 308) to follow, up to 10. Default: 0.";

function describeWrapped(subject: string): string {
  return `${subject}, as 32 bytes in hex after the protobuf prefix \`0a20\`.`;
}

function describeLogTime(step: string): string {
  return `The time of the payment's ${step}, in Unix seconds by the service's clock, or null if this store did not record it.`;
}
