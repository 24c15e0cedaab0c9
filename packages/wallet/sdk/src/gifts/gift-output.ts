import {
  DEFAULT_SUBADDRESS,
  readPrintable,
  type TransferPayload,
  transferPayloadAccountKey,
} from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import {
  type BlockCount,
  keyImageOf,
  RING_SIZE,
  recoverAmount,
  recoverOnetimePrivateKey,
  recoverSharedSecret,
  TransactionError,
  type TxOutGiftCode,
} from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import type { PaymentAccess } from "../network/ledger-access.ts";
import type { PaymentContext } from "../payments/context.ts";
import type { GiftOutput } from "../payments/plan/inputs.ts";
import { fetchRings } from "../payments/plan/rings.ts";
import type { AccountKeys } from "../signing/account-keys.ts";

/**
 * Returns the output that a gift code refers to, or undefined if it is not in the ledger yet. Errors never include the
 * code.
 *
 * @throws SdkError `InvalidGift`, or AccountError if the code is malformed.
 */
export async function findGift(core: PaymentContext, text: string): Promise<GiftOutput | undefined> {
  const giftCode = await readGiftCode(core, text);
  return giftCode && openGiftCode(core, giftCode, core.source.outputs.blockCount);
}

/** Works like `findGift` for a decoded code, in a ledger that has at least `minBlockCount` blocks. */
export async function openGiftCode(
  { account, network }: { readonly account: AccountKeys; readonly network: PaymentAccess },
  giftCode: TxOutGiftCode,
  minBlockCount: BlockCount,
): Promise<GiftOutput | undefined> {
  const { globalIndex, onetimePrivateKey, sharedSecret } = giftCode;
  const state = await network.networkState({ minTxOutCount: globalIndex + 1n, minBlockCount });
  if (globalIndex >= state.txOutCount) return undefined;
  // Requesting the gift without its ring would reveal the real input of the claim that follows.
  const [found] =
    state.txOutCount < RING_SIZE
      ? await network.provenTxOuts([globalIndex], { trustedRoot: state.trustedRoot })
      : (await fetchRings(network, { account, inputs: [{ globalIndex, giftCode }], state })).rings.flat();
  const { maskedAmount, targetKey } = found!.txOut;
  const keyMatches = equalBytes(Point.multiplyBase(onetimePrivateKey).encode(), targetKey);
  if (!keyMatches || maskedAmount === undefined) throw notOpened();
  try {
    const amount = recoverAmount(maskedAmount, sharedSecret);
    return { globalIndex, amount, keyImage: keyImageOf(onetimePrivateKey), giftCode };
  } catch (error) {
    throw error instanceof TransactionError ? notOpened() : error;
  }
}

/** Decodes a gift code. Returns undefined for a legacy transfer code whose output is not in the ledger yet. */
export async function readGiftCode(core: PaymentContext, text: string): Promise<TxOutGiftCode | undefined> {
  const content = readPrintable(text);
  if (content.kind === "txOutGiftCode") return content.giftCode;
  if (content.kind === "transferPayload") return giftCodeOfTransfer(core, content.payload);
  throw new SdkError("InvalidGift", "this code is not a gift code; ask the sender for a new one");
}

/**
 * Converts a legacy transfer code to a gift code. A transfer code holds the keys to an account with a single output.
 * Returns undefined if that output is not in the ledger yet.
 */
async function giftCodeOfTransfer(
  { pipeline }: PaymentContext,
  payload: TransferPayload,
): Promise<TxOutGiftCode | undefined> {
  const publicKey = Point.tryDecode(payload.txOutPublicKey);
  if (publicKey === undefined) throw notOpened();
  const globalIndex = await pipeline.ledger.lookup.txOutIndex(payload.txOutPublicKey);
  if (globalIndex === undefined) return undefined;
  const account = transferPayloadAccountKey(payload);
  const sharedSecret = recoverSharedSecret(account.viewPrivateKey, publicKey);
  const spendKey = account.subaddressSpendPrivateKey(DEFAULT_SUBADDRESS);
  return { globalIndex, onetimePrivateKey: recoverOnetimePrivateKey(sharedSecret, spendKey), sharedSecret };
}

function notOpened(): SdkError {
  return new SdkError(
    "InvalidGift",
    "the gift code does not match the output that it refers to; it may have been altered",
  );
}
