import type { PublicAddress } from "@mobilecoin-ts/account";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { Network } from "@mobilecoin-ts/sdk";
import { isDevnet } from "@mobilecoin-ts/sdk/internal/values";
import { type PageWallet, SdkError } from "@mobilecoin-ts/sdk/worker";
import { signal } from "@preact/signals";
import { ledgerDevice } from "../device-access/this-browser.ts";
import { createConnectOptions } from "../network/connect-options.ts";
import { networkKind } from "../network/network-kind.ts";
import type { DeviceGate } from "../vault/device-gate.ts";
import { openAccountRecord } from "../vault/records/account-record.ts";
import { recordProviderUse } from "../vault/records/network-record.ts";
import type { Vault, VaultAccount } from "../vault/vault.ts";
import { AccountTracker } from "./account-tracker.ts";
import { openContacts } from "./contacts.ts";
import { type Device, thisDevice } from "./device.ts";
import { openDisclosures } from "./disclosures.ts";
import { EnclaveLog } from "./enclave-log.ts";
import { followRate } from "./exchange-rate.ts";
import { openNotes } from "./notes.ts";
import { needsRescan, OpenAccounts } from "./open-accounts.ts";
import { isAnySpendRunning } from "./payments/spend-intents.ts";
import { findAcceptedFog } from "./recorded-network.ts";
import type { OpenAccount, Session } from "./session.ts";
import { openSettings } from "./settings.ts";

const REFRESH_RETRY_MS = 2_000;
/** The delay before reopening an unselected account that failed to open, in milliseconds. */
const REOPEN_MS = 30_000;
/** The delay before rereading user data that could not be read, in milliseconds. */
const REREAD_MS = 10_000;

export interface OpenSessionOptions {
  /** An unlocked vault with at least one account. */
  readonly vault: Vault;
  readonly network: Network;
  /** Called when the vault is locked from any tab in this browser. */
  readonly onLock: () => void;
  readonly device?: Device;
  readonly deviceGate?: DeviceGate;
}

