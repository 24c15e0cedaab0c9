import {
  DEFAULT_SUBADDRESS,
  decodePrintable,
  type TransferPayload,
  transferPayloadAccountKey,
} from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { SdkError } from "@mobilecoin-ts/sdk";
import { NO_BLOCKS } from "@mobilecoin-ts/sdk/internal";
import type { TxOut } from "@mobilecoin-ts/transaction";
import type { LedgerReads } from "../../../model/ledger-reads.ts";
import { openUnspentTxOut, type UnspentTxOut } from "../../shared/proposals/unspent-tx-out.ts";

// A v1 gift code is a transfer code: it contains the keys of a one-time account and identifies that account's only
// output.

export type GiftCodeStatus =
  | { readonly state: "GiftCodeSubmittedPending"; readonly output: undefined }
  | { readonly state: "GiftCodeAvailable" | "GiftCodeClaimed"; readonly output: UnspentTxOut };

/** Decodes a transfer code. @throws SdkError `InvalidGift` for another type of code; AccountError for an invalid code */
export function readTransferCode(code: string): TransferPayload {
  const content = decodePrintable(code);
  if (content.kind === "transferPayload") return content.payload;
  throw new SdkError(
    "InvalidGift",
    "this code is not a transfer code, the type that build_gift_code creates",
  );
}

/**
 * Finds and decrypts the gift's output among `outputs`.
 *
 * @throws SdkError `InvalidGift` if the output is missing or the code's keys do not match it
 */
export function openGift(payload: TransferPayload, outputs: readonly TxOut[]): UnspentTxOut {
  const txOut = outputs.find(({ publicKey }) => equalBytes(publicKey, payload.txOutPublicKey));
  const output = txOut && openUnspentTxOut(transferPayloadAccountKey(payload), txOut, DEFAULT_SUBADDRESS);
  if (output !== undefined) return output;
  throw new SdkError(
    "InvalidGift",
    "the gift code does not match its transaction; check that it is the right code",
  );
}

/** Looks up a gift in the ledger. Throws the same errors as `openGift`. */
export async function statusOfGift(ledger: LedgerReads, payload: TransferPayload): Promise<GiftCodeStatus> {
  // A withheld gift stays pending, which is not a final state.
  const blockIndex = await ledger.blockOfTxOut(payload.txOutPublicKey, undefined, NO_BLOCKS);
  if (blockIndex === undefined) return { state: "GiftCodeSubmittedPending", output: undefined };
  const output = openGift(payload, (await ledger.blockOutputs(blockIndex)).outputs);
  const spentIn = await ledger.spentIn(output.keyImage, undefined, { from: blockIndex });
  return { state: spentIn === undefined ? "GiftCodeAvailable" : "GiftCodeClaimed", output };
}

/**
 * Returns the JSON label that full-service attaches to a gift's transaction log and to the address that claims the
 * gift.
 */
export function giftLabel({ memo }: TransferPayload): string {
  return JSON.stringify({ gift_code_memo: memo });
}
