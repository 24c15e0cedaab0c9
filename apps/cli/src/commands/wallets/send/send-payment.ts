import { PROPOSE_TX_RESULTS, type ProposeTxResult } from "@mobilecoin-ts/consensus";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { UserError } from "@mobilecoin-ts/operations";
import {
  createIdempotencyKey,
  formatTokenAmount,
  type OpenWallet,
  type Payment,
  type PaymentOutcome,
  readOutcome,
  SdkError,
} from "@mobilecoin-ts/sdk";
import {
  findNamedToken,
  INTERNALS,
  readKeyRejection,
  readStoredOutcome,
  type TokenSource,
} from "@mobilecoin-ts/sdk/internal/values";
import type { CommandContext } from "../../../context/command-context.ts";
import type { WalletOptions } from "../../../options/wallet-options.ts";
import { printJson, printLine, type Terminal } from "../../../terminal/terminal.ts";
import { canAsk, checkConfirmation } from "../../../wallet/confirmation.ts";
import { findFirstBlock } from "../../../wallet/coverage.ts";
import { adviseOnUnknown, isStoppedInFlight, RepeatError } from "../../../wallet/payment-failure.ts";
import { formatFees, retryReporter } from "../../../wallet/payment-messages.ts";
import {
  formatCancelCommand,
  formatWalletFlags,
  idempotencyKeyFlag,
} from "../../../wallet/suggested-flags.ts";
import { parseAmountOption, resolveToken } from "../../../wallet/token-option.ts";
import { resolveScope } from "../../../wallet/wallet-scope.ts";
import { withWallet } from "../../../wallet/wallet-session.ts";
import { type Recipient, readRecipient } from "./recipient.ts";
import { NOT_SENT } from "./review-payment.ts";
import { sendAmount } from "./send-amount.ts";
import { sweepBalance } from "./sweep-balance.ts";

export interface SendOptions extends WalletOptions {
  readonly from: string;
  readonly to: string;
  readonly amount?: string;
  readonly all?: boolean;
  readonly reserve?: string;
  readonly maxFee?: string;
  readonly yes?: boolean;
  readonly token?: bigint | string;
  readonly idempotencyKey?: string;
  readonly wait: boolean;
}

