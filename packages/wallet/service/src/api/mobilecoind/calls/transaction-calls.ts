import type { HandlerContext } from "@connectrpc/connect";
import {
  AccountKey,
  burnAddress,
  encodePrintable,
  generateMnemonic,
  mnemonicEntropy,
  type PublicAddress,
} from "@mobilecoin-ts/account";
import { txOutFromApi } from "@mobilecoin-ts/transaction";
import {
  BurnRedemptionMemoBuilder,
  DefragmentationMemoBuilder,
  type MemoBuilder,
} from "@mobilecoin-ts/transaction/memos";
import type * as Api from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { sumValues } from "../../../model/amounts.ts";
import type { FinishedTransaction, OrderMemo, Txo, WalletEngine } from "../../../model/engine.ts";
import { failed, invalidArgument } from "../../shared/grpc-errors.ts";
import { paced } from "../../shared/pacer.ts";
import { accountKeyFromApi, addressFromApi, offerToApi } from "../../shared/proposals/api-messages.ts";
import { buildFromSome, buildProposal, type ProposalOrder } from "../../shared/proposals/build-proposal.ts";
import { chooseUtxosToMerge } from "../../shared/proposals/choose-utxos.ts";
import { requireClaimableGift } from "../../shared/proposals/claimable-gift.ts";
import {
  defaultSender,
  memoBuilderOf,
  memoFromApi,
  REDEMPTION_MEMO_LENGTH,
} from "../../shared/proposals/memo.ts";
import { networkTerms } from "../../shared/proposals/network-terms.ts";
import {
  type Outlay,
  outlayFromApi,
  paymentOf,
  type TxProposal,
  takenOfferFromApi,
  txProposalToApi,
} from "../../shared/proposals/tx-proposal.ts";
import { openUnspentTxOut, type UnspentTxOut } from "../../shared/proposals/unspent-tx-out.ts";
import { buildSwap } from "../build-swap.ts";
import type { Daemon, OpenDaemon } from "../daemon.ts";
import { isWatched, type Monitor } from "../monitor.ts";
import { describeUnspent, unspentOutputs } from "../monitor-outputs.ts";
import { payingEngine } from "../paying-engine.ts";
import { call, rpc, unrestricted } from "./calls.ts";

/** The fields that are common to all requests that select their inputs from a list. */
type SpendingRequest = Pick<
  Api.GenerateTxRequest,
  "senderMonitorId" | "changeSubaddress" | "inputList" | "fee" | "tombstone" | "tokenId"
>;

async function generate(
  daemon: Daemon,
  request: SpendingRequest,
  context: HandlerContext,
  outlays: readonly Outlay[],
  { memo, isGift = false }: { readonly memo: OrderMemo; readonly isGift?: boolean },
  memoBuilder = (account: AccountKey): MemoBuilder => memoBuilderOf(memo, account),
): Promise<TxProposal> {
  const { tokenId, changeSubaddress, fee, tombstone } = request;
  const { open, monitor, account } = await senderOf(daemon, request);
  const utxos = await ownOutputs(open, monitor, request.inputList, tokenId);
  if (outlays.length === 0) throw failed("TxBuild", "Must have at least one destination");
  const terms = await networkTerms(open.engine, tokenId, fee, tombstone);
  if (isGift) for (const { amount } of outlays) requireClaimableGift(amount, terms.network);
  const order = { account, outlays, feeTokenId: tokenId, terms, changeSubaddress };
  const proposal = await buildFromSome(open.engine, { ...order, memoBuilder: memoBuilder(account) }, utxos);
  await release(payingEngine(context, open.engine), monitor, proposal, { changeSubaddress, memo, isGift });
  return proposal;
}

const GIFT_NOTES = [
  "Unlike mobilecoind, the service rejects a gift that does not exceed the minimum fee, because it could not be claimed. The Android and iOS SDKs cannot claim these codes.",
];

const SWAP_NOTES = [
  "As in mobilecoind, the offer has no membership proofs. Before you send it to a phone, pass its `tx_out_global_indices` to `GetMembershipProofs`, and copy the proofs into `tx_in.proofs` in that order.",
  "The service neither stores the offer nor reserves its output. To cancel an offer, spend that output, for example with `GenerateTx` and `SubmitTx`. **Any other payment or merge from the account may also select the output, which cancels the offer without notice.** To keep offers open, make them from a dedicated account, name the inputs of that account's payments, and do not use `--merge` for the offered token.",
];

