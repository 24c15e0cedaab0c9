/** The parts of the JSON-RPC reference that concern many methods. A rule for one method belongs in its declaration. */
import {
  MAX_BATCH,
  MAX_ELEMENTS,
  MAX_LEDGER_ELEMENTS,
} from "../../packages/wallet/service/src/api/json-rpc/api.ts";
import { MAX_BODY_BYTES } from "../../packages/wallet/service/src/api/json-rpc/server/api-routes.ts";
import { MAX_TX_ITEMS } from "../../packages/wallet/service/src/api/shared/request-limits.ts";
import { formatTable, joinParagraphs } from "../reference/markdown.ts";

export const INTRODUCTION = joinParagraphs(
  "The [wallet service](../wallet-service/operate.md) serves version 2 of full-service's API at `POST /wallet/v2`, and [version 1](#version-1-methods) at `POST /wallet`. A request needs `Content-Type: application/json`, and an [API key](../wallet-service/access.md) in `X-API-KEY`:",
  '```json\n{"jsonrpc": "2.0", "id": 1, "method": "get_accounts", "params": {"limit": 10}}\n```',
  "The body can also be a batch of requests. A missing `id` is returned as null. A `GET` request to either path lists its methods, and `/wallet/v2/openrpc.json` and `/wallet/openrpc.json` describe them in OpenRPC.",
  "In the tables, a question mark marks an optional field. The type *decimal* is an integer in a string, and *hex* is bytes in a string. An integer parameter can be a string or a number. An *unrestricted* API key is one without [spending limits](../wallet-service/access.md#restricted-keys). The [rules for all calls](#rules-for-all-calls) cover errors, retries and limits.",
);

export const V1_INTRODUCTION =
  "Version 1 is for existing clients of full-service, and for gift codes, which version 2 lacks. It pays only MOB. For an output or a log of another token, `value_pmob` holds that token's smallest units.";

const DIFFERENCES = joinParagraphs(
  "### Differences from full-service",
  "Clients of full-service 2.x run unchanged. Each method lists its own differences, and these apply to both versions:",
  formatTable(
    ["Subject", "This service"],
    [
      [
        "Idempotency keys",
        "The payment methods take `idempotency_key`, in any letter case and with any separator. A blank key, conflicting values, and a key for a payment method that does not support one are rejected.",
      ],
      ["Expiry", "Signed transactions expire after 50 blocks by default, not 100."],
      ["Paging", "`offset` and `limit` also work alone."],
      [
        "Unknown accounts",
        "`get_txos`, `get_addresses` and v1's lists fail with `AccountNotFound`, instead of returning an empty list.",
      ],
      [
        "Errors",
        "Malformed parameters have the code -32600. Recovery phrases, gift codes and invalid addresses are never quoted. A shortfall with `input_txo_ids` is the general error for insufficient funds.",
      ],
      [
        "Web pages",
        "A web page can call the service only from an origin in `--allowed-origin`. Without an API key, `Host` must be an IP address, `localhost`, a single-label name or a name in `--allowed-host`.",
      ],
    ],
  ),
);

const ERRORS = joinParagraphs(
  "### Errors",
  formatTable(
    ["Field", "Meaning"],
    [
      ["`data.code`", "A stable [error code](sdk/errors.md)"],
      ["`data.message`", "This service's explanation"],
      ["`data.retryable`", "Whether the same call may succeed later"],
      ["`data.facts`", "The values that explain the error, as strings"],
      ["`data.server_error`", "full-service's variant, if it has the same error"],
      ["`data.details`", "The explanation, after full-service's text if it has the same error"],
    ],
  ),
  "### Payment errors",
  "An error does not mean that nothing was paid. A node that rejects a transaction may still forward it, and a timeout does not stop it. The error of a call that builds, sends or cancels a payment therefore has `data.facts.outcome`:",
  formatTable(
    ["Outcome", "Meaning"],
    [
      ["`unpaid`", "The payment cannot be made without a new request. This does not permit a refund."],
      [
        "`unknown`",
        "The payment may be in the ledger, now or later. Do not send a new payment: check the log, or retry with the same key or transaction. A request that is rejected before the service can look up its payment also has this outcome, and so does `IdempotencyKeyReused` unless the key was cancelled.",
      ],
    ],
  ),
  "`data.facts` also has `transaction_log_id` and `idempotency_key` if the payment has them, and `is_cancel_requested` if it was stopped. The service generates a key for a request that has none, and accepts that key in a retry.",
  'If the service has found a reason for an unknown outcome, the message contains "do not send a new payment", and `data.facts.uncertainty` names the reason:',
  formatTable(
    ["`uncertainty`", "Reason"],
    [
      ["`sent`", "A transaction was sent to a node."],
      ["`exported`", "A client or a signer has a transaction that it can submit."],
      [
        "`elsewhere`",
        "Another request for the payment is in progress, or may be missing from this store, as after a restore.",
      ],
      [
        "`unrecorded`",
        "The service has no transaction of the payment, but another service, such as one that was lost before a restore, may have paid or cancelled it.",
      ],
      ["`unreadable`", "The service could not read the payment from its store."],
    ],
  ),
  "Clients of full-service pay again after errors such as `InsufficientFunds`. If the outcome is unknown, such an error, and every error after a transaction was sent, therefore has the `server_error` `SdkError(OutcomeUnknown)`. `data.code` does not change, and `IdempotencyKeyReused` and `RepeatedPayment` also keep their own names.",
);

