import type { PublicAddress } from "@mobilecoin-ts/account";
import { reasonOf, systemClock, withTimeLimit } from "@mobilecoin-ts/runtime";
import { defaultFetch } from "@mobilecoin-ts/runtime/internal";
import type { Amount } from "@mobilecoin-ts/sdk";
import {
  checkOptions,
  formatAmount,
  LOCAL_NETWORK,
  parseAmount,
  rejectExtraArguments,
  SdkError,
} from "@mobilecoin-ts/sdk/internal/values";

/** The faucet responds only after its payment is in a block, and may have to mint the token first. */
const TIMEOUT_MS = 120_000;

export interface TestFundsOptions {
  /** The amount to request, such as `"25 eUSD"`. Defaults to 100 MOB. */
  readonly amount?: Amount | string;
  /** The devnet's origin or the URL of its `network.json`, as for `localNetwork`. Defaults to `LOCAL_NETWORK`. */
  readonly url?: string;
  /** Aborts the request, which then rejects with the signal's reason. The faucet may still pay. */
  readonly signal?: AbortSignal;
}

/**
 * Requests test funds from a devnet's faucet, and resolves once the recipient's wallet can find them.
 *
 * @param to A wallet's address, or its printable code.
 * @param options The amount and the devnet's URL.
 * @throws `InvalidPayment` if the address or the amount is rejected.
 * @throws `NodeUnavailable` if the faucet is unreachable or cannot pay.
 * @throws Any error from `parseAmount`, or the signal's reason if `signal` aborts.
 * @example
 * ```ts
 * import { type OpenWallet, requestTestFunds } from "@mobilecoin-ts/client";
 *
 * declare const wallet: OpenWallet;
 *
 * await requestTestFunds(wallet.address);
 * await wallet.sync();
 * ```
 */
export function requestTestFunds(to: PublicAddress | string, options?: TestFundsOptions): Promise<void>;
export async function requestTestFunds(
  to: PublicAddress | string,
  options: TestFundsOptions = {},
  ...extra: unknown[]
): Promise<void> {
  rejectExtraArguments("requestTestFunds(to, options)", extra, "put all options in one object");
  const {
    amount = "100 MOB",
    url = LOCAL_NETWORK,
    signal,
  } = checkOptions("requestTestFunds", options, { amount: "custom", url: "string", signal: "signal" });
  const address = String(to);
  if (address === "[object Object]")
    throw new SdkError(
      "InvalidPayment",
      "the recipient is not an address; pass `wallet.address` or its printable code",
    );
  const wanted = typeof amount === "object" ? amount : parseAmount(String(amount));
  const body = JSON.stringify({ address, amount: formatAmount(wanted), tokenId: String(wanted.tokenId) });
  const faucet = `${url.replace(/(?:\/[^/?#]*\.json|\/*)(?:[?#].*)?$/, "")}/faucet`;
  const data = { code: "unavailable", taken: "unknown" };
  const rejection = await withTimeLimit(systemClock, TIMEOUT_MS, signal, "the request timed out", (limited) =>
    post(faucet, body, limited),
  ).catch((cause: unknown) => {
    signal?.throwIfAborted();
    const message = `cannot reach a faucet at ${faucet} (${reasonOf(cause)}); start \`mobilecoin devnet\`, and pass the URL that it prints as \`url\``;
    throw new SdkError("NodeUnavailable", message, { cause, data });
  });
  if (rejection === undefined) return;
  const message = `the request for test funds failed: ${rejection.reason}`;
  throw rejection.status === 400
    ? new SdkError("InvalidPayment", message)
    : new SdkError("NodeUnavailable", message, { data });
}

/** Returns the faucet's rejection, or undefined if it paid. @throws Error if the response is not from a faucet. */
async function post(
  url: string,
  body: string,
  signal: AbortSignal,
): Promise<{ status: number; reason: string } | undefined> {
  const response = await defaultFetch(url, { method: "POST", body, signal });
  const { ok, status } = response;
  // A response that is not JSON is reported below.
  const reply: unknown = await response.json().catch(() => undefined);
  if (typeof reply === "object" && reply !== null) {
    if (ok && "blockIndex" in reply) return undefined;
    if (status !== 404 && "error" in reply && typeof reply.error === "string")
      return { status, reason: reply.error };
  }
  throw new Error(`unexpected response with HTTP status ${status}`);
}
