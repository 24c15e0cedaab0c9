import type { LedgerStatus, LedgerTransport } from "@mobilecoin-ts/sdk/ledger-device";
import { SdkError } from "@mobilecoin-ts/sdk/worker";
import { type ReadonlySignal, signal } from "@preact/signals";
import { DeviceAccessError } from "../errors/transfers/failure.ts";
import type { DeviceConnection, DeviceGate } from "../vault/device-gate.ts";

/** The lock that a tab holds while it talks to a device, which cannot serve two tabs at a time. */
const DEVICE_LOCK = "mobilecoin-wallet ledger device";

type Operation = Parameters<DeviceGate>[1];

export interface DevicePort {
  /** Lets the user choose a device, if necessary. */
  readonly choose: () => Promise<void>;
  /** Opens the chosen device without prompting the user. */
  readonly connect: () => Promise<LedgerTransport>;
}

/**
 * Decides when the worker may use a Ledger device. Only an action that the user started can open the browser's device
 * chooser or wait for the user. After such an action succeeds, syncs can also request key images, until the first time
 * that the device does not provide them immediately.
 */
export class DeviceAccess {
  readonly #port: DevicePort;
  readonly #status = signal<LedgerStatus>({ kind: "idle" });
  /** Controls the action that the user started, such as a payment. It can involve several operations. */
  #action: AbortController | undefined;
  #allowsBackground = false;
  /** The number of operations that use or wait for the device on the user's behalf. A sync can join an action. */
  #operations = 0;

  constructor(port: DevicePort) {
    this.#port = port;
  }

  /** The progress of the current action's operation. Background operations are not reported. */
  get status(): ReadonlySignal<LedgerStatus> {
    return this.#status;
  }

  /**
   * Runs a user's action with access to the device. Call it from a click, which the device chooser requires.
   *
   * @throws the first device error during the action, even if `work` ignores it as a sync does
   */
  async use<T>(work: () => Promise<T>): Promise<T> {
    this.cancel();
    const action = new AbortController();
    this.#action = action;
    try {
      await this.#port.choose();
      const result = await work();
      action.signal.throwIfAborted();
      return result;
    } catch (error) {
      action.signal.throwIfAborted();
      throw error;
    } finally {
      if (this.#action === action) this.#action = undefined;
    }
  }

  /** Cancels the current action, if any. */
  cancel(): void {
    this.#action?.abort(new DeviceAccessError("deviceCanceled"));
  }

  readonly gate: DeviceGate = async (kind, operation) => {
    if (this.#action !== undefined) return this.#runForUser(this.#action, operation);
    if (kind !== "keyImages" || !this.#allowsBackground) throw notInUse();
    return this.#runInBackground(operation);
  };

  async #runForUser(action: AbortController, operation: Operation): Promise<void> {
    const { signal } = action;
    const { connect } = this.#port;
    signal.throwIfAborted();
    let isRunning = true;
    const onStatus = (status: LedgerStatus) => {
      if (isRunning) this.#status.value = status;
    };
    // An operation that has to wait must not replace the prompt of the one that is using the device.
    if (this.#operations++ === 0) onStatus({ kind: "connecting" });
    this.#allowsBackground = false;
    try {
      await navigator.locks.request(DEVICE_LOCK, { signal }, () => {
        onStatus({ kind: "connecting" });
        return run(operation, { connect, onStatus, signal });
      });
      this.#allowsBackground = true;
    } catch (error) {
      // End the whole action, so that its next operation does not prompt the user again.
      action.abort(error);
      throw error;
    } finally {
      isRunning = false;
      if (--this.#operations === 0) this.#status.value = { kind: "idle" };
    }
  }

  async #runInBackground(operation: Operation): Promise<void> {
    const { connect } = this.#port;
    const controller = new AbortController();
    const onStatus = (status: LedgerStatus) => {
      if (status.kind === "approveSync") controller.abort(notInUse());
    };
    await navigator.locks.request(DEVICE_LOCK, { ifAvailable: true }, async (lock) => {
      if (lock === null) throw notInUse();
      this.#allowsBackground = false;
      await run(operation, { connect, onStatus, signal: controller.signal });
      this.#allowsBackground = true;
    });
  }
}

/** Runs an operation, and closes the device afterwards even if locking the wallet has terminated the worker. */
async function run(operation: Operation, connection: DeviceConnection): Promise<void> {
  const open = new Set<LedgerTransport>();
  const close = async (transport: LedgerTransport) => {
    if (open.delete(transport)) await transport.close();
  };
  const connect: DevicePort["connect"] = async () => {
    const transport = await connection.connect();
    open.add(transport);
    return { exchange: (apdu) => transport.exchange(apdu), close: () => close(transport) };
  };
  try {
    await operation({ ...connection, connect });
  } finally {
    await Promise.allSettled([...open].map(close));
  }
}

function notInUse(): SdkError {
  return new SdkError("DeviceNotConnected", "the Ledger device is used only at the user's request");
}
