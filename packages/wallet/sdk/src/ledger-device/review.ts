/**
 * The app crashes if a review has no output page. It has no page for change, or for a swap offer's outputs in an offered
 * token, so a merge would have none. The app recognizes the account's outputs by their view key, and takes their address
 * from the computer. If necessary, the signer therefore labels the largest change output with the account's main address,
 * and the app shows it as received. Labels are not signed, so the transaction stays the same.
 */
import { CHANGE_SUBADDRESS, encodePrintable, type ViewAccountKey } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { TxOutSummaryUnblindingData, UnsignedTx } from "@mobilecoin-ts/transaction/offline";
import { describeDeviceAddress } from "./display.ts";
import { unsupported } from "./errors.ts";

interface Review {
  /** The outputs as the signer describes them to the app. */
  readonly outputs: readonly TxOutSummaryUnblindingData[];
  /** The address under which the app shows change, if it has nothing else to show. */
  readonly changeShownAs: string | undefined;
}

/** Returns a description of a transaction's outputs that the app can display. Throws `DeviceUnsupported`. */
export function planReview(
  { rings, txOutUnblindingData: outputs }: UnsignedTx,
  account: ViewAccountKey,
): Review {
  const change = account.subaddress(CHANGE_SUBADDRESS);
  const offeredTokens = rings.flatMap(({ kind, ring }) =>
    kind === "presigned" ? [ring.pseudoOutputSecret.amount.tokenId] : [],
  );
  const isChange = ({ address }: TxOutSummaryUnblindingData) =>
    address !== undefined &&
    equalBytes(address.spendPublicKey, change.spendPublicKey) &&
    equalBytes(address.viewPublicKey, change.viewPublicKey);
  const hasPage = (output: TxOutSummaryUnblindingData) =>
    output.address === undefined ? !offeredTokens.includes(output.unmaskedAmount.tokenId) : !isChange(output);
  if (outputs.some(hasPage)) return { outputs, changeShownAs: undefined };

  const [largest] = outputs
    .filter(isChange)
    .sort((a, b) => Number(b.unmaskedAmount.value - a.unmaskedAmount.value));
  if (largest === undefined)
    throw unsupported("a Ledger device cannot display any output of this transaction: add a change output");
  const address = account.defaultSubaddress;
  return {
    outputs: outputs.map((output) => (output === largest ? { ...output, address } : output)),
    changeShownAs: describeDeviceAddress(address).shownAs,
  };
}

/** Returns the recipients that the app shows without their Fog details. */
export function listAlteredAddresses({ txOutUnblindingData }: UnsignedTx) {
  const altered = new Map<string, string>();
  for (const { address } of txOutUnblindingData) {
    if (address === undefined) continue;
    const { isAltered, shownAs } = describeDeviceAddress(address);
    if (isAltered) altered.set(encodePrintable({ kind: "publicAddress", address }), shownAs);
  }
  return [...altered].map(([address, shownAs]) => ({ address, shownAs }));
}