/** The methods that build transactions for the client to submit. */
export const transactionCalls = [
  call(rpc.generateTx, "build", async (request, daemon, context) => {
    const outlays = request.outlayList.map((outlay) => outlayFromApi(outlay, request.tokenId));
    const source = request.inputList[0]?.subaddressIndex ?? 0n;
    const sender = defaultSender((await senderOf(daemon, request)).account, source, outlays);
    const proposal = await generate(daemon, request, context, outlays, {
      memo: memoFromApi(request.memo, sender),
    });
    return { txProposal: txProposalToApi(proposal) };
  }),
  call(rpc.generateBurnRedemptionTx, "build", async (request, daemon, context) => {
    const { burnAmount: value, tokenId, redemptionMemo, enableDestinationMemo } = request;
    const memo = redemptionMemo.length === 0 ? new Uint8Array(REDEMPTION_MEMO_LENGTH) : redemptionMemo;
    if (memo.length !== REDEMPTION_MEMO_LENGTH) throw invalidArgument("redemption_memo");
    const outlay = { amount: { value, tokenId }, receiver: burnAddress() };
    const options = { destinationMemo: enableDestinationMemo };
    const proposal = await generate(
      daemon,
      request,
      context,
      [outlay],
      { memo: { kind: "burn", redemptionMemo: memo } },
      () => new BurnRedemptionMemoBuilder(memo, options),
    );
    return { txProposal: txProposalToApi(proposal) };
  }),
  call(
    rpc.generateTransferCodeTx,
    { scope: "build", notes: GIFT_NOTES },
    async (request, daemon, context) => {
      const { value, tokenId, memo } = request;
      const mnemonic = generateMnemonic();
      const receiver = AccountKey.fromMnemonic(mnemonic).defaultSubaddress;
      const outlay = { amount: { value, tokenId }, receiver };
      const proposal = await generate(daemon, request, context, [outlay], {
        memo: memoFromApi(undefined),
        isGift: true,
      });
      const txOutPublicKey = proposal.tx.prefix.outputs[proposal.outlays[0]!.txOutIndex]!.publicKey;
      const bip39Entropy = mnemonicEntropy(mnemonic);
      const payload = {
        entropy: { kind: "bip39Entropy", bytes: bip39Entropy },
        txOutPublicKey,
        memo,
      } as const;
      return {
        txProposal: txProposalToApi(proposal),
        txPublicKey: { data: txOutPublicKey },
        memo,
        b58Code: encodePrintable({ kind: "transferPayload", payload }),
        bip39Entropy,
      };
    },
  ),
  call(rpc.generateMixedTx, unrestricted("build"), async (request, daemon) => {
    const { feeTokenId, fee, tombstone, changeSubaddress, inputList } = request;
    const outlays = request.outlayList.map((outlay) => outlayFromApi(outlay, outlay.tokenId));
    const offers = request.scis.map(takenOfferFromApi);
    const { open, monitor, account } = await senderOf(daemon, request);
    const utxos = await ownOutputs(open, monitor, inputList);
    const terms = await networkTerms(open.engine, feeTokenId, fee, tombstone);
    const order = { account, outlays, offers, feeTokenId, terms, changeSubaddress };
    return { txProposal: txProposalToApi(await buildFromSome(open.engine, order, utxos)) };
  }),
  call(
    rpc.generateOptimizationTx,
    "build",
    async ({ monitorId, subaddress: subaddressIndex, fee, tokenId }, daemon, context) => {
      const open = await daemon.opened();
      const { engine, monitors } = open;
      const monitor = monitors.get(monitorId);
      const account = monitors.keyOf(monitor);
      const terms = await networkTerms(engine, tokenId, fee);
      const utxos = await unspentOutputs(open, monitor, { subaddressIndex, tokenId, isFree: true });
      const free = utxos.filter(
        ({ attempt }) => attempt === undefined || attempt.tombstone <= engine.heights.local,
      );
      const inputs = chooseUtxosToMerge(free, terms.fee);
      const receiver = account.subaddress(subaddressIndex);
      // The memo marks the output as a merge, so a service with these keys does not list it as a deposit.
      const memoBuilder = new DefragmentationMemoBuilder();
      const order = { account, terms, feeTokenId: tokenId, memoBuilder, changeSubaddress: subaddressIndex };
      const proposal = await spendAll(engine, order, inputs, receiver);
      await release(payingEngine(context, engine), monitor, proposal, {});
      return { txProposal: txProposalToApi(proposal) };
    },
  ),
  call(
    rpc.generateTxFromTxOutList,
    unrestricted("build"),
    async ({ accountKey, inputList, receiver, fee, tokenId }, daemon) => {
      if (accountKey === undefined) throw invalidArgument("account_key");
      const account = accountKeyFromApi(accountKey);
      const inputs = inputList.map(({ txOut, subaddressIndex }, i) => {
        if (txOut === undefined) throw failed("ObjectMissing", `input_list[${i}].tx_out is missing`);
        const field = `input_list[${i}]`;
        const utxo = openUnspentTxOut(account, txOutFromApi(txOut, `${field}.tx_out`), subaddressIndex);
        if (utxo === undefined)
          throw failed("InconsistentCommitment", `${field} does not belong to the account`);
        if (utxo.amount.tokenId !== tokenId) throw invalidArgument(`${field}.token_id`);
        return utxo;
      });
      const { engine } = await daemon.opened();
      const terms = await networkTerms(engine, tokenId, fee);
      const senderSubaddress = inputs[0]?.subaddressIndex ?? 0n;
      const memoBuilder = memoBuilderOf({ kind: "history", senderSubaddress }, account);
      const order = { account, terms, feeTokenId: tokenId, memoBuilder, changeSubaddress: 0n };
      return { txProposal: txProposalToApi(await spendAll(engine, order, inputs, addressFromApi(receiver))) };
    },
  ),
  call(rpc.generateSwap, { ...unrestricted("build"), notes: SWAP_NOTES }, async (request, daemon) => {
    const { input, counterValue, counterTokenId, changeSubaddress } = request;
    const { open, monitor, account } = await senderOf(daemon, request);
    if (input === undefined) throw invalidArgument("input");
    const [utxo] = await ownOutputs(open, monitor, [input]);
    if (counterValue === 0n) throw invalidArgument("counter_value");
    const offer = await buildSwap(open.engine, {
      account,
      input: utxo!,
      asked: { value: counterValue, tokenId: counterTokenId },
      changeSubaddress,
      minPartialFill: request.allowPartialFill ? request.minimumFillValue : undefined,
      tombstoneBlock: request.tombstone || undefined,
      terms: await networkTerms(open.engine, 0n, 0n),
    });
    // The output is not reserved. Clients can cancel an offer only by spending it, which `swaps.reserve` would prevent.
    return { sci: offerToApi(offer) };
  }),
];