const PAYMENTS = joinParagraphs(
  "### Payment status",
  "A payment can have several transactions, because the service rebuilds one that loses an input, and a client can build again with the same `idempotency_key`. At most one of them lands. The log id or receipt of any of them reports the status of the whole payment, and transactions with the same payee outputs share one log.",
  "**`failed` means that no transaction can land, and that none will be built without a new request.** Such a request can still pay, so only a [cancellation](#cancel_transaction) permits a refund. A `built` log has the outcome `unknown` once a node, a client or a signer has seen its transaction.",
  "A failed payment appears as `pending`, also in filtered lists, while it may have a transaction that its log lacks. That is the case during a call with its key, until its account has synced after a start, and after a restore.",
  "### Payments after a restore",
  "The lost service may have retried any payment until the moment of the restore. Until such a transaction has expired, a failure is *in doubt*: its log has the status `pending`, the outcome `unknown` and the field `doubt`. A cancellation ends the doubt as soon as it is in the ledger.",
  formatTable(
    [
      "Failed payment",
      "`doubt.had_failed_in_backup`",
      "Repeating its request",
      "Counted as pending in the metrics",
    ],
    [
      ["It had failed in the backup.", "`true`", "Returns the payment unchanged, and builds nothing", "No"],
      [
        "It was open in the backup, or a client specified its key afterwards.",
        "`false`",
        "Builds a new transaction, and pays at most once",
        "Yes",
      ],
      [
        "The restored service generated its key.",
        "No `doubt`, because it fails at its own tombstone block",
        "Builds a new transaction",
        "No",
      ],
    ],
  ),
  "For a payment that had failed in the backup, a call that does not return the log fails with `OutcomeUnknown`. Examples are `build_transaction`, `submit_transaction` without `account_id`, and mobilecoind's requests. A failed gift claim can always be repeated, because it cannot pay twice.",
  "A key that the lost service first used after the backup has no log until you repeat its request. If the key has paid, the repeat creates the log and pays nothing more. The service corrects a `failed` log if the ledger shows that a later retry paid it.",
  "Over Fog, the service may see that a key was used without knowing whether it paid or was cancelled, because the transaction spent a deposit to an address that the store lacks. Requests and cancellations with that key then fail with `OutcomeUnknown`, and pay nothing. Assign the missing addresses and recreate the missing invoices, or call `recover_account`, for which an imported account must have the first block 0. The next request then gets the real result, which can be `IdempotencyKeyReused` or `IdempotencyKeyContested`.",
  "### Retries without a key",
  "If the service could not write a payment's result to an open connection, it rejects an equal request without a key with `RepeatedPayment`. The error has an unknown outcome, and names the first payment's log. This applies to `build_and_submit_transaction`, and to mobilecoind's `SendPayment`, `PayAddressCode` and their gateway routes, also after a crash or an error with an unknown outcome.",
  "Requests are equal if they have the same account, payees, amounts and payment request or intent id. A client that is still waiting for a payment's result, or has received it, can send an equal payment.",
  "The rejection ends if the first payment fails, or ten minutes after an error has first named its log. A repeat after that time pays again. A client that never retried can therefore be rejected much later, for a new order. If the log is older than your order, wait ten minutes, and send the order again.",
  "**If the connection stays open, for example in a proxy, the service assumes that the result arrived, and pays the repeat.** The same is true if the result is lost after it was written. Only an idempotency key makes every retry safe.",
);

