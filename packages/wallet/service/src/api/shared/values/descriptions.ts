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
export const pageCursor =
  "The `after` value for the next request. It is null if the page is empty and started at the beginning.";

export const invoiceId = "The `id` that was returned when the invoice was created.";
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

function describeLogTime(step: string): string {
  return `The time of the payment's ${step}, in Unix seconds by the service's clock, or null if this store did not record it.`;
}
