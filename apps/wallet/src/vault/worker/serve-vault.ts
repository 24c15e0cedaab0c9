import { encodePrintable, mnemonicWords } from "@mobilecoin-ts/account";
import {
  indexedDbStore,
  listRestorableOutputs,
  memoryStore,
  type Network,
  type OpenWalletOptions,
  planScan,
  type Store,
} from "@mobilecoin-ts/sdk";
import { describeDeviceAddress } from "@mobilecoin-ts/sdk/ledger-device";
import { Link } from "@mobilecoin-ts/sdk/worker/link";
import { type MessageTarget, serveWallets } from "@mobilecoin-ts/sdk/worker/serve";
import type { DeviceGate } from "../device-gate.ts";
import { VaultError } from "../error.ts";
import { isSameVault, type VaultIdentity } from "../identity.ts";
import type { NewAccount, Passkey, ScanStart } from "../vault.ts";
import { Accounts } from "./accounts.ts";
import { readBackup, writeBackup } from "./backup-file.ts";
import { deviceSigner, readDeviceKeys } from "./device-signer.ts";
import type { HashCost } from "./keyring.ts";
import { MirroredStore, type VaultCopy } from "./mirrored-store.ts";
import { readPhrase } from "./phrase-reading.ts";
import { readStoreId } from "./store-id.ts";
import { readIdentity, readOrigin, readRevision } from "./stored-records.ts";
import { UserData } from "./user-data.ts";
import { locked, VaultLock } from "./vault-lock.ts";
import { VAULT_REQUEST } from "./vault-request.ts";

export interface ServeVaultOptions {
  readonly store: Store;
  readonly cost?: HashCost;
  /** The options shared by all wallets. See `serveWallets`. */
  readonly wallets?: Partial<OpenWalletOptions>;
  /** The target that receives the page's messages. */
  readonly scope?: MessageTarget;
}

/** The calls available to a page. They do not expose the keys, which stay inside `Accounts`. */
export type VaultCalls = ReturnType<typeof vaultCalls>;

/** Hosts the vault in this worker and opens wallets for its accounts. */
export function serveVault({ store, cost, wallets, scope = globalThis }: ServeVaultOptions): void {
  const mirrored = new MirroredStore(store);
  const lock = new VaultLock(mirrored, cost);
  const accounts = new Accounts(lock);
  let deviceGate: DeviceGate | undefined;
  const calls = vaultCalls(mirrored, lock, accounts, wallets, (gate) => {
    deviceGate = gate;
  });
  scope.addEventListener("message", ({ data, ports: [port] }) => {
    if (data === VAULT_REQUEST && port !== undefined) new Link(port, () => calls);
  });
  serveWallets(
    // A string names one of the vault's accounts. Gift previews pass the keys of a temporary account instead.
    async ({ account, network }) => {
      if (typeof account !== "string") return { ...wallets, account };
      const scan =
        typeof network === "string" ? {} : await accounts.readScanOptions(account, network.chainId);
      const device = await accounts.deviceAccount(
        account,
        typeof network === "string" ? undefined : network.fog,
      );
      if (device === undefined)
        return { ...wallets, ...scan, account: await accounts.walletAccount(account) };
      return {
        ...wallets,
        ...scan,
        account: device.account,
        ...(deviceGate && { signer: deviceSigner(deviceGate, device) }),
      };
    },
    scope,
  );
}

function vaultCalls(
  store: MirroredStore,
  lock: VaultLock,
  accounts: Accounts,
  wallets: ServeVaultOptions["wallets"],
  setDeviceGate: (gate: DeviceGate) => void,
) {
  const userData = new UserData(lock);
  const selectConnection = (network: Network) => ({
    network: wallets?.network ?? network,
    connect: wallets?.connect ?? {},
  });
  return {
    exists: () => lock.exists(),
    create: (password: string) => lock.create(password),
    unlock: (password: string) => lock.unlock(password),
    confirm: (password: string) => lock.confirm(password),
    changePassword: (current: string, next: string) => lock.changePassword(current, next),
    identity: () => readIdentity(store),
    origin: () => readOrigin(store),
    erase: async () => {
      // Only an unlocked tab is tied to one vault. A locked tab sees whichever vault is stored at the moment.
      if (!lock.isOpen) throw locked();
      const erased = await readIdentity(store);
      await store.erase(erased);
      lock.close();
      return erased;
    },
    revision: () => readRevision(store),
    makeRoom: async (target: VaultIdentity, revision: string) => {
      if (isSameVault(await readIdentity(store), target) && (await readRevision(store)) !== revision)
        throw new VaultError("AccountsChanged", "an account was added in another tab: warn the user again");
      await store.makeRoom(target);
      lock.close();
    },

    passkey: () => lock.passkey(),
    addPasskey: (password: string, passkey: Passkey, secret: Uint8Array) =>
      lock.addPasskey(password, passkey, secret),
    removePasskey: () => lock.removePasskey(),
    unlockWithPasskey: (secret: Uint8Array) => lock.unlockWithPasskey(secret),

    mirror: async () => {
      if (lock.isOpen) await store.mirror();
    },
    isCleared: () => store.isCleared(),
    watchCopy: (onChange: (copy: VaultCopy | undefined) => void) => store.watch(onChange),
    adopt: (copy: VaultCopy) => store.adopt(copy),
    saveToStorage: () => store.save(),

    accounts: () => accounts.list(),
    addressOf: async (id: string, fog: Network["fog"]) =>
      encodePrintable({ kind: "publicAddress", address: await accounts.address(id, fog) }),
    describeDeviceAddress: async (id: string, fog: Network["fog"]) =>
      describeDeviceAddress(await accounts.address(id, fog)),
    readDeviceKeys,
    setDeviceGate,
    addAccount: (account: NewAccount) => accounts.add(account),
    planScan: (network: Network, since: string, signal: AbortSignal) =>
      planScan({ ...selectConnection(network), since, signal }),
    setScanStart: (id: string, start: ScanStart) => accounts.setScanStart(id, start),
    listRestorableOutputs: async (id: string, network: Network) =>
      listRestorableOutputs({ ...selectConnection(network), account: await accounts.walletAccount(id) }),
    renameAccount: (id: string, name: string) => accounts.rename(id, name),
    removeAccount: async (id: string, password: string) => {
      await lock.confirm(password);
      await accounts.remove(id);
    },
    words: async (id: string, password: string) => {
      await lock.confirm(password);
      return accounts.words(id);
    },
    checkWords: (id: string, words: ReadonlyMap<number, string>) => accounts.checkWords(id, words),

    readData: (kind: string) => userData.read(kind),
    writeData: (kind: string, json: string | undefined) => userData.write(kind, json),
    replaceData: (kind: string, seen: string | undefined, json: string | undefined) =>
      userData.replace(kind, seen, json),

    readStoreId: async (name: string) => {
      if (wallets?.store !== undefined) return readStoreId(wallets.store);
      const walletStore = indexedDbStore(name);
      return readStoreId(walletStore).finally(() => walletStore.close());
    },

    backup: async () => writeBackup(await lock.export()),
    restore: async (file: Uint8Array, password: string) => {
      const records = readBackup(file);
      const copy = new VaultLock(memoryStore());
      await copy.import(records, password);
      // Fail before writing anything if the backup's accounts are damaged.
      await new Accounts(copy).list();
      if (!lock.isOpen) return lock.import(records, password);
      await accounts.addFrom(new Accounts(copy));
      await userData.addFrom(new UserData(copy));
    },

    wordList: () => mnemonicWords(),
    readPhrase: async (text: string) => readPhrase(text),
  };
}