const MOB = 0n;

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
  const scope = await resolveScope(context, options);
  const { network } = scope;
  scope.accounts.describe(account);
  const recipient = await readRecipient(options.to, scope.accounts, terminal);
  const { amount, tokenId } = amountToPay(options, recipient, network);
  const selected = resolveToken(options.token, network);
  const maxFee =
    options.maxFee === undefined ? undefined : parseAmountOption(options.maxFee, tokenId, selected, network);
  const reserve =
    options.reserve === undefined
      ? {}
      : { reserve: parseAmountOption(options.reserve, tokenId, selected, network) };
  checkConfirmation(scope, options);
  const requested = {
    recipient,
    tokenId,
    maxFee,
    idempotencyKey,
    canAsk: canAsk(scope, options),
    isNewKey: options.idempotencyKey === undefined,
    suggestedFlags: formatWalletFlags(options),
    cancelCommand: formatCancelCommand(account, idempotencyKey, options),
  };
  const interruptAdvice = adviseOnUnknown(account, idempotencyKey, options);
  const resume = {
    advice: `avoid paying twice by repeating it with ${idempotencyKeyFlag(idempotencyKey)}`,
    isRequired: requested.isNewKey,
  };

  await withWallet(
    scope,
    {
      ...options,
      account,
      sending: { idempotencyKey, interruptAdvice, resume },
      recoveryScan: amount === "all" ? "current" : undefined,
    },
    async (session) => {
      const { wallet, signal } = session;
      // The SDK rejects this too, but only after the review. `withWallet` adds the advice.
      if (isStoppedInFlight(await wallet.payment(idempotencyKey)))
        throw new UserError("the payment was stopped");
      const isKeyless = requested.isNewKey || (await wallet[INTERNALS].isKeyless(idempotencyKey));
      const order = { ...requested, isKeyless };
      const waiting = { signal, onRetry: retryReporter(terminal, tokenId, network) };
      const mayLeaveFunds = amount === "all" && session.mayBeIncomplete();
      const syncedBlocks = wallet.blockCount;
      const fail = async (cause: unknown): Promise<never> => {
        if (cause === signal.reason) throw cause;
        // An error of the review does not state the key's outcome.
        const reported = readOutcome(cause);
        const outcome =
          reported.idempotencyKey === undefined
            ? await readStoredOutcome(wallet, idempotencyKey)
            : reported.outcome;
        throw explain(formatFees(cause, tokenId, network, maxFee), outcome, options, idempotencyKey);
      };
      const readPayment = async () => {
        const stored = await wallet.payment(idempotencyKey);
        if (stored === undefined)
          throw new UserError("the wallet's store has lost the payment", { advice: interruptAdvice });
        return stored;
      };
      let payment =
        amount === "all"
          ? await sweepBalance(scope, session, order, { ...waiting, ...reserve }, fail)
          : await sendAmount(scope, session, order, amount, waiting).then(readPayment).catch(fail);
      const { status } = payment;
      const alreadyPaid = status.state === "paid" && status.blockIndex < syncedBlocks;
      let blockIndex: bigint | undefined;
      try {
        blockIndex = options.wait || alreadyPaid ? await payment.confirmed(waiting) : undefined;
        // The transaction may have been rebuilt while the command waited.
        payment = await readPayment();
        const result = { payment, blockIndex, alreadyPaid };
        if (options.json)
          printJson(terminal, {
            ...(await resultJson(wallet, result)),
            mayBeIncomplete: mayLeaveFunds || undefined,
          });
        else printResult(terminal, result, network);
        if (!options.json && blockIndex === undefined)
          terminal.err.write(
            `note: to confirm this payment, repeat the command without --no-wait and with ${idempotencyKeyFlag(idempotencyKey)}\n`,
          );
      } catch (cause) {
        await fail(cause);
      }
      const sweepBlock = amount === "all" && options.wait ? blockIndex : undefined;
      // Another command with the same key can confirm the payment before this wallet has scanned its block.
      const isBehind = () => sweepBlock !== undefined && wallet.blockCount <= sweepBlock;
      // The sync also lets a Ledger device check the change. A failure does not affect the reported payment.
      if (isBehind() || wallet.snapshot.unverified.length > 0) await wallet.sync({ signal }).catch(() => {});
      const { total } = wallet.snapshot.balance(tokenId);
      if (sweepBlock !== undefined && !isBehind() && total > 0n)
        terminal.err.write(`note: ${formatTokenAmount(total, tokenId, network)} remains in the account\n`);
      if (mayLeaveFunds && session.mayBeIncomplete())
        terminal.err.write(
          "warning: --all covers only the funds that were found, so the account may not be empty\n",
        );
    },
  );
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
    outcome: payment.outcome,
    alreadyPaid,
    firstBlock: findFirstBlock(wallet),
  };
}

function printResult(
  terminal: Terminal,
  { payment, blockIndex, alreadyPaid }: SendResult,
  network: TokenSource,
): void {
  const { amount, tokenId, fee, txHash } = payment;
  const cost = `${formatTokenAmount(amount, tokenId, network)}${fee === undefined ? "" : `, fee ${formatTokenAmount(fee, tokenId, network)}`}`;
  if (blockIndex === undefined) printLine(terminal, `Submitted ${cost}: accepted by the node.`);
  else if (alreadyPaid)
    printLine(terminal, `Already paid ${cost}: in block ${blockIndex}. No new payment was sent.`);
  else printLine(terminal, `Paid ${cost}: in block ${blockIndex}.`);
  if (txHash !== undefined) printLine(terminal, `Transaction ${txHash}`);
}

/** Returns the amount and token from the options and the payment request. @throws UserError if they conflict */
export function amountToPay(
  options: Pick<SendOptions, "amount" | "token" | "all" | "reserve">,
  request: Partial<Recipient>,
  network: TokenSource,
): { readonly amount: bigint | "all"; readonly tokenId: bigint } {
  const selected = resolveToken(options.token, network);
  const tokenId = request.tokenId ?? selected?.id ?? findNamedToken(options.amount ?? "", network) ?? MOB;
  const requested =
    request.amount === undefined ? "" : `, for ${formatTokenAmount(request.amount, tokenId, network)},`;
  if (selected !== undefined && selected.id !== tokenId) {
    throw new UserError(
      `the payment request${requested} uses a different token than --token ${options.token}`,
      {
        advice: `omit --token to pay the requested token; ${NOT_SENT}`,
      },
    );
  }
  if (options.all === true) {
    if (request.amount === undefined) return { amount: "all", tokenId };
    throw new UserError(`the payment request${requested} cannot be paid with --all`, {
      advice: `omit --all to pay the requested amount; ${NOT_SENT}`,
    });
  }
  if (options.reserve !== undefined)
    throw new UserError("--reserve requires --all", {
      advice: `replace --amount with --all, or omit --reserve; ${NOT_SENT}`,
    });
  const amount =
    options.amount === undefined
      ? request.amount
      : parseAmountOption(options.amount, tokenId, selected, network);
  if (amount === undefined) {
    throw new UserError("no amount was specified", {
      advice: "add --amount, such as --amount 12.5, or --all",
    });
  }
  if (request.amount !== undefined && request.amount !== amount) {
    throw new UserError(
      `the payment request is for ${formatTokenAmount(request.amount, tokenId, network)}, but --amount is ${formatTokenAmount(amount, tokenId, network)}`,
      { advice: `omit --amount to pay the requested amount; ${NOT_SENT}` },
    );
  }
  if (amount === 0n) throw new UserError("the amount must be greater than zero", { advice: NOT_SENT });
  return { amount, tokenId };
}