/** Builds a transaction that pays the total of the inputs, minus the fee, to one address. */
async function spendAll(
  engine: WalletEngine,
  order: Omit<ProposalOrder, "outlays" | "offers">,
  inputs: readonly UnspentTxOut[],
  receiver: PublicAddress,
): Promise<TxProposal> {
  const { feeTokenId: tokenId, terms } = order;
  const value = sumValues(inputs) - terms.fee;
  if (value < 0n) throw failed("InsufficientFunds", "the inputs are worth less than the fee");
  const outlays = [{ amount: { value, tokenId }, receiver }];
  return buildProposal(engine, { ...order, outlays }, inputs);
}

/**
 * Checks a signed transaction against the client's limits and stores it. Call this function before returning the
 * transaction to the client.
 */
async function release(
  engine: WalletEngine,
  monitor: Monitor,
  proposal: TxProposal,
  details: Pick<FinishedTransaction, "changeSubaddress" | "memo" | "isGift">,
): Promise<void> {
  const isFirstRequest = proposal.outlays.every(({ txPrivateKey }) => txPrivateKey === undefined);
  await engine
    .account(monitor.accountId)
    .register({ ...paymentOf(proposal), ...details, origin: "service", isFirstRequest });
}

/** Returns the paying monitor and its keys, after checking that the monitor covers the change subaddress. */
async function senderOf(
  daemon: Daemon,
  request: Pick<SpendingRequest, "senderMonitorId" | "changeSubaddress">,
): Promise<{ readonly open: OpenDaemon; readonly monitor: Monitor; readonly account: AccountKey }> {
  const open = await daemon.opened();
  const monitor = open.monitors.get(request.senderMonitorId);
  if (!isWatched(monitor, request.changeSubaddress)) throw invalidArgument("change_subaddress");
  return { open, monitor, account: open.monitors.keyOf(monitor) };
}

/**
 * Resolves a client's inputs to the monitor's unspent outputs. Their details come from the engine, not from the client.
 */
async function ownOutputs(
  open: OpenDaemon,
  monitor: Monitor,
  inputs: readonly Api.UnspentTxOut[],
  tokenId?: bigint,
): Promise<readonly UnspentTxOut[]> {
  const txos: Txo[] = [];
  for await (const [i, { txOut }] of paced(inputs.entries())) {
    const publicKey = txOut?.publicKey?.data ?? new Uint8Array(0);
    const txo = await open.engine.reads.findTxo({ publicKey });
    if (txo === undefined || txo.status === "spent") {
      throw failed("UtxoIdNotFound", `input_list[${i}] is not an unspent output of any monitor`);
    }
    if (txo.accountId !== monitor.accountId || !isWatched(monitor, txo.subaddressIndex)) {
      throw invalidArgument(`input_list[${i}]`, "belongs to another monitor");
    }
    if (tokenId !== undefined && txo.amount.tokenId !== tokenId)
      throw invalidArgument(`input_list[${i}].token_id`);
    txos.push(txo);
  }
  return describeUnspent(open, monitor, txos);
}
