/** Withdrawals that mobilecoind builds and sends in one call. They have no idempotency key. */
import { hexToBytes } from "@mobilecoin-ts/crypto";
import { z } from "zod";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { type ApiClient, ApiError, attempt, u64 } from "../world/api-client.ts";
import { b58, HOT } from "../world/parties.ts";
import type { World } from "../world/world.ts";
import { addressToApi, buildFunded, gatewayPath, type SinglePayment } from "./signed-payments.ts";
import { awaitOutcome, type Outcome, type Receipt } from "./statuses.ts";

/** `sendPayment` uses gRPC, and `payAddressCode` uses the JSON gateway. */
type Call = "sendPayment" | "payAddressCode";

const bytes = z.string().transform((hex) => hexToBytes(hex));
const gatewayReceipts = z.object({
  sender_tx_receipt: z.object({ key_images: z.array(bytes), tombstone: u64 }),
  receiver_tx_receipt_list: z.tuple([z.object({ tx_public_key: bytes, tx_out_hash: bytes })]),
});

/** Makes a payment and returns the first final status of its receipts, or undefined if the call returned none. */
export async function payAndTrack(
  world: World,
  random: FuzzRandom,
  call: Call,
  payment: SinglePayment,
): Promise<Outcome | undefined> {
  const { receipt } = await buildFunded(
    world,
    { party: HOT, subaddress: payment.from },
    payment,
    async () => {
      if (world.service.endpoints === undefined) return undefined;
      const result = await attempt(sendOnce(world, world.api, call, payment));
      if (!(result instanceof ApiError)) return { receipt: result };
      // The call is repeated only if its payment cannot land.
      if (result.outcome !== "unpaid") return { receipt: undefined };
      throw result;
    },
  );
  return receipt && awaitOutcome(world, random, payment.name, { receipt });
}

export async function sendOnce(
  world: World,
  api: ApiClient,
  call: Call,
  payment: SinglePayment,
): Promise<Receipt> {
  if (call === "payAddressCode") {
    const { path, body } = describeGatewayCall(world, payment);
    return readGatewayReceipt(await api.gateway(path, body));
  }
  const { from, to, amount } = payment;
  const request = {
    senderMonitorId: world.monitorId(HOT),
    senderSubaddress: BigInt(from),
    tokenId: amount.tokenId,
    outlayList: [{ value: amount.value, receiver: addressToApi(to) }],
  };
  const response = await api.grpc((client, options) => client.sendPayment(request, options));
  const {
    senderTxReceipt: sender,
    receiverTxReceiptList: [receiver],
  } = response;
  if (sender === undefined || receiver?.txPublicKey === undefined)
    throw new Error("mobilecoind returned a payment without receipts");
  return {
    keyImages: sender.keyImageList.map(({ data }) => data),
    tombstone: sender.tombstone,
    publicKey: receiver.txPublicKey.data,
    txOutHash: receiver.txOutHash,
  };
}

export function describeGatewayCall(world: World, { from, to, amount }: SinglePayment) {
  return {
    path: `${gatewayPath(world, { party: HOT, subaddress: from })}/pay-address-code`,
    body: JSON.stringify({ receiver_b58_address_code: b58(to), value: String(amount.value) }),
  };
}

export function readGatewayReceipt(response: string): Receipt {
  const receipts = gatewayReceipts.parse(JSON.parse(response));
  const { key_images: keyImages, tombstone } = receipts.sender_tx_receipt;
  const [{ tx_public_key: publicKey, tx_out_hash: txOutHash }] = receipts.receiver_tx_receipt_list;
  return { keyImages, tombstone, publicKey, txOutHash };
}