/** Returns the error to show for a failed payment. The error explains whether anything was paid and what to do next. */
function explain(cause: unknown, outcome: PaymentOutcome, options: SendOptions, key: string): unknown {
  if (cause instanceof UserError) return cause;
  if (cause instanceof SdkError && cause.is("RepeatedPayment"))
    return new RepeatError(
      "this payment may repeat another one that the account has made, or may still make",
      cause.data.earlierPaymentId,
    );
  if (readKeyRejection(cause) === "cancelled") {
    return new UserError(`the payment with the idempotency key "${key}" was cancelled`, {
      cause,
      advice: "nothing was paid; to make the payment after all, use a new key",
    });
  }
  const history = `mobilecoin activity ${options.from}${formatWalletFlags(options)}`;
  switch (cause instanceof SdkError && cause.code) {
    case "IdempotencyKeyReused":
      return new UserError(
        `the idempotency key "${key}" was already used for a different payment, or for an earlier run that this wallet's store lacks`,
        {
          cause,
          advice: `${NOT_SENT}; repeat the original recipient, amount and token, or before you use a new key, check: ${history}`,
        },
      );
    case "IdempotencyKeyContested":
      return new UserError(
        `cannot determine from the ledger whether a payment was made with the idempotency key "${key}"`,
        {
          cause,
          advice: `before you pay with a new key, ask the recipient and check: ${history}`,
        },
      );
  }
  if (outcome === "paid") {
    return new UserError("the payment was made, but its details cannot be shown", {
      cause,
      advice: `to see them, repeat the command with ${idempotencyKeyFlag(key)}`,
    });
  }
  if (outcome === "unknown") {
    return new UserError("the outcome of the payment is not known yet", {
      cause,
      advice: describeRejection(cause) + adviseOnUnknown(options.from, key, options),
    });
  }
  const advice = cause instanceof SdkError ? adviceFor(cause, options, key) : "nothing was paid";
  return new UserError("the payment was not sent", { cause, advice });
}

/** Returns the start of the advice for a payment that a node rejected, or an empty string for any other error. */
function describeRejection(error: unknown): string {
  if (!(error instanceof SdkError && error.code === "Rejected")) return "";
  const result = String(error.data.result);
  const meaning = isResult(result) ? ` (result ${result}: ${PROPOSE_TX_RESULTS[result]})` : "";
  return `a node can forward a transaction that it has rejected${meaning}, so `;
}

function adviceFor({ code, retryable }: SdkError, options: SendOptions, key: string): string {
  const account = options.from;
  switch (code) {
    case "FeeTooHigh":
      return `nothing was paid; to accept the fee, repeat the command with ${idempotencyKeyFlag(key)} and a --max-fee that covers it`;
    case "InsufficientFunds":
      return `nothing was paid; check the balance with: mobilecoin account balance ${account}${formatWalletFlags(options)}`;
    case "WouldNeedDefragmentation":
      return `the recipient was not paid; to approve the merges that the payment now needs, repeat the command with ${idempotencyKeyFlag(key)}`;
    case "UnknownToken":
      return "nothing was paid; check --token";
    case "NodeUnavailable":
      return options.network === undefined
        ? `nothing was paid; check the nodes with "mobilecoin devnet status", and retry with ${idempotencyKeyFlag(key)}`
        : `nothing was paid; retry with ${idempotencyKeyFlag(key)}`;
    default:
      return retryable ? `nothing was paid; retry with ${idempotencyKeyFlag(key)}` : "nothing was paid";
  }
}

function isResult(name: string): name is ProposeTxResult {
  return Object.hasOwn(PROPOSE_TX_RESULTS, name);
}
