import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import { TransactionError } from "@mobilecoin-ts/transaction";
import {
  reportOfRequest,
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
import { SdkError } from "../error.ts";
import type { OwnedOutputs } from "../sync/owned-outputs.ts";
import { type AccountKeys, requireSpendKey } from "./account-keys.ts";
import { accountIdOf } from "./signer-files.ts";
import { formatViewKeys } from "./view-keys.ts";

/** What a wallet that only watches asks of the wallet that has the keys. */
export type SignerRequest =
  /** Which of its outputs are spent. The answer tells that, and can spend nothing. */
  | { readonly kind: "keyImages"; readonly outputs: number }
  /** To sign a payment, with what that does, as the payment itself bears out. */
  | { readonly kind: "payment"; readonly report: TxSummaryReport };

type Parsed =
  | { readonly kind: "keyImages"; readonly request: TxoSyncRequest }
  | { readonly kind: "payment"; readonly request: TxSignRequest };

/** As `OpenWallet.viewKeysFile`. @param outputs what is known of the account, which tells where a watching wallet may begin */
export function viewKeysFileOf(keys: AccountKeys, outputs: OwnedOutputs): string {
  const account = requireSpendKey(keys);
  const { viewPrivateKey, spendPublicKey } = account.viewAccountKey();
  const { defaultSubaddress: address } = account;
  return formatViewKeys({
    viewPrivate: viewPrivateKey.toBytes(),
    spendPublic: spendPublicKey.encode(),
    ...(address.fogReportUrl === "" ? {} : { address }),
    ...(outputs.blockCount === 0n ? {} : { firstBlock: firstBlockOf(outputs) }),
  });
}

/** The block of the first output; the next block where there is none. */
function firstBlockOf(outputs: OwnedOutputs): bigint {
  let first: bigint = outputs.blockCount;
  const stop = outputs.watch(({ output }) => {
    if (output.blockIndex < first) first = output.blockIndex;
  });
  stop();
  return first;
}

/** As `OpenWallet.readSignerRequest`. */
export function readSignerRequest(keys: AccountKeys, file: string): SignerRequest {
  const account = requireSpendKey(keys);
  const parsed = parse(keys, file);
  if (parsed.kind === "keyImages") return { kind: "keyImages", outputs: parsed.request.txos.length };
  return { kind: "payment", report: reading(() => reportOfRequest(account, parsed.request)) };
}

/** As `OpenWallet.answerSignerRequest`. */
export function answerSignerRequest(keys: AccountKeys, file: string, random: RandomBytes): string {
  const account = requireSpendKey(keys);
  const parsed = parse(keys, file);
  return reading(() =>
    parsed.kind === "keyImages"
      ? txoSyncResponseFile.format(syncTxos(account, parsed.request))
      : txSignResponseFile.format(signTransaction(account, parsed.request, random)),
  );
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
  throw new SdkError("ForeignRequest", `the file is for the signer of account ${bytesToHex(accountId)}`);
}

function reading<T>(read: () => T): T {
  try {
    return read();
  } catch (cause) {
    if (!(cause instanceof TransactionError)) throw cause;
    throw new SdkError("ForeignRequest", `the file cannot be answered: ${cause.message}`, { cause });
  }
}
