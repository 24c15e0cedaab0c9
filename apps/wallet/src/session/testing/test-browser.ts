import { generateMnemonic } from "@mobilecoin-ts/account";
import { type FogAccess, type LedgerAccess, mainnet, memoryStore, type Store } from "@mobilecoin-ts/sdk";
import { onTestFinished } from "vitest";
import type { DeviceGate } from "../../vault/device-gate.ts";
import type { PageVault } from "../../vault/page-vault.ts";
import { openTab } from "../../vault/testing/open-tab.ts";
import type { Device } from "../device.ts";
import { openSession } from "../open-session.ts";

export const PASSWORD = "test password";

/** A browser profile with one account, whose tabs share their storage and use an in-memory ledger. */
export class TestBrowser {
  readonly words: string;
  readonly #ledger: LedgerAccess | FogAccess;
  readonly #vaultStore = memoryStore();
  #walletRecords = memoryStore();
  /** Open tabs share this store, so they too lose its records. */
  readonly #walletStore: Store = {
    get: (name) => this.#walletRecords.get(name),
    names: (prefix) => this.#walletRecords.names(prefix),
    update: (name, change) => this.#walletRecords.update(name, change),
    close: async () => {},
  };

  constructor(ledger: LedgerAccess | FogAccess, words: string = generateMnemonic()) {
    this.#ledger = ledger;
    this.words = words;
  }

  /** Creates the vault from another browser's backup. */
  async restore(backup: Uint8Array): Promise<void> {
    const vault = await openTab(this.#vaultStore, this.#walletStore, this.#ledger);
    await vault.restore(backup, PASSWORD);
    await vault.lock();
  }

  /** Discards the SDK's store but keeps the vault, which is the state after saving a wallet whose storage was cleared. */
  loseWalletStore(): void {
    this.#walletRecords = memoryStore();
  }

  /** Opens the vault in a new tab, without a session. It is locked when the test finishes. */
  async openVault(): Promise<PageVault> {
    const vault = await openTab(this.#vaultStore, this.#walletStore, this.#ledger);
    onTestFinished(() => vault.lock());
    if (await vault.exists()) await vault.unlock(PASSWORD);
    else {
      await vault.create(PASSWORD);
      await vault.addAccount({ name: "Alice", words: this.words });
    }
    return vault;
  }

  async openTab(options: { readonly deviceGate?: DeviceGate } = {}) {
    const listeners = { onReturn: () => {}, onLeave: () => {} };
    const subscribe = (name: keyof typeof listeners) => (listener: () => void) => {
      listeners[name] = listener;
      return () => {};
    };
    const device: Device = {
      ...{ isWatched: () => true, lastAccount: undefined },
      ...{ onReturn: subscribe("onReturn"), onLeave: subscribe("onLeave") },
    };
    const locks: number[] = [];
    const vault = await this.openVault();
    const session = await openSession({
      ...options,
      vault,
      network: mainnet,
      onLock: () => locks.push(1),
      device,
    });
    return {
      ...{ session, locks, words: this.words, store: this.#walletStore },
      returnToTab: () => listeners.onReturn(),
      leaveTab: () => listeners.onLeave(),
    };
  }
}