/** Opens a session on a vault. Throws `VaultError`, or any error from `openWallet`. */
export async function openSession({
  vault,
  network,
  onLock,
  device = thisDevice,
  deviceGate = ledgerDevice.gate,
}: OpenSessionOptions): Promise<Session> {
  let wallet: PageWallet | undefined;
  const reader = (): PageWallet => {
    if (wallet === undefined) throw new Error("no account is open");
    return wallet;
  };
  const recorded = new Set<string>();
  /** Lists the accounts, after recording the provider under which this tab shows their addresses. */
  const listAccounts = async (): Promise<readonly VaultAccount[]> => {
    const listed = await vault.accounts();
    const ids = listed.map(({ id }) => id).filter((id) => !recorded.has(id));
    try {
      if (ids.length > 0) await recordProviderUse(vault, network, ids);
      for (const id of ids) recorded.add(id);
    } catch {
      // Full storage or a damaged record must not prevent access to the accounts.
    }
    return listed;
  };
  const [people, notes, settings, disclosures, accountList] = await Promise.all([
    openContacts(vault, reader),
    openNotes(vault),
    openSettings(vault),
    openDisclosures(vault, isAnySpendRunning),
    listAccounts(),
  ]);
  const accounts = signal(accountList);
  const enclaves = new EnclaveLog();
  let selectedId: string | undefined;

  const ownAddresses = new Map<string, PublicAddress>();
  const listAddresses = async (codeReader: PageWallet): Promise<ReadonlyMap<string, PublicAddress>> => {
    const addresses = new Map(await people.addresses(codeReader));
    for (const { id } of accounts.value) {
      if (!ownAddresses.has(id)) {
        // A damaged or removed account has no address. Transfers to it appear as ordinary payments.
        const code = await vault.addressOf(id, network).catch(() => undefined);
        const content = code === undefined ? undefined : await codeReader.readCode(code);
        // The account may have opened in the meantime, and its wallet has the address that screens display.
        if (content?.kind === "publicAddress" && !ownAddresses.has(id)) ownAddresses.set(id, content.address);
      }
      const address = ownAddresses.get(id);
      if (address !== undefined) addresses.set(id, address);
    }
    return addresses;
  };

  const openAccounts = new OpenAccounts(async (account) => {
    const isSelected = () => selectedId === account.id;
    // A background sync must not join, and then fail, the selected account's use of a device.
    const gate: DeviceGate = async (...request) => {
      if (!isSelected())
        throw new SdkError("DeviceNotConnected", "only the selected account uses the Ledger device");
      return deviceGate(...request);
    };
    const name = `${account.id} ${network.chainId}`;
    const { resyncCount } = (await openAccountRecord(vault, name)).value.value;
    const opened = await vault.openWallet(account.id, {
      resyncCount,
      network,
      moveToFog: await findAcceptedFog(vault, network),
      history: "paged",
      connect: {
        ...createConnectOptions(network),
        // The main network is never reset, so its users are spared the extra request in each sync.
        detectRemoteReverts: networkKind(network) !== "main",
        onEnclave: (check) => enclaves.note(check),
      },
      ...(account.isLedgerDevice ? { deviceGate: gate } : {}),
    });
    ownAddresses.set(account.id, opened.address);
    return AccountTracker.open({
      account,
      vault,
      wallet: opened,
      notes,
      contacts: people.all,
      accounts,
      addresses: () => listAddresses(opened),
      isSelected,
      name,
      resyncCount,
      onChainChange: () => {
        // If this fails, Home offers the resync, and the next sync retries it.
        if (isDevnet(network)) void resync(account.id).catch(() => {});
      },
      isWatched: device.isWatched,
      onSync: () => {
        for (const host of enclaves.askedHosts(network)) disclosures.note("sync", host);
      },
    }).catch((error: unknown) => {
      // The wallet has not changed anything, and the first error is the one to report.
      void opened.close().catch(() => {});
      throw error;
    });
  });
  const resync = async (id: string): Promise<void> => {
    const tracker = openAccounts.trackers.find(({ account }) => account.id === id);
    if (tracker === undefined) return;
    const { chainId } = network;
    const { isWatched, scanStart } = tracker.account;
    // The new chain can have funds before the block at which the old scan started.
    if (isWatched && scanStart?.chainId === chainId)
      await vault.setScanStart(id, { chainId, firstBlock: 0n });
    await tracker.retireStore();
    await refreshAccounts();
  };
  const select = async (account: VaultAccount): Promise<OpenAccount> => {
    const wasOpen = openAccounts.byId.value.has(account.id);
    const tracker = await openAccounts.open(account);
    selectedId = account.id;
    device.lastAccount = account.id;
    wallet = tracker.account.wallet;
    if (wasOpen) tracker.wake();
    return { ...tracker.account, ...account };
  };

  const lastUsedFirst = accountList.toSorted(
    (a, b) => +(b.id === device.lastAccount) - +(a.id === device.lastAccount),
  );
  const account = signal(await firstThatOpens(lastUsedFirst, select));

  let reopening: ReturnType<typeof setTimeout> | undefined;
  const scheduleWatching = (delay = 0) => {
    clearTimeout(reopening);
    if (!isEnded) reopening = setTimeout(() => void watchAll(), delay);
  };
  const watchAll = async (): Promise<void> => {
    await openAccounts.retain(accounts.value);
    // Settings lists an account as not checked until it opens.
    for (const listed of accounts.value)
      await openAccounts.open(listed).catch(() => scheduleWatching(REOPEN_MS));
  };

  const reloadAccounts = async (): Promise<void> => {
    accounts.value = await listAccounts();
    scheduleWatching();
    const same = accounts.value.find(({ id }) => id === account.value.id);
    if (same !== undefined && needsRescan(account.value, same)) await chooseAccount(same.id);
    else if (same !== undefined) account.value = { ...account.value, ...same };
    else if (accounts.value.length > 0) await firstThatOpens(accounts.value, ({ id }) => chooseAccount(id));
  };
  let isEnded = false;
  let retry: ReturnType<typeof setTimeout> | undefined;
  /** Retries in the background after a failure, so that a removed account does not stay selected. */
  const refreshAccounts = (): Promise<void> =>
    reloadAccounts().catch((error: unknown) => {
      clearTimeout(retry);
      if (!isEnded) retry = setTimeout(refreshInBackground, REFRESH_RETRY_MS);
      throw error;
    });
  // `refreshAccounts` schedules its own retry.
  const refreshInBackground = () => void refreshAccounts().catch(() => {});
  const switches = new TaskQueue();
  const chooseAccount = (id: string): Promise<void> =>
    switches.run(async () => {
      const next = accounts.value.find((known) => known.id === id);
      if (next === undefined) return;
      if (id === account.value.id && !needsRescan(account.value, next)) return;
      account.value = await select(next);
    });

  const rate = followRate({ settings, disclosures, device });
  const stopReturning = device.onReturn(() => {
    for (const tracker of openAccounts.trackers) tracker.wake();
  });
  const stopLeaving = device.onLeave(() => {
    for (const tracker of openAccounts.trackers) void tracker.store();
    disclosures.storeWhenIdle();
  });
  let rereading: ReturnType<typeof setTimeout> | undefined;
  /** Reloads the user data of one kind, or all of it. It retries, so that another tab's settings always take effect. */
  const refreshData = (kind?: string): void => {
    const records = [people, notes, settings, disclosures, ...openAccounts.trackers];
    Promise.all(records.map((record) => record.refresh(kind)))
      .then(() => {
        if (openAccounts.trackers.some(({ account }) => account.isSuperseded())) refreshInBackground();
      })
      .catch(() => {
        clearTimeout(rereading);
        if (!isEnded) rereading = setTimeout(() => refreshData(), REREAD_MS);
      });
  };
  const end = async (): Promise<void> => {
    isEnded = true;
    clearTimeout(retry);
    clearTimeout(reopening);
    clearTimeout(rereading);
    stopWatching();
    stopReturning();
    stopLeaving();
    rate.close();
    disclosures.close();
    onLock();
    await openAccounts.close();
  };
  const stopWatching = vault.watch((change) => {
    if (change.type === "locked") void end();
    else if (change.type === "accounts") refreshInBackground();
    else refreshData(change.type === "data" ? change.kind : undefined);
  });

  scheduleWatching();
  return {
    openAccounts: openAccounts.byId,
    openAll: async () => {
      await watchAll();
      return [...openAccounts.byId.value.values()];
    },
    resync,
    ...{ vault, network, accounts, refreshAccounts, account, chooseAccount },
    ...{ people, notes, settings, disclosures, enclaves: enclaves.checks, rate: rate.value },
    lock: async () => {
      // Lock the vault even if the log cannot be stored.
      await disclosures.store().catch(() => {});
      await vault.lock();
    },
  };
}

/** Tries each account in turn, so that one damaged account does not block the rest. Throws the first error if all fail. */
async function firstThatOpens<T>(
  accounts: readonly VaultAccount[],
  open: (account: VaultAccount) => Promise<T>,
): Promise<T> {
  let failure: unknown;
  for (const account of accounts) {
    try {
      return await open(account);
    } catch (error) {
      failure ??= error;
    }
  }
  throw failure ?? new Error("the vault has no account");
}
