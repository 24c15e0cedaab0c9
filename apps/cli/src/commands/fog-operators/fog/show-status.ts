import type { Answer, SiteStatus } from "@mobilecoin-ts/operations/fog-host/status";
import { queryStatus, readSiteSettings } from "@mobilecoin-ts/operations/fog-host/status";
import { interruptible } from "../../../core/interruptible.ts";
import { readNetworkFile } from "../../../files/network-files.ts";
import { formatFinding } from "../../../terminal/format-finding.ts";
import { printJson, printLine, type Terminal, tableLines } from "../../../terminal/terminal.ts";

/** Prints the status of a directory's Fog, and returns whether it has no problems. @throws UserError */
export async function showStatus(directory: string, terminal: Terminal, asJson: boolean): Promise<boolean> {
  const site = await readSiteSettings(directory);
  return interruptible("repeat the command to see the status", async (signal) => {
    const { network } = readNetworkFile(site.files.wallets);
    const status = await queryStatus(site, network, signal);
    if (asJson) printJson(terminal, status);
    else for (const line of formatStatus(status)) printLine(terminal, line);
    return status.ok;
  });
}

/** Returns the lines of the screen. */
function formatStatus(status: SiteStatus): string[] {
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
