/** Withdrawals without an idempotency key: the exchange stores one signed transaction and submits it until it lands or expires. */
import { decodePrintable, type PublicAddress, transferPayloadAccountKey } from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { type Amount, type Tx, txCodec, txFromApi } from "@mobilecoin-ts/transaction";
import { decodeUnsignedTx, LocalRingSigner, signUnsignedTx } from "@mobilecoin-ts/transaction/offline";
import type { TxProposal } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { z } from "zod";
import { bareSigner } from "../../../../packages/wallet/service/src/testing/bare-signer.ts";
import { ApiError, anything, attempt, u64 } from "../world/api-client.ts";
import { TOMBSTONE_DISTANCE } from "../world/mortal-service.ts";
import { addressOf, b58, COLD, HOT, TOP_UP, UNIT } from "../world/parties.ts";
import type { Location } from "../world/records.ts";
import type { World } from "../world/world.ts";
import { deposit, giftStatus } from "./depositors.ts";
import { createReceipt, fetchStatus, isFinal, loggedStatus, type Outcome } from "./statuses.ts";

export interface SinglePayment {
  readonly name: string;
  /** The subaddress that funds the payment and receives the change. */
  readonly from: number;
  readonly to: PublicAddress;
  readonly amount: Amount;
}

interface SignedTransaction {
  /** The block count at which a payment without an outcome has failed. Omitted if `outcome` reports expiry. */
  readonly tombstone?: bigint;
  readonly submit: () => Promise<unknown>;
  /** Returns the payment's outcome, or undefined while it is pending. */
  readonly outcome: () => Promise<Outcome | undefined>;
}

/**
 * The number of outputs to deposit before a merge. mobilecoind merges a subaddress's outputs only if there are at least
 * 16.
 */
const MERGED_OUTPUTS = 18;
/** The number of merge attempts after which the customer deposits more outputs. */
const TRIES_PER_DEPOSIT = 20;
/**
 * The value of each output that is deposited for a merge. Coin selection prefers smaller outputs, so withdrawals rarely
 * spend these outputs before the merge.
 */
const MERGED_VALUE = 20_000n * UNIT;

const unsignedProposal = z.object({
  unsigned_tx_proposal: z.looseObject({ unsigned_tx_proto_bytes_hex: z.string() }),
});

const gatewayProposal = z.object({
  tx_proposal: z.object({
    input_list: z.array(z.object({ key_image: z.string() })),
    outlay_list: z.tuple([z.object({ receiver: z.unknown() })]),
    outlay_index_to_tx_out_index: z.tuple([z.tuple([z.number(), z.number()])]),
    tx: z.object({
      prefix: z.object({ outputs: z.array(z.object({ public_key: z.string() })), tombstone_block: u64 }),
    }),
  }),
});

const builtGift = z.object({ gift_code_b58: z.string(), tx_proposal: z.unknown() });

export function addressToApi({ viewPublicKey, spendPublicKey, ...fog }: PublicAddress) {
  return { ...fog, viewPublicKey: { data: viewPublicKey }, spendPublicKey: { data: spendPublicKey } };
}

export function gatewayPath(world: World, { party, subaddress }: Location): string {
  return `/monitors/${bytesToHex(world.monitorId(party))}/subaddresses/${subaddress}`;
}

export async function payByGrpc(world: World, payment: SinglePayment): Promise<Outcome> {
  const { from, to, amount } = payment;
  const { tokenId, value } = amount;
  const [monitorId, subaddressIndex] = [world.monitorId(HOT), BigInt(from)];
  const proposal = await buildFunded(world, { party: HOT, subaddress: from }, payment, () =>
    world.api.grpc(async (client, options) => {
      const { outputList } = await client.getUnspentTxOutList(
        { monitorId, subaddressIndex, tokenId },
        options,
      );
      const request = {
        ...{
          senderMonitorId: monitorId,
          changeSubaddress: subaddressIndex,
          tokenId,
          tombstone: tombstoneOf(world),
        },
        inputList: outputList.filter(({ attemptedSpendTombstone }) => attemptedSpendTombstone === 0n),
        outlayList: [{ value, receiver: addressToApi(to) }],
      };
      return (await client.generateTx(request, options)).txProposal;
    }),
  );
  return settle(world, payment.name, grpcTransaction(world, proposal));
}

