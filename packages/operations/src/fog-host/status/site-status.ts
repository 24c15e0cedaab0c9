import type { Finding } from "../../doctor/findings.ts";

export interface Answer {
  /** It is null if this host cannot determine the answer. */
  readonly ok: boolean | null;
  readonly detail: string;
}

/** The value that `fog status --json` prints. */
export interface SiteStatus {
  /** Whether none of the findings is a problem. */
  readonly ok: boolean;
  readonly url: string;
  /** Whether this host has loaded its maps, reaches the database and follows the chain. */
  readonly working: boolean;
  readonly payments: Answer;
  readonly sync: Answer;
  readonly failover: Answer;
  /** It is present only during a rotation. `remainingBlocks` is null until the old key is retired. */
  readonly rotation: { readonly remainingBlocks: number | null } | undefined;
  readonly expiries: readonly { readonly name: string; readonly expiresAt: string }[];
  readonly usage: readonly { readonly name: string; readonly usedShare: number }[];
  /** The parts that will restart to grow, with the estimated days until then. */
  readonly reloads: readonly { readonly part: string; readonly days: number }[];
  readonly findings: readonly Finding[];
  /** Reminders that do not affect `ok`. */
  readonly notes: readonly string[];
}
