import type { PageWallet } from "@mobilecoin-ts/sdk/worker";
import { type ReadonlySignal, signal } from "@preact/signals";
import type { ProviderUse } from "../../vault/records/network-record.ts";
import type { VaultAccount } from "../../vault/vault.ts";

export interface ScanState {
  /** A finished scan is `complete` until the user has seen the result. */
  readonly status: "idle" | "running" | "paused" | "failed" | "complete";
  /** The number of blocks scanned and the total, once the scan has reported them. */
  readonly progress?: { readonly blocks: bigint; readonly of: bigint } | undefined;
}

type ScannedWallet = Pick<PageWallet, "recover">;

const scans = new WeakMap<ScannedWallet, RecoveryScan>();

/** Controls a wallet's recovery scan. The SDK stores the scan position, so an interrupted scan continues from there. */
export class RecoveryScan {
  readonly #wallet: ScannedWallet;
  readonly #state = signal<ScanState>({ status: "idle" });
  #controller: AbortController | undefined;

  private constructor(wallet: ScannedWallet) {
    this.#wallet = wallet;
  }

  /** Returns the wallet's scan, which keeps running while the user visits other pages. */
  static of(wallet: ScannedWallet): RecoveryScan {
    const scan = scans.get(wallet) ?? new RecoveryScan(wallet);
    scans.set(wallet, scan);
    return scan;
  }

  get state(): ReadonlySignal<ScanState> {
    return this.#state;
  }

  /** Starts or resumes the scan. Resolves when it completes, fails or is paused. */
  async start(firstBlock?: bigint): Promise<void> {
    if (this.#state.value.status === "running") return;
    this.#controller = new AbortController();
    const { signal } = this.#controller;
    const update = (change: Partial<ScanState>) => {
      // A paused run can still deliver messages from the worker after the next run has started.
      if (!signal.aborted) this.#state.value = { ...this.#state.value, ...change };
    };
    update({ status: "running" });
    const skipped = firstBlock ?? 0n;
    try {
      await this.#wallet.recover({
        firstBlock,
        signal,
        onProgress: ({ blocks, of }) => update({ progress: { blocks: blocks - skipped, of: of - skipped } }),
      });
      update({ status: "complete", progress: undefined });
    } catch {
      update({ status: "failed" });
    }
  }

  acknowledge(): void {
    if (this.#state.value.status === "complete") this.#state.value = { status: "idle" };
  }

  pause(): void {
    if (this.#state.value.status !== "running") return;
    this.#controller?.abort();
    this.#state.value = { ...this.#state.value, status: "paused" };
  }
}

/** A reason to offer a scan. Dismissing the offer stores its `key`. */
interface ScanReason {
  readonly kind: "restored" | "providerChanged";
  readonly key: string;
}

/** Returns why an account may have funds that Fog cannot find, or undefined if there is no known reason. */
export function scanReason(
  { id, createdAt, provenAt }: Pick<VaultAccount, "id" | "createdAt" | "provenAt">,
  { changes }: Pick<ProviderUse, "changes">,
): ScanReason | undefined {
  if (changes > 0n) return { kind: "providerChanged", key: `${id} ${changes}` };
  // Only an account that was restored from its phrase is verified at the moment it is added.
  return provenAt === createdAt ? { kind: "restored", key: id } : undefined;
}
