import { tableLines } from "../../../terminal/terminal.ts";
import { type Finding, formatFinding } from "../../doctor/findings.ts";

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

/** Returns the lines of the screen. */
export function formatStatus(status: SiteStatus): string[] {
  const { ok, url, payments, sync, failover, rotation, expiries, usage, reloads, findings, notes } = status;
  const dates = expiries.map(({ name, expiresAt }) => `${expiresAt.slice(0, 10)}: ${name}`);
  const shares = usage.map(({ name, usedShare }) => `${name} ${Math.floor(usedShare * 100)}%`);
  const rows = [
    ["Users can be paid", formatAnswer(payments)],
    ["Users can sync", formatAnswer(sync)],
    ["Failover would work", formatAnswer(failover)],
    ...(rotation === undefined ? [] : [["Key rotation", formatRotation(rotation.remainingBlocks)]]),
    ...dates.map((date, i) => [i === 0 ? "Expires next" : "", date]),
    ...(shares.length === 0 ? [] : [["Capacity used", shares.join(", ")]]),
    ...(reloads.length === 0 ? [] : [["Restarts to grow", formatReloads(reloads, failover)]]),
  ];
  return [
    `Fog at ${url}`,
    "",
    ...tableLines(rows),
    "",
    ...notes.map((note) => `note: ${note}`),
    ...findings.map(formatFinding),
    ...(ok ? ["No problem found."] : []),
  ];
}

function formatAnswer({ ok, detail }: Answer): string {
  if (ok === null) return `unknown: ${detail}`;
  return `${ok ? "yes" : "no"}: ${detail}`;
}

function formatReloads(reloads: SiteStatus["reloads"], failover: Answer): string {
  const times = reloads.map(
    ({ part, days }) => `${part} ${days <= 1 ? "within a day" : `in about ${days} days`}`,
  );
  return `${times.join(", ")}${failover.ok ? "" : "; unless another host is ready, Fog is unavailable while a map loads"}`;
}

function formatRotation(remainingBlocks: number | null): string {
  return remainingBlocks === null
    ? "the old key is not retired yet; if mobilecoin fog rotate was interrupted, repeat it"
    : `in progress: it ends automatically in ${remainingBlocks} block${remainingBlocks === 1 ? "" : "s"}`;
}
