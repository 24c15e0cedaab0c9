import { MAX_TOMBSTONE_BLOCKS } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import type { PaymentContext } from "../payments/context.ts";
import type { Intent } from "../payments/intent.ts";
import type { PaymentRecord } from "../payments/state.ts";
import type { AccountSync } from "../sync/account-sync.ts";
import { keyImageRequestOf, readSignedPayment } from "./signer-files.ts";

/** Blocks that a payment may take, unless told, which somebody carries to its signer and back: about half of what nodes allow. */
const CARRIED_TOMBSTONE_DISTANCE = 10_000n;

/** As `OpenWallet.keyImageRequest`. */
export async function requestKeyImages({
  account,
  source,
  sync,
}: PaymentContext): Promise<string | undefined> {
  await sync();
  const { unverified } = source.outputs;
  return unverified.length === 0 ? undefined : keyImageRequestOf(account, unverified);
}

/** As `OpenWallet.prepareUnsigned`. */
export async function prepareUnsigned(
  { pipeline, source }: PaymentContext,
  intent: Intent,
  tombstoneDistance = CARRIED_TOMBSTONE_DISTANCE,
): Promise<PaymentRecord> {
  if (tombstoneDistance < 1n || tombstoneDistance > MAX_TOMBSTONE_BLOCKS) {
    throw new SdkError(
      "InvalidPayment",
      `a payment can take 1 to ${MAX_TOMBSTONE_BLOCKS} blocks, no other number`,
    );
  }
  try {
    return await pipeline.prepare(intent, { tombstoneDistance });
  } catch (error) {
    const isShort =
      error instanceof SdkError && error.code === "InsufficientFunds" && !intent.spendsUnverified;
    const { tokenId } = intent.terms;
    if (!isShort || !source.outputs.unverified.some(({ amount }) => amount.tokenId === tokenId)) throw error;
    throw new SdkError(
      "SpendKeyNeeded",
      "the wallet does not know enough money to be unspent: first take its keyImageRequest to the signer, and what that answers to " +
        "acceptKeyImages",
      { cause: error },
    );
  }
}

/** As `OpenWallet.acceptSigned`. */
export async function acceptSigned(
  { account, network, pipeline, source }: PaymentContext,
  sync: AccountSync,
  file: string,
): Promise<PaymentRecord> {
  // Another process may have asked.
  await pipeline.resume();
  const { payment, event, newKeyImages } = readSignedPayment(file, pipeline.journal.open.values(), {
    keys: account,
    outputs: source.outputs,
    network: await network.networkState(),
  });
  if (newKeyImages.length > 0) {
    // The signed transaction names its inputs by key image, so the wallet must know these before it stores the transaction.
    await sync.addKeyImages(newKeyImages);
  }
  return event === undefined ? payment : pipeline.journal.apply(payment.id, event);
}
