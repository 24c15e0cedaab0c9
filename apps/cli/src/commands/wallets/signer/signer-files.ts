import { AccountError, addressOfPrintable, type PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { decodeText } from "@mobilecoin-ts/documents";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { UserError } from "@mobilecoin-ts/operations";
import { GIFT_WARNINGS } from "@mobilecoin-ts/sdk/internal";
import {
  accountInfoFile,
  reviewSignRequest,
  type SignerSecrets,
  signerAccount,
  signerAccountId,
  TransactionError,
  type TxoSyncRequest,
  txoSyncResponseFile,
  txSignResponseFile,
} from "@mobilecoin-ts/transaction";
import type { CommandContext } from "../../../context/command-context.ts";
import { confirmSigning } from "../../../context/confirm-signing.ts";
import { requireFreeOutput, writeOutput } from "../../../files/output-file.ts";
import { accountInfoOf } from "../../../ledger-device/open-device.ts";
import type { DeviceOptions } from "../../../options/device-options.ts";
import { describeSignRequest } from "./describe-sign-request.ts";
import { deviceKeyHolder, type KeyHolder, localKeyHolder } from "./key-holder.ts";
import { parseSecrets, requireJson } from "./secrets-file.ts";
import { isResponseWith, readSignRequest, readSyncRequest } from "./signer-requests.ts";

/**
 * The number of account indices to search when checking whether a request is for another account of the same recovery
 * phrase.
 */
const SIBLING_ACCOUNTS = 20;

/** The options that the offline signer's commands share. */
export interface SignerOptions extends DeviceOptions {
  readonly secretFile: string;
  readonly passphraseFile?: string;
  /** Whether to use a Ledger device instead of the secrets file. */
  readonly ledgerDevice?: boolean;
  readonly account: string;
  readonly output: string;
  readonly overwrite?: boolean;
}

interface SignerRequestOptions extends SignerOptions {
  readonly input: string;
}

export interface SyncTxosOptions extends SignerRequestOptions {
  /** The account's main address, which links a Fog account's id to its keys. */
  readonly address?: string;
}

export interface SignTxOptions extends SignerRequestOptions {
  readonly asRequest?: boolean;
  readonly yes?: boolean;
  readonly subaddress?: readonly bigint[];
}

export async function writeAccountInfo(context: CommandContext, options: SignerOptions): Promise<void> {
  const write = resultWriter(options, (json) => accountInfoFile.parse(json) !== undefined, { secret: true });
  await using keys = await keyHolderOf(context, options);
  write(accountInfoFile.format(accountInfoOf(keys.viewKeys, accountIndex(options))));
  context.terminal.err.write(`warning: ${GIFT_WARNINGS.possible}\n`);
}

export async function writeKeyImages(context: CommandContext, options: SyncTxosOptions): Promise<void> {
  const write = resultWriter(
    options,
    (json) => isResponseWith(json, ["synced_txos"]) || txoSyncResponseFile.parse(json) !== undefined,
  );
  const { request, formatResponse } = readSyncRequest(readJsonFile(options.input), options.input);
  await using keys = await keyHolderOf(context, options);
  const own = keys.viewKeys.defaultSubaddress;
  requireOwnRequest(request, keys, options);
  write(formatResponse(await keys.syncTxos({ ...request, signerAccountId: signerAccountId(own) })));
}

/**
 * Checks that a request is for the signer's account. The outputs in a request do not reveal their owner, and key images
 * from another account would make spent funds look unspent.
 *
 * @throws UserError unless the request's account id derives from the signer's keys.
 */
function requireOwnRequest(
  request: TxoSyncRequest,
  { viewKeys, secrets }: KeyHolder,
  options: SyncTxosOptions,
): void {
  const knownId = request.signerAccountId ?? resolveSignerAccountId(request.accountId, options.address);
  const accountId = knownId ?? request.accountId;
  if (equalBytes(accountId, signerAccountId(viewKeys.defaultSubaddress))) return;
  const isDevice = options.ledgerDevice === true;
  if (secrets !== undefined) rejectIfSibling(accountId, secrets, options);
  const signer = isDevice
    ? `the Ledger device's account ${options.account}`
    : `account ${options.account} of ${options.secretFile}`;
  const fix = isDevice
    ? "connect the device that holds this account, and check --account"
    : "check --secret-file and --account";
  const fixForFog =
    knownId === undefined ? "; if the account uses Fog, pass its main address with --address" : "";
  throw new UserError(`the request is for account ${bytesToHex(request.accountId)}, which is not ${signer}`, {
    advice: `nothing was written; ${fix}${fixForFog}`,
  });
}

/**
 * Returns the id that an account has without its Fog settings, or undefined if no address is specified.
 *
 * @throws UserError if `code` is not the main address of the account with `accountId`.
 */
function resolveSignerAccountId(accountId: Uint8Array, code: string | undefined): Uint8Array | undefined {
  if (code === undefined) return undefined;
  const advice = "nothing was written; pass the main_address that the wallet reports for this account";
  let address: PublicAddress | undefined;
  try {
    address = addressOfPrintable(code);
  } catch (error) {
    // A malformed code is reported below, like a code of another kind.
    if (!(error instanceof AccountError)) throw error;
  }
  if (address === undefined) throw new UserError("--address is not a valid address", { advice });
  const addressId = signerAccountId(address);
  if (!equalBytes(addressId, accountId)) {
    throw new UserError(
      `the request is for account ${bytesToHex(accountId)}, but --address belongs to account ${bytesToHex(addressId)}`,
      { advice },
    );
  }
  return signerAccountId({
    ...address,
    fogReportUrl: "",
    fogReportId: "",
    fogAuthoritySig: new Uint8Array(0),
  });
}

/**
 * Checks whether a request is for a different account index of the same recovery phrase.
 *
 * @throws UserError if the id belongs to one of the phrase's first `SIBLING_ACCOUNTS` accounts.
 */
function rejectIfSibling(accountId: Uint8Array, secrets: SignerSecrets, options: SignerOptions): void {
  for (let index = 0; index < SIBLING_ACCOUNTS; index++) {
    if (!equalBytes(accountId, signerAccountId(signerAccount(secrets, index).defaultSubaddress))) continue;
    throw new UserError(
      `the request is for account ${index} of this recovery phrase, not for account ${options.account}`,
      {
        advice: `run the command again with --account ${index}`,
      },
    );
  }
}

/**
 * Prints where the money goes, asks for confirmation, and writes the signed transaction.
 *
 * @throws UserError if the request cannot be verified, or the user declines or cannot be asked
 */
export async function writeSignedTransaction(context: CommandContext, options: SignTxOptions): Promise<void> {
  const write = resultWriter(
    options,
    (json) =>
      isResponseWith(json, ["tx_proposal", "tx_proto"]) || txSignResponseFile.parse(json) !== undefined,
  );
  // Read the file only once, so that the signed transaction is the same one that the user reviewed.
  const json = readJsonFile(options.input);
  await using keys = await keyHolderOf(context, options);
  const { request, formatResponse } = await readSignRequest(json, options.input, keys, options.asRequest);
  const outputs = verified(options.input, () =>
    reviewSignRequest(keys.viewKeys, request, options.subaddress),
  );
  await confirmSigning(context, describeSignRequest(outputs, request.txPrefix), options.yes);
  write(formatResponse(await keys.sign(request)));
}

function verified<T>(path: string, verify: () => T): T {
  try {
    return verify();
  } catch (cause) {
    if (!(cause instanceof TransactionError)) throw cause;
    throw new UserError(`the request in ${path} failed verification`, {
      cause,
      advice: "nothing was signed; check the wallet that created the request",
    });
  }
}

async function keyHolderOf(context: CommandContext, options: SignerOptions): Promise<KeyHolder> {
  const { secretFile, passphraseFile } = options;
  const index = accountIndex(options);
  if (options.ledgerDevice === true) return deviceKeyHolder(context.terminal, options, index);
  const secrets = await parseSecrets(context, readJsonFile(secretFile), secretFile, passphraseFile);
  return localKeyHolder(secrets, index);
}

function accountIndex({ account }: SignerOptions): number {
  if (!/^\d{1,10}$/.test(account)) throw new UserError(`"${account}" is not a valid account index`);
  return Number(account);
}

function readJsonFile(path: string): string {
  requireJson(path);
  return readTextFile(path);
}

/**
 * Returns a function that writes the result to the output file. The output path is checked up front: if the file must
 * not be overwritten, the command fails before it reads any input.
 */
function resultWriter(
  { secretFile, output, overwrite, ...rest }: SignerOptions & { readonly input?: string },
  isResult: (json: string) => boolean,
  { secret = false } = {},
): (json: string) => void {
  requireJson(output);
  const rule = {
    inputs: [secretFile, rest.passphraseFile, rest.input],
    isOwn: (content: Uint8Array) => isResult(decodeText(content)),
    overwrite,
    secret,
  };
  requireFreeOutput(output, rule);
  return (json) => writeOutput(output, json, rule);
}
