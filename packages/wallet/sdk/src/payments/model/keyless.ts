// Pages and hooks load this module, so it must not import cryptography.

/** The time during which an equal payment may be an accidental repeat, in milliseconds. */
export const REPEAT_MS = 10 * 60_000;

/** @internal The facts about a public call that had no idempotency key. */
export interface KeylessCall {
  /** Whether the user has seen the earlier payments and chosen to pay anyway. The payment is then only recorded. */
  readonly isApproved?: boolean;
}

/** The internal options with which a layer between the app and the wallet describes the app's call. */
export interface CallerOptions {
  /** @internal Set if the public call had no key, so that `idempotencyKey` was generated for it. */
  readonly keyless?: KeylessCall | undefined;
  /**
   * @internal Receives the payment's id at the start of the call. The call then counts as interrupted until the layer has
   * its result, and passes the id to `WalletInternals.acknowledge`.
   */
  readonly acknowledgesLater?: ((id: string) => void) | undefined;
  /** @internal Skips `requireCompleteKey`, because the layer has checked the key, repeats a saved call, or is the wallet service. */
  readonly acceptsAnyKey?: boolean | undefined;
}

/** Returns a public call's options, with `keyless` set if they have no key. */
export function markKeyless<Options extends CallerOptions & { readonly idempotencyKey?: string }>(
  options: Options,
): Options {
  return (options.idempotencyKey ?? undefined) === undefined ? { ...options, keyless: {} } : options;
}
