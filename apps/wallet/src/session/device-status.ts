import type { AccountView, HistoryEntry, Session } from "./session.ts";

/** The payments that another device made from one account. */
interface AccountAlert {
  readonly id: string;
  readonly name: string;
  readonly entries: readonly HistoryEntry[];
  readonly accept: () => Promise<void>;
}

export interface DeviceStatus {
  readonly alerts: readonly AccountAlert[];
  /** The names of the accounts in which a spend could currently go unnoticed. */
  readonly unchecked: readonly string[];
}

/** Returns what is known about other devices, across all accounts. */
export function readDeviceStatus({ accounts, openAccounts }: Session): DeviceStatus {
  const alerts: AccountAlert[] = [];
  const unchecked: string[] = [];
  for (const { id, name } of accounts.value) {
    const account = openAccounts.value.get(id);
    if (account === undefined || !isChecked(account.view.value)) unchecked.push(name);
    if (account === undefined) continue;
    const entries = account.view.value.madeElsewhere;
    if (entries.length > 0) alerts.push({ id, name, entries, accept: account.acceptElsewhere });
  }
  return { alerts, unchecked };
}

function isChecked({ syncStatus, historyState, balances }: AccountView): boolean {
  if (syncStatus.state !== "current" || historyState === "failed") return false;
  return [...balances.values()].every(({ unverified }) => unverified === 0n);
}
