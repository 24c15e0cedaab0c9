import { sleep } from "@mobilecoin-ts/runtime";
import type { Network } from "@mobilecoin-ts/sdk";
import { toast } from "@mobilecoin-ts/ui";
import { beginWithNewest } from "@mobilecoin-ts/ui/newest-version";
import { type ReadonlySignal, signal } from "@preact/signals";
import type { ComponentChild } from "preact";
import { chosenNetwork, type NetworkResolution } from "../session/chosen-network.ts";
import { guardVault } from "../session/reload-guard.ts";
import { messages as startMessages } from "../start/messages.ts";
import type { Vault } from "../vault/index.ts";
import { type BrowserProblem, findBrowserProblem } from "./browser-support.ts";
import { lockWhenIdle } from "./idle-lock.ts";
import { messages } from "./messages.ts";
import { preloadWallet } from "./preload.ts";
import { startVault } from "./start-vault.ts";

export type Stage =
  | { readonly kind: "opening" }
  | { readonly kind: "locked"; readonly vault: Vault; readonly network: Network }
  | { readonly kind: "open"; readonly wallet: ComponentChild }
  | { readonly kind: "blocked"; readonly problem: BrowserProblem }
  | Exclude<NetworkResolution, { readonly kind: "ready" }>
  /** Startup failed, so the wallet cannot be shown. */
  | { readonly kind: "failed"; readonly error: unknown; readonly vault: Vault | undefined };

/** Tracks the app's lifecycle from page load to the unlocked wallet, and back to locked. */
export class AppStages {
  readonly #current = signal<Stage>({ kind: "opening" });
  readonly #network = signal<Network | undefined>(undefined);
  #vault: Vault | undefined;

  get current(): ReadonlySignal<Stage> {
    return this.#current;
  }

  /** The network in use, once it is known. */
  get network(): ReadonlySignal<Network | undefined> {
    return this.#network;
  }

  /** The vault, once it has started. */
  get vault(): Vault | undefined {
    return this.#vault;
  }

  /** Checks the browser, selects the app version and the network, and starts the vault. */
  start(): Promise<void> {
    return this.#orFail(async () => {
      const problem = findBrowserProblem();
      if (problem !== undefined) {
        this.#current.value = { kind: "blocked", problem };
        return;
      }
      await beginWithNewest();
      const resolution = await chosenNetwork();
      if (resolution.kind !== "ready") {
        this.#current.value = resolution;
        return;
      }
      // Parsing the network and starting the vault are both slow, so let the page respond to input in between.
      await sleep(0);
      this.#network.value = resolution.network;
      this.#vault = await startVault(resolution.network);
      guardVault(this.#vault, () => toast(startMessages.storageCleared.saveFirst));
      // These stages have no session to report the lock, and a vault in memory must be unlocked to be saved.
      this.#vault.watch(({ type }) => {
        if (type === "locked" && ["changed", "failed"].includes(this.#current.value.kind)) this.#lock();
      });
      this.#lock();
      // If this fails, unlocking reports the error.
      preloadWallet(this.#vault).catch(() => {});
    });
  }

  /** Opens the session. The vault must be unlocked and have an account. */
  open(): Promise<void> {
    return this.#orFail(async () => {
      const vault = this.#vault!;
      const network = this.#network.value!;
      this.#current.value = { kind: "opening" };
      const onLock = () => {
        stopIdleLock();
        stopFollowing();
        this.#lock();
      };
      const { followDevnet, openSession, recordNetwork, renderWallet } = await import("./unlocked.tsx");
      // Full storage or a damaged record must not prevent access to the accounts.
      const change = await recordNetwork(vault, network).catch(() => void toast(messages.networkNotSaved));
      if (change !== undefined) {
        this.#current.value = { kind: "changed", ...change };
        return;
      }
      const session = await openSession({ vault, network, onLock });
      const stopFollowing = followDevnet(session);
      const stopIdleLock = lockWhenIdle({
        limitMs: () => session.settings.values.value.lockAfterMinutes * 60_000 || undefined,
        lock: () => void session.lock(),
      });
      this.#current.value = { kind: "open", wallet: renderWallet(session) };
    });
  }

  #lock(): void {
    this.#current.value = { kind: "locked", vault: this.#vault!, network: this.#network.value! };
  }

  async #orFail(work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      this.#current.value = { kind: "failed", error, vault: this.#vault };
    }
  }
}