/** Deposits many outputs for a customer, and merges them through gRPC. */
export async function merge(world: World, customer: number): Promise<void> {
  const request = { monitorId: world.monitorId(HOT), subaddress: BigInt(customer) };
  for (let tries = 0; tries < 3 * TRIES_PER_DEPOSIT; tries++) {
    // Withdrawals may spend the outputs before they are merged, so the customer periodically deposits more.
    for (let i = 0; tries % TRIES_PER_DEPOSIT === 0 && i < MERGED_OUTPUTS; i++)
      deposit(world, { party: HOT, subaddress: customer }, { value: MERGED_VALUE + BigInt(i), tokenId: 0n });
    await world.clock.sleep(1_000);
    const built = await attempt(
      world.api.grpc((client, options) => client.generateOptimizationTx(request, options)),
    );
    if (built instanceof ApiError || built.txProposal === undefined) continue;
    for (const { publicKey } of built.txProposal.tx?.prefix?.outputs ?? [])
      if (publicKey !== undefined) world.records.merges.add(bytesToHex(publicKey.data));
    const outcome = await settle(
      world,
      `the merge of customer ${customer}`,
      grpcTransaction(world, built.txProposal),
    );
    if (outcome === "succeeded") return world.count("merges");
  }
}

export async function payByGateway(world: World, payment: SinglePayment): Promise<Outcome> {
  const { api } = world;
  const from = { party: HOT, subaddress: payment.from };
  const path = gatewayPath(world, from);
  const body = await buildFunded(world, from, payment, async () => {
    const utxos = z
      .object({ output_list: z.unknown() })
      .parse(JSON.parse(await api.gateway(`${path}/utxos`)));
    const address = z
      .looseObject({})
      .parse(JSON.parse(await api.gateway(`/codes/address/${b58(payment.to)}`)));
    const transfer = { ...address, value: String(payment.amount.value) };
    const request = JSON.stringify({ input_list: utxos.output_list, transfer });
    return api.gateway(`${path}/generate-request-code-transaction`, request);
  });
  const { tx, input_list, outlay_list, outlay_index_to_tx_out_index } = gatewayProposal.parse(
    JSON.parse(body),
  ).tx_proposal;
  const tombstone = Number(tx.prefix.tombstone_block);
  const receipt = {
    recipient: outlay_list[0].receiver,
    tx_public_key: tx.prefix.outputs[outlay_index_to_tx_out_index[0][1]]?.public_key,
    ...{ tombstone, tx_out_hash: "", confirmation_number: "" },
  };
  const receipts = JSON.stringify({
    sender_tx_receipt: { key_images: input_list.map((input) => input.key_image), tombstone },
    receiver_tx_receipt_list: [receipt],
  });
  return settle(world, payment.name, {
    tombstone: BigInt(tombstone),
    submit: () => api.gateway("/submit-tx", body),
    async outcome() {
      const response: unknown = JSON.parse(await api.gateway("/tx/status-as-sender", receipts));
      const { status } = z.object({ status: z.string() }).parse(response);
      return status === "unknown" ? undefined : status === "verified" ? "succeeded" : "failed";
    },
  });
}

/** Pays a withdrawal as a gift code through the v1 API. */
export async function payByGift(world: World, name: string, value: bigint): Promise<Outcome> {
  const { api } = world;
  const accountId = world.accountIds.get(HOT);
  const { gift, tombstone } = await world.until(name, async () => {
    const tombstone = tombstoneOf(world);
    const params = { account_id: accountId, value_pmob: value, tombstone_block: tombstone };
    return { gift: await api.rpc("v1", "build_gift_code", params, builtGift), tombstone };
  });
  const code = decodePrintable(gift.gift_code_b58);
  if (code.kind === "transferPayload")
    world.records.gifts.push({ key: transferPayloadAccountKey(code.payload) });
  return settle(world, name, {
    tombstone,
    submit: () => api.rpc("v1", "submit_gift_code", { ...gift, from_account_id: accountId }, anything),
    async outcome() {
      const status = await api.rpc(
        "v1",
        "check_gift_code_status",
        { gift_code_b58: gift.gift_code_b58 },
        giftStatus,
      );
      return status === "GiftCodeAvailable" ? "succeeded" : undefined;
    },
  });
}

export function buildUnsigned(world: World, { from, to, amount }: Omit<SinglePayment, "name">) {
  const params = {
    account_id: world.accountIds.get(COLD),
    recipient_public_address: b58(to),
    amount: { value: amount.value, token_id: amount.tokenId },
    spend_subaddress: b58(addressOf(COLD, from)),
    tombstone_block: tombstoneOf(world),
  };
  return world.api.rpc("v2", "build_unsigned_transaction", params, unsignedProposal);
}

