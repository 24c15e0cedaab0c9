import { type AccountKey, encodePrintable, GIFT_CODE_SUBADDRESS } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import {
  type Amount,
  type BlockIndex,
  giftCodeOf,
  giftCodeShortHash,
  recoverSharedSecret,
} from "@mobilecoin-ts/transaction";
import { type AccountKeys, requireSpendKey } from "../signing/account-keys.ts";
import type { OwnedOutputs } from "../sync/owned-outputs.ts";
import type { WalletTxOut } from "../sync/wallet-tx-out.ts";

/** A gift that the account created, as of the wallet's last sync. */
export class Gift implements Amount {
  /** The amount in smallest units. */
  readonly value: bigint;
  readonly tokenId: bigint;
  /** A private note that only the account can read. */
  readonly note: string;
  readonly createdIn: BlockIndex;
  /** Whether the gift is still available, was claimed, or was cancelled by the account. */
  readonly state: "claimable" | "claimed" | "cancelled";
  readonly #account: AccountKeys;
  readonly #output: WalletTxOut;

  constructor(account: AccountKeys, outputs: OwnedOutputs, output: WalletTxOut) {
    this.value = output.amount.value;
    this.tokenId = output.amount.tokenId;
    this.note = noteOf(outputs, output);
    this.createdIn = output.blockIndex;
    this.state = giftStateOf(outputs, output);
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

/** Returns whether an output funds one of the account's gifts. Such outputs are sent to the gift code subaddress. */
export function isGift({ subaddressIndex }: WalletTxOut): boolean {
  return subaddressIndex === GIFT_CODE_SUBADDRESS;
}

/** Returns the state of the gift that an output funds. */
export function giftStateOf(outputs: OwnedOutputs, { spentIn, globalIndex }: WalletTxOut): Gift["state"] {
  if (spentIn === undefined) return "claimable";
  const isCancelled = outputs.outputs.some(
    ({ blockIndex, memo }) =>
      blockIndex === spentIn && memo?.kind === "giftCodeCancellation" && memo.globalIndex === globalIndex,
  );
  return isCancelled ? "cancelled" : "claimed";
}

/** Returns a gift's note. The transaction that funded the gift stores the note in its change output's memo. */
function noteOf({ outputs }: OwnedOutputs, { blockIndex, txOut }: WalletTxOut): string {
  const hash = giftCodeShortHash(txOut.publicKey);
  for (const { blockIndex: block, memo } of outputs) {
    if (block !== blockIndex || memo?.kind !== "giftCodeFunding") continue;
    if (equalBytes(memo.giftCodeHash, hash)) return memo.note;
  }
  return "";
}

function codeOf(account: AccountKey, { txOut, globalIndex }: WalletTxOut): string {
  const sharedSecret = recoverSharedSecret(account.viewPrivateKey, Point.decode(txOut.publicKey));
  const giftCode = giftCodeOf({ sharedSecret }, globalIndex, account);
  return encodePrintable({ kind: "txOutGiftCode", giftCode });
}
