import { MAX_TOMBSTONE_BLOCKS } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import type { PaymentContext } from "../payments/context.ts";
import type { PaymentRecord } from "../payments/journal/state.ts";
import type { PayOptions } from "../payments/payee.ts";
import type { Intent } from "../payments/plan/intent.ts";
import { keyImageRequestOf, readSignedPayment } from "../payments/signer-files.ts";
import type { AccountSync } from "../sync/account-sync.ts";

export type UnsignedOptions = PayOptions & {
  /**
   * The number of blocks after which the payment expires, including the time for signing. Defaults to 10,000; the
   * maximum is 20,160.
   */
  readonly tombstoneDistance?: bigint;
};

/** The default lifetime of an offline-signed payment, in blocks. It is about half the maximum that nodes allow. */
const OFFLINE_TOMBSTONE_DISTANCE = 10_000n;

/** Implements `OpenWallet.keyImageRequest`. */
export async function requestKeyImages({
  account,
  source,
  sync,
}: PaymentContext): Promise<string | undefined> {
  await sync();
  const unverified = source.outputs.listUnsigned();
  return unverified.length === 0 ? undefined : keyImageRequestOf(account, unverified);
}

/** Implements `OpenWallet.prepareUnsigned`. */
export async function prepareUnsigned(
  { pipeline, source }: PaymentContext,
  intent: Intent,
  tombstoneDistance = OFFLINE_TOMBSTONE_DISTANCE,
): Promise<PaymentRecord> {
  if (tombstoneDistance < 1n || tombstoneDistance > MAX_TOMBSTONE_BLOCKS) {
    throw new SdkError(
      "InvalidPayment",
      `expected tombstoneDistance to be between 1 and ${MAX_TOMBSTONE_BLOCKS} blocks`,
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
      "not enough funds are known to be unspent: send the result of keyImageRequest to the signer, and pass its response to " +
        "acceptKeyImages",
      { cause: error },
    );
  }
}

/** Implements `OpenWallet.acceptSigned`. */
export async function acceptSigned(
  { account, network, pipeline, source }: PaymentContext,
  sync: AccountSync,
  file: string,
): Promise<PaymentRecord> {
  // Another process may have created the signing request.
  await pipeline.resume();
  const { payment, event, newKeyImages } = await readSignedPayment(file, pipeline.journal.open.values(), {
    keys: account,
    outputs: source.outputs,
    network: await network.networkState(),
  });
  if (newKeyImages.length > 0) {
    // The signed transaction identifies its inputs by key image, so the wallet must know those key images before it
    // stores the transaction.
    await sync.addKeyImages(newKeyImages);
  }
  return event === undefined ? payment : pipeline.journal.apply(payment.id, event);
}