const PARAMETERS = joinParagraphs(
  "### Unknown parameters",
  "full-service ignores unknown parameters. This service rejects those that could have been meant to restrict a call with `InvalidParams`, and suggests the nearest name. The call then has no effect. A rejected payment has an unknown outcome if its idempotency key was misspelled or misplaced.",
  "The methods that full-service does not have reject every unknown parameter, whatever its value. A sweep or a cancellation that is rejected in this way has an unknown outcome. The other methods follow this table, and the service logs at most ten ignored names per method every ten minutes:",
  formatTable(
    ["Parameter", "Examples", "Result"],
    [
      [
        "Another spelling, a synonym or a typo of one of the method's parameters",
        "`accountId`, `fee` for `fee_value`, `spend_subadress`",
        "Rejected",
      ],
      [
        "An unsupported restriction, bound or filter",
        "`dry_run`, `token_id`, `max_total`, `unspent_only`, `submit: false`",
        "Rejected",
      ],
      [
        "A field of the listed items by which the method cannot filter",
        "`comment` for `get_transaction_logs`",
        "Rejected",
      ],
      [
        "A parameter or restriction in the wrong place",
        "In the URL, next to `params`, inside `amount` or `options`, or an `X-Dry-Run` header",
        "Rejected",
      ],
      ["A value that requests nothing", "`max_fee: null`, `dry_run: false`", "Ignored"],
      [
        "A name that existing clients send",
        "`fee_value` and `fee_token_id` in v1's `build_transaction`, `account_id` in `create_receiver_receipts` and in imports",
        "Ignored",
      ],
      [
        "A field of a [whole request or response](#whole-objects)",
        "`amount` in a request that is passed to `get_transaction_log`",
        "Ignored",
      ],
      [
        "A column that records progress, in a call that makes or identifies one payment, address or account",
        "`status`, `state`, `outcome`, `direction`, `block_index`, `cursor`",
        "Ignored",
      ],
      [
        "In a lookup by identifier, a name that resembles neither a dry run, a condition such as `only_if_free`, nor one of the method's parameters",
        "`currency`, `fee`, `expires_at`",
        "Ignored",
      ],
      ["Any other name", "`request_id`, `key_derivation_version`", "Ignored, up to 1,000 parameters"],
    ],
  ),
  "### Whole objects",
  "You can pass a stored request or an earlier response as `params`. The method reads its own parameters from the object, and ignores the object's other fields. Any name that you add is checked as usual, so `{ ...log, dryRun: true }` is rejected.",
  formatTable(
    ["Methods", "Accepted objects"],
    [
      [
        "`cancel_transaction`, `assign_address_for_account`, `get_transaction_logs`, `get_addresses`, `get_txos`, and the methods that read one account, address, output or transaction",
        "The request of a payment or a sweep, a transaction log, a withdrawal event, an address, a deposit or an invoice",
      ],
      [
        "`build_and_submit_transaction`",
        "A transaction log or a withdrawal event that is merged into the request",
      ],
      ["`create_account`, `import_account`", "An account"],
      ["`build_and_submit_sweep`", "None"],
    ],
  ),
  "A request counts as whole if it has its recipients, and either `idempotency_key` or `transaction_log_id`. A payment still rejects a column of your own record that could restrict it, such as `currency` or `fee_amount`, but ignores bookkeeping such as `max_attempts` and `balance_after`.",
  "A list is filtered only by its own parameters, so `get_txos` with a whole address lists the outputs of that address's account. Pass `address` to list those of one address. `get_txos` rejects a whole log, whose `status` is not a status of outputs.",
);

const LIMITS = joinParagraphs(
  "### Request limits",
  `Every list in a request has a limit. If a list exceeds it, the error names both, and the call has no effect. A payment can have 16 inputs, and 16 outputs including its change, and \`synced_txos\` can have 100,000 entries. Unless its parameter states a limit, any other list in a transaction, a swap offer or a receipt can have ${MAX_TX_ITEMS} items.`,
  `A batch can have ${formatCount(MAX_BATCH)} requests, and other calls run between them. A body can have ${MAX_BODY_BYTES / 2 ** 20} MiB, 64 levels of nesting, 40 characters per number, and ${formatCount(MAX_ELEMENTS)} elements, or ${formatCount(MAX_LEDGER_ELEMENTS)} with \`--ledger-only\`. A request is authenticated before its body is read.`,
  "### Long lists",
  "Lists of outputs, transaction logs and addresses have no maximum length. A response of more than 1 MiB is streamed, and a client that reads less than 1 MiB in a minute is disconnected. If the service fails in the middle of a stream, it closes the connection, so the client sees an incomplete HTTP message and invalid JSON. The later requests of a batch are then not handled.",
  "A list is not a snapshot: an entry that is added or that moves while the list is being read may be missing. The list of ids matches the map, which precedes it, except in v1's `get_transaction_logs_for_account`.",
);