/** Pays from the view-only account, with an offline signer. */
export async function payOffline(world: World, payment: SinglePayment): Promise<Outcome> {
  const { api } = world;
  const from = { party: COLD, subaddress: payment.from };
  const built = await buildFunded(world, from, payment, () => buildUnsigned(world, payment));
  const {
    unsigned_tx_proto_bytes_hex: unsigned,
    unsigned_input_txos,
    ...outputs
  } = built.unsigned_tx_proposal;
  const tx = signUnsignedTx(decodeUnsignedTx(hexToBytes(unsigned)), {
    signer: new LocalRingSigner(COLD.key),
  });
  const params = {
    account_id: world.accountIds.get(COLD),
    tx_proposal: { ...outputs, input_txos: unsigned_input_txos, tx_proto: bytesToHex(txCodec.encode(tx)) },
  };
  let logId: string | undefined;
  return world.until(payment.name, async () => {
    const query = { transaction_log_id: logId };
    const isSubmitted = logId !== undefined;
    logId = undefined;
    const log = await attempt(
      api.rpc(
        "v2",
        isSubmitted ? "get_transaction_log" : "submit_transaction",
        isSubmitted ? query : params,
        loggedStatus,
      ),
    );
    if (log instanceof ApiError) {
      if (log.code === "TransactionFailed" && log.outcome === "unpaid") return "failed";
      throw log;
    }
    if (log.status === "pending") logId = log.id;
    return isFinal(log.status) ? log.status : undefined;
  });
}

/** Pays from the view-only account without revealing the signed transaction or its key images to the service. */
export async function payElsewhere(world: World, payment: SinglePayment): Promise<Outcome> {
  const from = { party: COLD, subaddress: payment.from };
  const built = await buildFunded(world, from, payment, () => buildUnsigned(world, payment));
  const unsigned = decodeUnsignedTx(hexToBytes(built.unsigned_tx_proposal.unsigned_tx_proto_bytes_hex));
  const tx = await bareSigner(COLD.key).sign(unsigned);
  return settle(
    world,
    payment.name,
    trackedByReceipts(world, tx, async () => world.network.broadcast(tx)),
  );
}

/**
 * Builds a transaction. If other withdrawals have spent the subaddress's outputs, the customer who owns the subaddress
 * deposits more.
 */
export function buildFunded<T>(
  world: World,
  from: Location,
  { name, amount }: SinglePayment,
  build: () => Promise<T | undefined>,
): Promise<T> {
  return world.until(name, async () => {
    const built = await attempt(build());
    if (!(built instanceof ApiError)) return built;
    if (/^(InsufficientFunds|WouldNeedDefragmentation)/.test(built.code)) {
      deposit(world, from, { ...amount, value: amount.value + TOP_UP });
      await world.clock.sleep(3_000);
    }
    throw built;
  });
}

function grpcTransaction(world: World, txProposal: TxProposal): SignedTransaction {
  if (txProposal.tx === undefined) throw new Error("mobilecoind returned a proposal without a transaction");
  return trackedByReceipts(world, txFromApi(txProposal.tx), () =>
    world.api.grpc((client, options) => client.submitTx({ txProposal }, options)),
  );
}

function trackedByReceipts(world: World, tx: Tx, submit: SignedTransaction["submit"]): SignedTransaction {
  const random = world.newRandom();
  // A transaction has at least one output, and any of them identifies it.
  const receipt = createReceipt(tx, tx.prefix.outputs[0]!);
  return {
    submit,
    async outcome() {
      const status = await fetchStatus(world, random, { receipt });
      return isFinal(status) ? status : undefined;
    },
  };
}

async function settle(
  world: World,
  name: string,
  { tombstone, submit, outcome }: SignedTransaction,
): Promise<Outcome> {
  let isAccepted = false;
  return world.until(name, async () => {
    if (!isAccepted) isAccepted = !((await attempt(submit())) instanceof ApiError);
    if (tombstone === undefined) return outcome();
    // Read the block count first, so that the status that is fetched next covers at least that many blocks.
    const { blockCount } = await world.api.grpc((client, options) => client.getLedgerInfo({}, options));
    return (await outcome()) ?? (blockCount >= tombstone ? "failed" : undefined);
  });
}

function tombstoneOf({ network }: World): bigint {
  return network.ledger.blockCount + TOMBSTONE_DISTANCE;
}
