import { type AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import {
  type Amount,
  type BlockIndex,
  giftCodeShortHash,
  recoverSharedSecret,
} from "@mobilecoin-ts/transaction";
import { recoverOwnKey } from "@mobilecoin-ts/transaction/internal";
import { isGift, type WalletTxOut } from "../account/outputs/wallet-tx-out.ts";
import type { OwnedOutputs } from "../account/state/owned-outputs.ts";
import type { PaymentContext } from "../payments/context.ts";
import { isOwnGift } from "../payments/evidence/gift-evidence.ts";
import { preventProxy } from "../prevent-proxy.ts";
import { type AccountKeys, requireSpendKey } from "../signing/account-keys.ts";

/** A gift that the account created, as of the wallet's last sync. */
export class Gift implements Amount {
  /** The amount in smallest units. */
  readonly value: bigint;
  /** The token of `value`. MOB is 0. */
  readonly tokenId: bigint;
  /** A private note that only the account can read. */
  readonly note: string;
  /** The index of the block that funded the gift. */
  readonly createdIn: BlockIndex;
  /** Whether the gift is still available, was claimed, or was cancelled by the account. */
  readonly state: "claimable" | "claimed" | "cancelled";
  readonly #account: AccountKeys;
  readonly #output: WalletTxOut;

  constructor(account: AccountKeys, output: WalletTxOut, note: string, state: Gift["state"]) {
    preventProxy(this, "Gift");
    this.value = output.amount.value;
    this.tokenId = output.amount.tokenId;
    this.note = note;
    this.createdIn = output.blockIndex;
    this.state = state;
    this.#account = account;
    this.#output = output;
  }

  /**
   * The code to share with the recipient. Anyone who has it can claim the gift. It is a getter so that it is not logged
   * by accident. If the wallet runs in a web worker, it is an ordinary property, so do not log the gift.
   *
   * @throws SdkError `SpendKeyNeeded`.
   */
  get code(): string {
    return codeOf(requireSpendKey(this.#account), this.#output);
  }
}

/** Returns the account's gifts as of the last sync. */
export async function listSyncedGifts(context: PaymentContext): Promise<readonly Gift[]> {
  const gifts: Gift[] = [];
  for (const output of await context.source.outputs.filter(isGift)) {
    const gift = await readGift(context, output);
    if (gift !== undefined) gifts.push(gift);
  }
  return gifts;
}

/** Returns the account's gift whose output has this public key, if the wallet has synced it. */
export async function findSyncedGift(
  context: PaymentContext,
  publicKey: Uint8Array,
): Promise<Gift | undefined> {
  const output = (await context.source.outputs.load([publicKey])).findByPublicKey(publicKey);
  return output && readGift(context, output);
}

/** Returns an output as a gift, or undefined if the account is not known to have funded it. Throws the store's errors. */
async function readGift(
  { account, source: { outputs }, pipeline }: PaymentContext,
  output: WalletTxOut,
): Promise<Gift | undefined> {
  if (!(await isOwnGift(outputs, output, pipeline.journal))) return undefined;
  return new Gift(account, output, await readNote(outputs, output), await readGiftState(outputs, output));
}

/** Returns the state of the gift that an output funds. */
export async function readGiftState(
  outputs: OwnedOutputs,
  { spentIn, globalIndex }: WalletTxOut,
): Promise<Gift["state"]> {
  if (spentIn === undefined) return "claimable";
  const isCancelled = (await outputs.readBlock(spentIn))?.received.some(
    ({ memo }) => memo?.kind === "giftCodeCancellation" && memo.globalIndex === globalIndex,
  );
  return isCancelled ? "cancelled" : "claimed";
}

/** Returns a gift's note. The transaction that funded the gift stores the note in its change output's memo. */
async function readNote(outputs: OwnedOutputs, { blockIndex, txOut }: WalletTxOut): Promise<string> {
  const hash = giftCodeShortHash(txOut.publicKey);
  for (const { memo } of (await outputs.readBlock(blockIndex))?.received ?? []) {
    if (memo?.kind !== "giftCodeFunding") continue;
    if (equalBytes(memo.giftCodeHash, hash)) return memo.note;
  }
  return "";
}

function codeOf(account: AccountKey, { txOut, globalIndex, subaddressIndex }: WalletTxOut): string {
  const sharedSecret = recoverSharedSecret(account.viewPrivateKey, Point.decode(txOut.publicKey));
  const onetimePrivateKey = recoverOwnKey(account, txOut, sharedSecret, subaddressIndex);
  const giftCode = { globalIndex, onetimePrivateKey, sharedSecret };
  return encodePrintable({ kind: "txOutGiftCode", giftCode });
}