const MODES = joinParagraphs(
  "### Rescans",
  "During a rescan that a client requested, the status and balance methods respond as they do after an import. The balance is incomplete until the account has caught up. `next_block_index` shows the progress, and reaches the ledger's height only when the result is complete and saved.",
  "Until then, calls that build a payment, list the account's outputs, or supply key images for outputs that it has yet to find fail with the retryable error `Resyncing`. After a restart, so do the status methods, until the service has read the ledger's height. The feeds delay the account's new deposits and withdrawals. Its open invoices are `unknown`, and their checkout pages show no payment code.",
  "### Services without a ledger or a wallet",
  "A service [without a ledger](../wallet-service/without-a-ledger.md) cannot return whole blocks. It gets mixins and membership proofs from Fog, at most 2,000 in one call, and a call for exactly 2,000 is not checked against a block header. With verified blocks, a payment works while Fog is up to 10 blocks behind, if Fog has its inputs.",
  "With verified blocks, other accounts' outputs and key images are not indexed. Fog names their block, which the service verifies. For a transaction's status or a gift, the service also searches up to 50,000 blocks, which can take minutes. Any other lookup that finds nothing fails with `FogUnavailable`, because the result is unknown. Fog can make a funded gift appear pending.",
  "With `--ledger-only`, a method that needs a wallet fails with full-service's `Database(WalletFunctionsDisabled)`, and is omitted from the help and the OpenRPC document. Of the HTTP routes, only the health checks and `/metrics` are served.",
);

const HARDWARE_WALLETS = joinParagraphs(
  "### Hardware wallets",
  "These methods use the Ledger device of a [hardware wallet account](../wallet-service/hardware-wallets.md): `sync_view_only_account` without `synced_txos`, `build_transaction`, `build_and_submit_transaction`, `build_burn_transaction`, `build_tx_blueprint`, and v1's methods that build payments and gift codes. `cancel_transaction` uses it to sign a cancellation. Other methods work as they do for a view-only account, and mobilecoind's API and `--merge` never use the device.",
  "Unlike in full-service, the device signs only for accounts that were imported from it, and a payment computes the missing key images automatically. Limits and approvals are checked before the device shows a transaction.",
  "After one of these errors, a payment has sent nothing, reserves no funds and does not count against a limit. Repeat it with the same `idempotency_key`.",
  formatTable(
    ["`data.code`", "Cause", "`data.server_error`"],
    [
      [
        "`DeviceNotConnected`",
        "No device was found, it was unplugged, or the USB package is missing.",
        "`HardwareWalletService(NoHardwareWalletsFound)`",
      ],
      [
        "`DeviceLocked`",
        "The device is waiting for its PIN. The app locks itself after 5 minutes without a button press.",
        "`HardwareWalletService(LedgerMob(DeviceLocked))`",
      ],
      [
        "`DeviceWrongApp`",
        "The MobileCoin app is not open.",
        "`HardwareWalletService(LedgerMob(DeviceWrongApp))`",
      ],
      [
        "`DeviceWrongAccount`",
        "The device holds other keys. The service checks this before every operation.",
        "`HardwareWalletService(CredentialMismatch)`",
      ],
      [
        "`DeviceRejected`",
        "The user rejected the request or did not respond in time.",
        "`HardwareWalletService(LedgerMob(UserDenied))`",
      ],
      [
        "`DeviceUnsupported`",
        "The app cannot sign this transaction.",
        "`HardwareWalletService(LedgerMob(DeviceUnsupported))`",
      ],
      [
        "`DeviceFailed`",
        "The device sent an invalid response.",
        "`HardwareWalletService(LedgerMob(DeviceFailed))`",
      ],
      [
        "`DeviceBusy`",
        "16 operations are already using or waiting for the device.",
        "`WalletServiceError(DeviceBusy)`",
      ],
    ],
  ),
  "A shutdown, `resync_account` or `remove_account` during a prompt abandons the payment, which then reserves no funds. The waiting call fails with `Closed` or `OutcomeUnknown`, so repeat it with the same key. A repeat of a signed payment needs the device only if its transaction must be replaced, or if it was not submitted before a `resync_account`. In the second case, `submit_transaction` sends it without the device.",
);

export const COMMON_RULES = joinParagraphs(
  "## Rules for all calls",
  DIFFERENCES,
  ERRORS,
  PAYMENTS,
  PARAMETERS,
  LIMITS,
  MODES,
  HARDWARE_WALLETS,
);

function formatCount(count: number): string {
  return count.toLocaleString("en-US");
}
