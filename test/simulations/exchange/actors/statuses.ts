/** Requests a payment's status from any API that can report it. */
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { keyImagesOf, type Tx, type TxOut, txOutHash } from "@mobilecoin-ts/transaction";
import { TxStatus } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { z } from "zod";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { paymentOutcome } from "../world/api-client.ts";
import { addressOf, HOT, OUTSIDE } from "../world/parties.ts";
import type { Order } from "../world/records.ts";
import { NotYet, type World } from "../world/world.ts";

export type Outcome = NonNullable<Order["status"]>;

/** The contents of mobilecoind's sender receipt and of one receiver receipt. */
export interface Receipt {
  readonly keyImages: readonly Uint8Array[];
  readonly tombstone: bigint;
  readonly publicKey: Uint8Array;
  readonly txOutHash: Uint8Array;
}

/** The references by which a client can track a payment. It has at least one of them. */
export interface Tracking {
  readonly logId?: string | undefined;
  readonly receipt?: Receipt | undefined;
}

/** The status that clients derive from each outcome. */
const STATUSES = { paid: "succeeded", unknown: "pending", unpaid: "failed" };

/**
 * A transaction log in either version of the API. Its outcome decides the status, except that `built` shows that the
 * payment must still be submitted. Parsing fails if a final status, on which full-service's clients rely, contradicts
 * the outcome.
 */
export const loggedStatus = z
  .object({
    transaction_log: z
      .object({
        id: z.string().optional(),
        transaction_log_id: z.string().optional(),
        status: z.string().transform((status) => status.replace("tx_status_", "")),
        outcome: paymentOutcome,
        doubt: z.object({ had_failed_in_backup: z.boolean() }).optional(),
      })
      .refine(
        ({ status, outcome }) => (isFinal(status) ? status === STATUSES[outcome] : outcome !== "paid"),
        "the log's status contradicts its outcome",
      ),
  })
  .transform(({ transaction_log: log }) => ({
    id: log.id ?? log.transaction_log_id,
    status: log.outcome === "unknown" ? log.status : STATUSES[log.outcome],
    hadFailedInBackup: log.doubt?.had_failed_in_backup === true,
  }));

/** Placeholders for the receipt fields that the gateway requires, but that do not affect a failure. */
const NO_CONFIRMATION = bytesToHex(new Uint8Array(32));
const RECIPIENT = {
  view_public_key: bytesToHex(addressOf(OUTSIDE, 0).viewPublicKey),
  spend_public_key: bytesToHex(addressOf(OUTSIDE, 0).spendPublicKey),
};

export function isFinal(status: string): status is Outcome {
  return status === "succeeded" || status === "failed";
}

export function createReceipt(tx: Tx, output: TxOut): Receipt {
  return {
    keyImages: keyImagesOf(tx.signature),
    tombstone: tx.prefix.tombstoneBlock,
    publicKey: output.publicKey,
    txOutHash: txOutHash(output),
  };
}

/** Returns the status that a randomly chosen API reports, with the names that transaction logs use. */
export async function fetchStatus(
  world: World,
  random: FuzzRandom,
  { logId, receipt }: Tracking,
): Promise<string> {
  const query = { transaction_log_id: logId };
  const logs = (["v1", "v2"] as const).map(
    (version) => async () =>
      (await world.api.rpc(version, "get_transaction_log", query, loggedStatus)).status,
  );
  const sources = [
    ...(logId === undefined ? [] : logs),
    ...(receipt ? listReceiptSources(world, receipt) : []),
  ];
  return random.pick(sources)();
}

/** Polls a payment's status until it is final. */
export function awaitOutcome(
  world: World,
  random: FuzzRandom,
  name: string,
  tracking: Tracking,
): Promise<Outcome> {
  return world.until(name, async () => {
    const status = await fetchStatus(world, random, tracking);
    return isFinal(status) ? status : new NotYet(`the status is ${status}`);
  });
}

function listReceiptSources(world: World, { keyImages, tombstone, publicKey, txOutHash }: Receipt) {
  const { api } = world;
  const receipt = { txPublicKey: { data: publicKey }, txOutHash, tombstone };
  const senderTxReceipt = { keyImageList: keyImages.map((data) => ({ data })), tombstone };
  const receiverJson = {
    recipient: RECIPIENT,
    tx_public_key: bytesToHex(publicKey),
    tx_out_hash: bytesToHex(txOutHash),
    tombstone: Number(tombstone),
    confirmation_number: NO_CONFIRMATION,
  };
  const senderJson = {
    sender_tx_receipt: { key_images: keyImages.map((one) => bytesToHex(one)), tombstone: Number(tombstone) },
    receiver_tx_receipt_list: [receiverJson],
  };
  const fromGrpc = ({ status }: { readonly status: TxStatus }) =>
    status === TxStatus.Unknown ? "pending" : status === TxStatus.Verified ? "succeeded" : "failed";
  const fromGateway = async (path: string, body: object) => {
    const response: unknown = JSON.parse(await api.gateway(path, JSON.stringify(body)));
    const { status } = z.object({ status: z.string() }).parse(response);
    // The gateway's route for receivers needs a monitor, which cannot confirm an output to another account.
    if (status === "unknown" || status === "invalid_confirmation") return "pending";
    return status === "verified" ? "succeeded" : "failed";
  };
  return [
    () =>
      api.grpc(async (client, options) =>
        fromGrpc(
          await client.getTxStatusAsSender({ senderTxReceipt, receiverTxReceiptList: [receipt] }, options),
        ),
      ),
    () =>
      api.grpc(async (client, options) => fromGrpc(await client.getTxStatusAsReceiver({ receipt }, options))),
    () => fromGateway("/tx/status-as-sender", senderJson),
    () => fromGateway(`/monitors/${bytesToHex(world.monitorId(HOT))}/tx-status-as-receiver`, receiverJson),
  ];
}
