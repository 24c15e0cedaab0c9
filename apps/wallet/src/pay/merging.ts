import type { PageWallet } from "@mobilecoin-ts/sdk/worker";
import { type ReadonlySignal, signal } from "@preact/signals";
import type { DeviceAccess } from "../device-access/device-access.ts";
import { type FailureReason, failureReasonOf } from "../errors/transfers/failure.ts";

/** The progress of merging an account's outputs. */
export type MergeState =
  | { readonly is: "idle" }
  /** `done` is the number of confirmed steps, and `left` is the number of pending and remaining ones. */
  | { readonly is: "merging"; readonly done: number; readonly left: number; readonly isStopping: boolean }
  /** Completed steps remain merged, and merging can be resumed. */
  | { readonly is: "stopped"; readonly done: number }
  | { readonly is: "merged" }
  | { readonly is: "failed"; readonly done: number; readonly reason: FailureReason };

/** Returns the number of steps that all attempts at an unfinished merge have completed. */
export function completedSteps(state: MergeState): number {
  return "done" in state ? state.done : 0;
}

/** Returns whether merging was stopped or failed only after all of the `planned` steps were completed. */
export function hasCompletedPlan(state: MergeState, planned: number): boolean {
  return (state.is === "stopped" || state.is === "failed") && state.done >= planned;
}

/** Merges small outputs step by step until an amount can be sent in one payment. */
export class Merging {
  readonly #wallet: Pick<PageWallet, "merge">;
  readonly #device: Pick<DeviceAccess, "use"> | undefined;
  readonly #state = signal<MergeState>({ is: "idle" });

  /** @param device the Ledger device that signs for the account, if any */
  constructor(wallet: Pick<PageWallet, "merge">, device?: Pick<DeviceAccess, "use">) {
    this.#wallet = wallet;
    this.#device = device;
  }

  get state(): ReadonlySignal<MergeState> {
    return this.#state;
  }

  /**
   * Merges until the goal is reached, and reports progress and failures through `state`.
   *
   * @param maxFee the fee per step that was shown to the user
   * @param maxSteps the number of steps that was shown to the user. More steps need another review.
   * @param outputs the maximum number of outputs that may hold the amount afterwards. Defaults to the most that one
   * payment can spend.
   */
  async run(goal: {
    readonly amount: bigint;
    readonly tokenId: bigint;
    readonly maxFee: bigint;
    readonly maxSteps?: number;
    readonly outputs?: number;
  }): Promise<void> {
    const { maxFee, maxSteps = Number.POSITIVE_INFINITY, ...target } = goal;
    let done = completedSteps(this.#state.value);
    let sent = done;
    let total = done + 1;
    let failure: FailureReason | undefined;
    const isStopping = () => this.#state.value.is === "merging" && this.#state.value.isStopping;
    const showProgress = () =>
      this.#setState({ is: "merging", done, left: total - done, isStopping: isStopping() });
    const fail = (error: unknown) => {
      failure ??= failureReasonOf(error);
    };
    const confirmations: Promise<void>[] = [];

    /** Returns whether the goal was reached. It does not wait for a step's confirmation, so that a round shares one wait. */
    const approveSteps = async () => {
      for await (const step of this.#wallet.merge(target, { maxFee })) {
        if (isStopping() || sent >= maxSteps) return false;
        if (failure !== undefined) return false;
        total = sent + step.stepsLeft;
        showProgress();
        const payment = await step.approve();
        sent += 1;
        const countConfirmed = () => {
          done += 1;
          showProgress();
        };
        confirmations.push(payment.confirmed().then(countConfirmed, fail));
      }
      return true;
    };
    // An expired step is signed again, so the device stays in use until all have ended.
    const merge = () => approveSteps().finally(() => Promise.all(confirmations));

    showProgress();
    const isMerged = await (this.#device?.use(merge) ?? merge()).catch(fail);
    if (failure !== undefined) this.#setState({ is: "failed", done, reason: failure });
    // If the user left during the last step, the payment that needed the merge must not continue.
    else this.#setState(isMerged && !isStopping() ? { is: "merged" } : { is: "stopped", done });
  }

  /** Sends no further step, and stops once the pending ones have ended. */
  stop(): void {
    const state = this.#state.value;
    if (state.is === "merging") this.#setState({ ...state, isStopping: true });
  }

  #setState(state: MergeState): void {
    this.#state.value = state;
  }
}
