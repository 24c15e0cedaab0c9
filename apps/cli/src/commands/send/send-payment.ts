import { PROPOSE_TX_RESULTS, type ProposeTxResult } from "@mobilecoin-ts/consensus";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { reasonOf } from "@mobilecoin-ts/runtime";
import {
  createIdempotencyKey,
  formatTokenAmount,
  type OpenWallet,
  type Payment,
  parseTokenAmount,
  SdkError,
} from "@mobilecoin-ts/sdk";
import { CliError } from "../../core/cli-error.ts";
import { type CommandContext, dataDirFor } from "../../core/command-context.ts";
import type { DeviceOptions } from "../../ledger-device/device-options.ts";
import type { FogOptions, SharedOptions } from "../../options/shared-options.ts";
import { printJson, printLine, type Terminal } from "../../terminal/terminal.ts";
import { AccountStore } from "../../wallet/account-store.ts";
import { idempotencyKeyFlag, withWallet } from "../../wallet/wallet-session.ts";
import { type Recipient, readRecipient } from "./recipient.ts";

export interface SendOptions extends SharedOptions, FogOptions, DeviceOptions {
  readonly from: string;
  readonly to: string;
  readonly amount?: string;
  readonly token?: bigint;
  readonly idempotencyKey?: string;
  readonly wait: boolean;
}

const MOB = 0n;

/** The error codes that mean a submitted payment has failed and no funds were transferred. */
const DEFINITE_FAILURES: ReadonlySet<string> = new Set([
  "TombstonePassed",
  "SpentByAnotherPayment",
  "Rejected",
  "IdempotencyKeyReused",
]);

/** A payment that has been accepted by a node or is already in the ledger. */
interface SendResult {
  readonly payment: Payment;
  /** The index of the block that contains the payment, or undefined if the command did not wait for confirmation. */
  readonly blockIndex: bigint | undefined;
  /** Whether the payment was already in the ledger before this command started. */
  readonly alreadyPaid: boolean;
}

/** Runs `mobilecoin send`. */
export async function sendPayment(context: CommandContext, options: SendOptions): Promise<void> {
  const { terminal } = context;
  const { from: account, idempotencyKey = createIdempotencyKey() } = options;
  // Check the arguments first, because opening the wallet resubmits pending payments.
  const accounts = new AccountStore(dataDirFor(context, options.dataDir));
  accounts.open(account);
  const recipient = readRecipient(options.to, accounts);
  const { address, paymentRequestId } = recipient;
  const payee = {
    to: address,
    ...amountToPay(options, recipient),
    ...(paymentRequestId === undefined ? {} : { paymentRequestId }),
  };
  const interruptAdvice = unknownOutcomeAdvice(idempotencyKey);

  await withWallet(
    context,
    { ...options, account, sending: { idempotencyKey, interruptAdvice } },
    async (wallet, _, __, signal) => {
      const waiting = { signal, onRetry: retryReporter(terminal) };
      const syncedBlocks = wallet.blockCount;
      let payment = await wallet.pay(payee, { idempotencyKey, ...waiting }).catch((cause: unknown) => {
        throw explain(cause, account, idempotencyKey);
      });
      const { status } = payment;
      const alreadyPaid = status.state === "paid" && status.blockIndex < syncedBlocks;
      try {
        const blockIndex = options.wait || alreadyPaid ? await payment.confirmed(waiting) : undefined;
        // The transaction may have been rebuilt while the command waited.
        payment = (await wallet.payment(idempotencyKey)) ?? payment;
        const result = { payment, blockIndex, alreadyPaid };
        if (options.json) printJson(terminal, await resultJson(wallet, result));
        else printResult(terminal, result);
      } catch (cause) {
        if (cause instanceof CliError) throw cause;
        // A node has accepted the payment, so it may still succeed unless the error is a definite failure.
        const hasFailed = cause instanceof SdkError && DEFINITE_FAILURES.has(cause.code);
        throw hasFailed ? explain(cause, account, idempotencyKey) : unknownOutcome(cause, idempotencyKey);
      }
      // Let a Ledger device finish checking the change. A failure does not affect the payment, which has been reported.
      if (wallet.snapshot.unverified.length > 0) await wallet.sync({ signal }).catch(() => {});
    },
  );
}

/** Returns a callback that prints the reason for a retry. Each distinct reason is printed only once. */
function retryReporter(terminal: Terminal): (reason: unknown) => void {
  const reported = new Set<string>();
  return (reason) => {
    const text = reasonOf(reason);
    if (!reported.has(text)) terminal.err.write(`retrying the same payment: ${text}\n`);
    reported.add(text);
  };
}

/**
 * Returns the result for JSON output. Transaction details are omitted if the payment was found in the ledger but is not
 * in this wallet's store.
 */
