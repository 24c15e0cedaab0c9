import { ConnectError, type HandlerContext } from "@connectrpc/connect";
import { addressesEqual } from "@mobilecoin-ts/account";
import { Point } from "@mobilecoin-ts/curve";
import { NO_BLOCKS } from "@mobilecoin-ts/sdk/internal";
import type { SendPaymentRequest } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { toUnknownOutcome } from "../../../engine/payments/error-outcome.ts";
import { submitTransaction } from "../../../engine/payments/submit-transaction.ts";
import type {
  OrderMemo,
  ServiceAccount,
  ServiceOrder,
  SubmitOptions,
  TransactionLog,
  WalletEngine,
} from "../../../model/engine.ts";
import { WalletServiceError } from "../../../model/error.ts";
import { failed, invalidArgument, outlayExists } from "../../shared/grpc-errors.ts";
import { buildFromSome } from "../../shared/proposals/build-proposal.ts";
import { defaultSender, memoBuilderOf, memoFromApi } from "../../shared/proposals/memo.ts";
import { networkTerms } from "../../shared/proposals/network-terms.ts";
import {
  findOutputIndex,
  type Outlay,
  outlayFromApi,
  paymentOf,
  receiptsToApi,
  type TxProposal,
  txProposalFromApi,
  txProposalToApi,
} from "../../shared/proposals/tx-proposal.ts";
import { unspentTxOutOf } from "../../shared/proposals/unspent-tx-out.ts";
import type { Daemon, OpenDaemon } from "../daemon.ts";
import { isWatched, type Monitor } from "../monitor.ts";
import { unspentOutputs } from "../monitor-outputs.ts";
import { payingEngine } from "../paying-engine.ts";
import { withRequester } from "../watch-requester.ts";
import { call, rpc } from "./calls.ts";
import { parseAddressCode } from "./code-calls.ts";

type PaymentOptions = Omit<SendPaymentRequest, "$typeName" | "$unknown" | "outlayList">;

/** The time before a call's deadline at which the service responds, in milliseconds, or a fifth of a shorter timeout. */
const DEADLINE_MARGIN_MS = 1000;

async function send(
  daemon: Daemon,
  options: PaymentOptions,
  outlays: readonly Outlay[],
  context: HandlerContext,
) {
  using deadline = watchDeadline(context);
  const open = await daemon.opened();
  const payer = payingEngine(context, open.engine);
  const monitor = open.monitors.get(options.senderMonitorId);
  if (outlays.length === 0) throw failed("TxBuild", "Must have at least one destination");
  if (!isWatched(monitor, options.senderSubaddress)) {
    throw failed("InsufficientFunds", "sender_subaddress is outside the monitor's range");
  }
  const sender = defaultSender(open.monitors.keyOf(monitor), options.senderSubaddress, outlays);
  const memo = memoFromApi(options.memo, sender);
  using _hold = payer.holdPayment({ publicKeys: outlays.flatMap(listOutputKeys) });
  const proposal = outlays.some(({ txPrivateKey }) => txPrivateKey !== undefined)
    ? await daemon.keyedPayments.run(() =>
        payOnce(open, payer, monitor, options, outlays, memo, deadline.signal),
      )
    : await withRequester(context, deadline.signal, (requester) =>
        pay(payer.account(monitor.accountId), createOrder(options, outlays, memo), outlays, {
          signal: deadline.signal,
          requester,
        }),
      );
  return { ...receiptsToApi(proposal), txProposal: txProposalToApi(proposal) };
}

/** An earlier request with the same `tx_private_key` may make the payment. */
const findOutcome = ({ outlayList }: SendPaymentRequest) =>
  outlayList.some(({ txPrivateKey }) => txPrivateKey.length > 0) ? "unknown" : "unpaid";

/** The methods that send payments. */
export const paymentCalls = [
  call(
    rpc.sendPayment,
    {
      scope: "submit",
      findOutcome,
      notes: [
        "The repeat of an abandoned call [is rejected](json-rpc.md#retries-without-a-key). To make every retry safe, set `tx_private_key` in the outlay. That key determines the output, which the ledger accepts only once.",
      ],
    },
    (request, daemon, context) =>
      send(
        daemon,
        request,
        request.outlayList.map((outlay) => outlayFromApi(outlay, request.tokenId)),
        context,
      ),
  ),
  call(
    rpc.payAddressCode,
    {
      scope: "submit",
      findOutcome: () => "unpaid",
      notes: ["The repeat of an abandoned call [is rejected](json-rpc.md#retries-without-a-key)."],
    },
    async ({ amount: value, receiverB58Code, ...options }, daemon, context) => {
      if (value === 0n) throw invalidArgument("amount");
      const receiver = parseAddressCode("receiver_b58_code", receiverB58Code);
      return send(daemon, options, [{ amount: { value, tokenId: options.tokenId }, receiver }], context);
    },
  ),
  call(
    rpc.submitTx,
    {
      scope: "submit",
      findOutcome: () => "unknown",
      notes: [
        "The transaction is sent unchanged, under the rules of [`submit_transaction`](json-rpc.md#submit_transaction).",
      ],
    },
    async ({ txProposal }, daemon, context) => {
      const proposal = txProposalFromApi(txProposal);
      using deadline = watchDeadline(context);
      const engine = payingEngine(context, (await daemon.opened()).engine);
      await submitTransaction(engine, { ...paymentOf(proposal), signal: deadline.signal });
      return receiptsToApi(proposal);
    },
  ),
];

/**
 * Returns a signal that aborts shortly before a call's deadline. This leaves time for a response that says whether a
 * transaction was sent. It also cancels a payment that is still waiting.
 */
