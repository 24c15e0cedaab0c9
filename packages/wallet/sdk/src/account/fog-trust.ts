/**
 * Fog can invent an incoming payment, so the members from which an app credits payments throw until the app has chosen a
 * value for `verifyBlocks`. A conversation's lists do so everywhere. A wallet's methods do so only in Node.js, because
 * phones and browsers use them to display payments, and cannot verify blocks.
 *
 * Pages load this module, so it must not import cryptography.
 */

/**
 * Returns the error for a wallet that syncs through Fog although the app has not passed `verifyBlocks: false`.
 *
 * @param action The rejected action, such as "call `verifyReceipt`".
 */
export function createFogTrustError(action: string): TypeError {
  return new TypeError(
    `cannot ${action}, because this wallet trusts Fog, which can invent a payment; on a server, pass ` +
      "`verifyBlocks: true` to openWallet, or pass `verifyBlocks: false` to accept that risk",
  );
}
