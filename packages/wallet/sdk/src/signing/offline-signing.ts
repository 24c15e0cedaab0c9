import { MAX_TOMBSTONE_BLOCKS } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import type { IdentifiedOrder } from "../payments/outbox.ts";
import type { PaymentRecord } from "../payments/payment-record.ts";
import type { WalletCore } from "../wallet/wallet-core.ts";
import { keyImageRequestOf, readKeyImages, readSignedPayment } from "./signer-files.ts";

/** Blocks that a payment may take, unless told, which somebody carries to its signer and back: about half of what nodes allow. */
const CARRIED_TOMBSTONE_DISTANCE = 10_000n;

/** As `OpenWallet.keyImageRequest`. */
export async function requestKeyImages({ account, source, sync }: WalletCore): Promise<string | undefined> {
  await sync();
  const { unverified } = source.outputs;
  return unverified.length === 0 ? undefined : keyImageRequestOf(account, unverified);
}

/** As `OpenWallet.acceptKeyImages`. */
export async function acceptKeyImages({ account, source }: WalletCore, file: string): Promise<void> {
  source.outputs.verify(readKeyImages(account, source.outputs, file));
  await source.learnSpent?.();
}

/** As `OpenWallet.prepareUnsigned`. */
export async function prepareUnsigned(
  { outbox, source }: WalletCore,
  order: IdentifiedOrder,
  tombstoneDistance = CARRIED_TOMBSTONE_DISTANCE,
): Promise<PaymentRecord> {
  if (tombstoneDistance < 1n || tombstoneDistance > MAX_TOMBSTONE_BLOCKS) {
    throw new SdkError(
      "InvalidPayment",
      `a payment can take 1 to ${MAX_TOMBSTONE_BLOCKS} blocks, no other number`,
    );
  }
  try {
    return await outbox.prepareUnsigned(order, tombstoneDistance);
  } catch (error) {
    const isShort = error instanceof SdkError && error.code === "InsufficientFunds";
    const { tokenId } = order.terms;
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
  { account, network, outbox, source }: WalletCore,
  file: string,
): Promise<PaymentRecord> {
  // Another process may have asked.
  await outbox.resume();
  const { payment, attempt } = readSignedPayment(file, outbox.open, {
    keys: account,
    outputs: source.outputs,
    network: await network.networkState(),
  });
  return attempt === undefined ? payment : outbox.addSigned(payment, attempt);
}