function watchDeadline(context: HandlerContext): Disposable & { readonly signal: AbortSignal } {
  const controller = new AbortController();
  const timeoutMs = context.timeoutMs();
  const abort = () =>
    controller.abort(
      new WalletServiceError("DeadlineExceeded", "no node accepted the payment before the deadline"),
    );
  const timer =
    timeoutMs === undefined
      ? undefined
      : setTimeout(abort, timeoutMs - Math.min(DEADLINE_MARGIN_MS, timeoutMs / 5));
  return { signal: controller.signal, [Symbol.dispose]: () => clearTimeout(timer) };
}

/** Returns the public key of an outlay's output if a `tx_private_key` determines it, and otherwise an empty list. */
function listOutputKeys({ receiver, txPrivateKey }: Outlay): readonly Uint8Array[] {
  const publicKey = txPrivateKey && Point.tryDecode(receiver.spendPublicKey)?.multiply(txPrivateKey);
  return publicKey === undefined ? [] : [publicKey.encode()];
}

/** Sends a payment using the engine's coin selection, which waits for pending change if necessary. */
async function pay(
  account: ServiceAccount,
  order: ServiceOrder,
  outlays: readonly Outlay[],
  options: SubmitOptions,
): Promise<TxProposal> {
  const log = await account.pay(order, options);
  return proposalOf(account, log, outlays).catch((error: unknown) => {
    throw toUnknownOutcome(error, log);
  });
}

function createOrder(options: PaymentOptions, outlays: readonly Outlay[], memo: OrderMemo): ServiceOrder {
  const { fee, tokenId, tombstone, maxInputUtxoValue, overrideChangeSubaddress } = options;
  return {
    payees: outlays.map(({ receiver, amount }) => ({ to: receiver, amount })),
    spendSubaddress: options.senderSubaddress,
    ...(overrideChangeSubaddress ? { changeSubaddress: options.changeSubaddress } : {}),
    ...(fee === 0n ? {} : { fee: { value: fee, tokenId } }),
    ...(tombstone === 0n ? {} : { tombstoneBlock: tombstone }),
    ...(maxInputUtxoValue === 0n ? {} : { maxSpendableValue: maxInputUtxoValue }),
    memo,
  };
}

/**
 * Pays outlays that have a `tx_private_key`. That key determines the output, so the ledger accepts each outlay only
 * once, no matter how often it is submitted.
 */
async function payOnce(
  open: OpenDaemon,
  payer: WalletEngine,
  monitor: Monitor,
  options: PaymentOptions,
  outlays: readonly Outlay[],
  memo: OrderMemo,
  signal: AbortSignal,
): Promise<TxProposal> {
  const { tokenId, senderSubaddress: subaddressIndex, maxInputUtxoValue } = options;
  const account = open.monitors.keyOf(monitor);
  const order = {
    account,
    outlays,
    feeTokenId: tokenId,
    changeSubaddress: options.overrideChangeSubaddress ? options.changeSubaddress : subaddressIndex,
  };
  const build = async () => {
    const free = await unspentOutputs(open, monitor, { subaddressIndex, tokenId, isFree: true });
    const utxos = free.filter(({ amount }) => maxInputUtxoValue === 0n || amount.value <= maxInputUtxoValue);
    const terms = await networkTerms(open.engine, tokenId, options.fee, options.tombstone);
    return buildFromSome(open.engine, { ...order, terms, memoBuilder: memoBuilderOf(memo, account) }, utxos);
  };
  const proposal = await build().catch(async (error: unknown) => {
    const lacksFunds = error instanceof ConnectError && error.rawMessage.startsWith("InsufficientFunds");
    if (!lacksFunds) throw error;
    await open.monitors.accountOf(monitor).syncFunds(createOrder(options, outlays, memo));
    return build();
  });
  for (const { txOutIndex } of proposal.outlays) {
    const { publicKey } = proposal.tx.prefix.outputs[txOutIndex]!;
    const isPending = (await open.engine.reads.findTxo({ publicKey }))?.status === "pending";
    // Consensus also rejects duplicate outputs, so this check does not wait for a lagging Fog ledger.
    if (isPending || (await open.engine.ledger.blockOfTxOut(publicKey, 0n, NO_BLOCKS)) !== undefined)
      throw outlayExists();
  }
  signal.throwIfAborted();
  const paying = payer.account(monitor.accountId);
  const { changeSubaddress } = order;
  const log = await paying.register({
    ...paymentOf(proposal),
    origin: "service",
    isPrivate: true,
    changeSubaddress,
    memo,
  });
  await paying.submit(log.id, { tx: proposal.tx, signal });
  return proposal;
}

/** Returns the `TxProposal` for a payment that the engine sent. */
async function proposalOf(
  account: ServiceAccount,
  log: TransactionLog,
  outlays: readonly Outlay[],
): Promise<TxProposal> {
  // The payment may have been rebuilt since `log` was read, so every part comes from this one description.
  const { tx, inputs, outputs: paid } = await account.describe(log.id);
  if (tx === undefined) throw new TypeError("expected the accepted payment to have a transaction");
  const outputs = [...paid];
  return {
    inputs: inputs.map((txo) => unspentTxOutOf(txo, undefined)),
    outlays: outlays.map((outlay) => {
      const { receiver, amount } = outlay;
      const index = outputs.findIndex(
        (output) => output.amount.value === amount.value && addressesEqual(output.recipient, receiver),
      );
      const [output] = outputs.splice(index, 1);
      if (output === undefined) throw new TypeError("expected the payment to have an output for each payee");
      const { txOut, confirmationNumber } = output;
      return { ...outlay, txOutIndex: findOutputIndex(tx, txOut), confirmationNumber };
    }),
    tx,
    offers: [],
  };
}
