import type { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import { type Amount, TransactionError } from "@mobilecoin-ts/transaction";
import { findGiftKey } from "@mobilecoin-ts/transaction/internal";
import {
  reportOfRequest,
  reviewSignRequest,
  signTransaction,
  syncTxos,
  type TxoSyncRequest,
  type TxSignRequest,
  type TxSummaryReport,
  txoSyncRequestFile,
  txoSyncResponseFile,
  txSignRequestFile,
  txSignResponseFile,
} from "@mobilecoin-ts/transaction/offline";
import type { AccountSource } from "../account/account-source.ts";
import { isGift } from "../account/outputs/wallet-tx-out.ts";
import type { OwnedOutputs } from "../account/state/owned-outputs.ts";
import { SdkError } from "../error.ts";
import { accountIdOf } from "../payments/signer-files.ts";
import { type AccountKeys, requireSpendKey } from "../signing/account-keys.ts";
import { GIFT_WARNINGS } from "../signing/gift-warnings.ts";
import { formatViewKeysFile } from "../signing/view-keys.ts";

/** A request from a view-only wallet to the wallet that has the spend key. */
export type SignerRequest =
  /** A request for key images. The response reveals which outputs are spent, but cannot be used to spend funds. */
  | { readonly kind: "keyImages"; readonly outputs: number }
  /**
   * A request to sign a payment. It includes a summary report that has been verified against the transaction. The
   * report counts an output as the account's own only if one of the account's subaddresses can spend it.
   */
  | {
      readonly kind: "payment";
      readonly report: TxSummaryReport;
      /**
       * The outputs sent to subaddresses that wallets do not scan by default. The report treats these outputs as
       * belonging to the account, but the owner may not find them without knowing the subaddress index. Show them as a
       * warning before signing.
       *
       * It omits the change and gift code subaddresses, indices below 100, and subaddresses that receive no more than the
       * transaction spends from them.
       */
      readonly unusualOutputs: readonly { readonly subaddress: bigint; readonly amount: Amount }[];
      /**
       * The outputs that have a burn redemption memo. Show each memo's 64 bytes to the user before signing, because
       * they determine who is credited.
       */
      readonly redemptions?: readonly { readonly amount: Amount; readonly redemption: Uint8Array }[];
    };

type Parsed =
  | { readonly kind: "keyImages"; readonly request: TxoSyncRequest }
  | { readonly kind: "payment"; readonly request: TxSignRequest };

/** Implements `OpenWallet.viewKeysFile`. `source` determines the first block to scan and the warning. */
export function viewKeysFileOf(keys: AccountKeys, source: AccountSource): string {
  const account = requireSpendKey(keys);
  const { viewPrivateKey, spendPublicKey } = account.viewAccountKey();
  const { defaultSubaddress: address } = account;
  const firstBlock = firstBlockOf(source.outputs);
  const viewKeys = {
    viewPrivate: viewPrivateKey.toBytes(),
    spendPublic: spendPublicKey.encode(),
    ...(address.fogReportUrl === "" ? {} : { address }),
    ...(firstBlock === undefined ? {} : { firstBlock }),
  };
  return formatViewKeysFile(viewKeys, selectGiftWarning(account, source.outputs));
}

/** Returns the warning about gifts without hashed keys. Such a gift can be pending or unsynced, so it is never ruled out. */
function selectGiftWarning(account: AccountKey, outputs: OwnedOutputs): string {
  const known = [...(outputs.history.isPaged ? outputs.unspent() : outputs.outputs), ...outputs.unverified];
  const isCertain = known.some(
    (output) => isGift(output) && findGiftKey(account, output.txOut) === undefined,
  );
  return isCertain ? GIFT_WARNINGS.certain : GIFT_WARNINGS.possible;
}

/**
 * Returns the first block that can contain the account's outputs. Returns undefined if the wallet has not scanned from
 * block 0.
 */
function firstBlockOf(outputs: OwnedOutputs): bigint | undefined {
  const { coverage } = outputs;
  let first = 0n;
  if (coverage.kind === "allBlocks") first = outputs.blockCount;
  else if (coverage.kind === "recovered" && coverage.firstBlock === 0n) first = coverage.blockCount;
  return first === 0n ? undefined : outputs.findFirstBlock(first);
}

/** Implements `OpenWallet.readSignerRequest`. */
export function readSignerRequest(keys: AccountKeys, file: string): SignerRequest {
  const account = requireSpendKey(keys);
  const parsed = parse(keys, file);
  if (parsed.kind === "keyImages") return { kind: "keyImages", outputs: parsed.request.txos.length };
  return reading(() => {
    const report = reportOfRequest(account, parsed.request);
    const outputs = reviewSignRequest(account, parsed.request);
    const unusualOutputs = outputs.flatMap((output) =>
      output.kind === "own" && output.isUnusual
        ? [{ subaddress: output.subaddress, amount: output.amount }]
        : [],
    );
    const redemptions = outputs.flatMap((output) =>
      output.kind === "address" && output.redemption
        ? [{ amount: output.amount, redemption: output.redemption }]
        : [],
    );
    return { kind: "payment", report, unusualOutputs, ...(redemptions.length > 0 && { redemptions }) };
  });
}

/** Implements `OpenWallet.fulfillSignerRequest`. */
export function answerSignerRequest(keys: AccountKeys, file: string, random: RandomBytes): string {
  const account = requireSpendKey(keys);
  const parsed = parse(keys, file);
  return reading(() => {
    if (parsed.kind === "keyImages") return txoSyncResponseFile.format(syncTxos(account, parsed.request));
    requireVerifiable(account, parsed.request);
    return txSignResponseFile.format(signTransaction(account, parsed.request, random));
  });
}

/**
 * Checks a signing request, and throws if it misstates or omits a recipient or amount. The older `output_secrets`
 * format has no recipients, so only its amounts are checked.
 */
function requireVerifiable(account: AccountKey, request: TxSignRequest): void {
  const index = reviewSignRequest(account, request).findIndex(({ kind }) => kind === "undisclosed");
  if (index === -1 || request.disclosure.kind === "secrets") return;
  throw new SdkError("ForeignRequest", `the request does not prove the recipient of output ${index}`);
}

function parse(keys: AccountKeys, file: string): Parsed {
  const parsed = reading(
    (): Parsed =>
      /"tx_prefix"/.test(file)
        ? { kind: "payment", request: txSignRequestFile.parse(file) }
        : { kind: "keyImages", request: txoSyncRequestFile.parse(file) },
  );
  const { accountId } = parsed.request;
  if (equalBytes(accountId, accountIdOf(keys))) return parsed;
  throw new SdkError("ForeignRequest", `the request is for a different account (${bytesToHex(accountId)})`);
}

function reading<T>(read: () => T): T {
  try {
    return read();
  } catch (cause) {
    if (!(cause instanceof TransactionError)) throw cause;
    throw new SdkError("ForeignRequest", `invalid signer request: ${cause.message}`, { cause });
  }
}
