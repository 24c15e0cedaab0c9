/**
 * Distinguishes a frozen enclave from a busy one. Neither responds, because a call can occupy the enclave's main thread
 * for minutes, but only a busy one has a pending call and uses CPU time.
 *
 * The limits count checks instead of measuring time, so they do not advance while the host itself is suspended.
 */
import { readFileSync } from "node:fs";

export const CHECK_INTERVAL_MS = 1_000;

/** The number of checks without a response after which an enclave is reported as silent, and after which it is stopped. */
const LIMITS = {
  idle: { report: 5, stop: 60 },
  // The second limit ends an endless loop.
  busy: { report: 60, stop: 3_600 },
} as const;

export class Watchdog {
  #silentChecks = 0;
  #idleChecks = 0;
  #cpuTime: number | undefined;

  /** Whether the enclave has not responded for so long that its server should get no requests. */
  get isSilent(): boolean {
    return this.#idleChecks > LIMITS.idle.report || this.#silentChecks > LIMITS.busy.report;
  }

  recordResponse(): void {
    this.#silentChecks = 0;
    this.#idleChecks = 0;
  }

  /**
   * Records a check, and returns the reason to stop the enclave, if there is one.
   *
   * @param cpuTime The enclave's CPU time in any unit. If it is unknown, a pending call is assumed to be advancing.
   */
  check(hasPendingCall: boolean, cpuTime: number | undefined): string | undefined {
    const isBusy = hasPendingCall && (cpuTime === undefined || cpuTime !== this.#cpuTime);
    this.#cpuTime = cpuTime;
    this.#silentChecks++;
    this.#idleChecks = isBusy ? 0 : this.#idleChecks + 1;
    if (this.#idleChecks <= LIMITS.idle.stop && this.#silentChecks <= LIMITS.busy.stop) return undefined;
    return `it was stopped, because it had not responded for ${this.#silentChecks - 1} seconds`;
  }
}

/** Returns a process's CPU time in clock ticks, or undefined if the system does not report it. */
export function readCpuTime(pid: number | undefined): number | undefined {
  try {
    // The fields follow the program's name, which may contain spaces.
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    const [user, system] = stat
      .slice(stat.lastIndexOf(")") + 2)
      .split(" ")
      .slice(11);
    // Starting an enclave takes CPU time, so zero means that it is not counted.
    return Number(user) + Number(system) || undefined;
  } catch {
    // Only Linux has this file.
    return undefined;
  }
}
