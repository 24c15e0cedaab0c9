import type { Amount } from "@mobilecoin-ts/transaction";
import type { PaymentOutcome } from "../payments/model/outcome.ts";
import type { Payee, PayOptions } from "../payments/payee.ts";
import type { toError } from "./external-store.ts";
import type { FlowWallet } from "./flow-wallet.ts";
import { getFeed } from "./wallet-feed.ts";

export interface Call {
  readonly payee: Payee;
  readonly options: PayOptions & { readonly idempotencyKey: string };
  /** See `RepeatCheck.isKeyless`. */
  readonly isKeyless: boolean;
}

/** This wallet object's latest confirmation of a key. It is the only state of a payment that is not in the store. */
export interface Attempt {
  readonly call: Call;
  /** The recipient's address code. */
  readonly to: string;
  readonly amount: Amount;
  /** Whether the call is still building or submitting the payment. */
  readonly isRunning: boolean;
  /** Set once the payment is in the ledger. */
  readonly paid?: { readonly receipt: string | undefined };
  readonly error?: ReturnType<typeof toError>;
  /** The stored outcome that `error` explains. */
  readonly outcome?: PaymentOutcome | undefined;
}

const attempts = new WeakMap<FlowWallet, Map<string, Attempt>>();

export function findAttempt(wallet: FlowWallet, id: string): Attempt | undefined {
  return attempts.get(wallet)?.get(id);
}

export function setAttempt(wallet: FlowWallet, id: string, attempt: Attempt | undefined): void {
  const known = attempts.get(wallet) ?? new Map<string, Attempt>();
  attempts.set(wallet, known);
  if (attempt === undefined) known.delete(id);
  else known.set(id, attempt);
  getFeed(wallet).reportChange(id);
}

/** Returns the keys of a token's running attempts, which may not have reserved their funds yet. */
export function listRunningAttempts(wallet: FlowWallet, tokenId: bigint): string[] {
  return [...(attempts.get(wallet) ?? [])]
    .filter(([, { isRunning, amount }]) => isRunning && amount.tokenId === tokenId)
    .map(([id]) => id);
}
