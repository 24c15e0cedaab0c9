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

/** A gift that an account made, as of the blocks that its wallet knows. */
export class Gift implements Amount {
  /** In smallest units. */
  readonly value: bigint;
  readonly tokenId: bigint;
  /** For the account alone. */
  readonly note: string;
  readonly createdIn: BlockIndex;
  /** Whether somebody has taken it, or the account has taken it back. */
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
   * To be given away. Whoever has it can take the gift: it is no property, so that nobody logs it by mistake.
   *
   * @throws SdkError `SpendKeyNeeded`
   */
  get code(): string {
    return codeOf(requireSpendKey(this.#account), this.#output);
  }
}

/** Whether an output is a gift of the account: nobody else knows the subaddress. */
export function isGift({ subaddressIndex }: WalletTxOut): boolean {
  return subaddressIndex === GIFT_CODE_SUBADDRESS;
}

/** What became of an output that an account made a gift of. */
export function giftStateOf(outputs: OwnedOutputs, { spentIn, globalIndex }: WalletTxOut): Gift["state"] {
  if (spentIn === undefined) return "claimable";
  const isCancelled = outputs.outputs.some(
    ({ blockIndex, memo }) =>
      blockIndex === spentIn && memo?.kind === "giftCodeCancellation" && memo.globalIndex === globalIndex,
  );
  return isCancelled ? "cancelled" : "claimed";
}

/** The change of the payment that made the gift says what it was for. */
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