async function resultJson(
  wallet: OpenWallet,
  { payment, blockIndex, alreadyPaid }: SendResult,
): Promise<object> {
  const { id, txHash, amount, tokenId, fee, tombstoneBlock } = payment;
  const [paid] = await payment.outputs();
  const transaction = paid === undefined ? await wallet.transaction(id) : undefined;
  const outputPublicKey = paid?.publicKey ?? transaction?.outputPublicKey;
  const confirmationNumber = (paid ?? transaction)?.confirmationNumber;
  return {
    txHash,
    amount,
    tokenId,
    fee,
    tombstoneBlock,
    outputPublicKey: outputPublicKey && bytesToHex(outputPublicKey),
    confirmationNumber: confirmationNumber && bytesToHex(confirmationNumber),
    blockIndex,
    idempotencyKey: id,
    alreadyPaid,
  };
}

function printResult(terminal: Terminal, { payment, blockIndex, alreadyPaid }: SendResult): void {
  const { amount, tokenId, fee, txHash } = payment;
  const cost = `${formatTokenAmount(amount, tokenId)}${fee === undefined ? "" : `, fee ${formatTokenAmount(fee, tokenId)}`}`;
  const status = blockIndex === undefined ? "accepted by the node" : `in block ${blockIndex}`;
  printLine(
    terminal,
    alreadyPaid ? `Already paid ${cost}: ${status}. No new payment was sent.` : `Paid ${cost}: ${status}.`,
  );
  if (txHash !== undefined) printLine(terminal, `Transaction ${txHash}`);
}

/** Returns the amount and token from the options and the payment request. @throws CliError if they conflict */
function amountToPay(
  options: SendOptions,
  request: Recipient,
): { readonly amount: bigint; readonly tokenId: bigint } {
  const tokenId = request.tokenId ?? options.token ?? MOB;
  const requested =
    request.amount === undefined ? "" : `, for ${formatTokenAmount(request.amount, tokenId)},`;
  if (options.token !== undefined && options.token !== tokenId) {
    throw new CliError(
      `the payment request${requested} uses a different token than --token ${options.token}`,
      {
        advice: "omit --token to pay the requested token; nothing was paid",
      },
    );
  }
  const amount = options.amount === undefined ? request.amount : parseTokenAmount(options.amount, tokenId);
  if (amount === undefined) {
    throw new CliError("no amount was specified", { advice: "add --amount, such as --amount 12.5" });
  }
  if (request.amount !== undefined && request.amount !== amount) {
    throw new CliError(
      `the payment request is for ${formatTokenAmount(request.amount, tokenId)}, but --amount is ${formatTokenAmount(amount, tokenId)}`,
      { advice: "omit --amount to pay the requested amount; nothing was paid" },
    );
  }
  if (amount === 0n)
    throw new CliError("the amount must be greater than zero", { advice: "nothing was paid" });
  return { amount, tokenId };
}

/** Returns the error to show for a failed payment. The error explains whether anything was paid and what to do next. */
function explain(cause: unknown, account: string, key: string): unknown {
  if (!(cause instanceof SdkError)) return cause;
  const code: string = cause.code;
  switch (code) {
    case "OutcomeUnknown":
      return unknownOutcome(cause, key);
    case "IdempotencyKeyReused":
      return new CliError(`the idempotency key "${key}" was already used for a different payment`, {
        cause,
        advice:
          "this payment was not sent; repeat the original recipient, amount and token, or use a new key",
      });
    case "IdempotencyKeyContested":
      return new CliError(
        `cannot determine from the ledger whether a payment was made with the idempotency key "${key}"`,
        {
          cause,
          advice: `ask the recipient and check "mobilecoin activity ${account}" before you pay with a new key`,
        },
      );
    default:
      return new CliError("the payment was not sent", { cause, advice: adviceFor(cause, account, key) });
  }
}

function unknownOutcome(cause: unknown, key: string): CliError {
  return new CliError("the outcome of the payment is not known yet", {
    cause,
    advice: unknownOutcomeAdvice(key),
  });
}

function unknownOutcomeAdvice(key: string): string {
  return `the payment may still complete; to finish it without paying twice, repeat the command with ${idempotencyKeyFlag(key)}`;
}

function adviceFor({ code, data, retryable }: SdkError, account: string, key: string): string {
  switch (code) {
    case "InsufficientFunds":
      return `nothing was paid; check the balance with: mobilecoin account balance ${account}`;
    case "WouldNeedDefragmentation": {
      const amount = formatTokenAmount(BigInt(data.mergeAmount ?? 0), BigInt(data.tokenId ?? 0));
      return `nothing was paid; merge the account's outputs first: mobilecoin send --from ${account} --to ${account} --amount "${amount}"`;
    }
    case "NodeUnavailable":
      return "nothing was paid; check the nodes with: mobilecoin devnet status";
    case "Rejected": {
      const result = String(data.result);
      const meaning = isResult(result) ? ` (result ${result}: ${PROPOSE_TX_RESULTS[result]})` : "";
      return `nothing was paid${meaning}${retryable ? "; try again in a moment" : ""}`;
    }
    default:
      return retryable ? `nothing was paid; retry with ${idempotencyKeyFlag(key)}` : "nothing was paid";
  }
}

function isResult(name: string): name is ProposeTxResult {
  return Object.hasOwn(PROPOSE_TX_RESULTS, name);
}
