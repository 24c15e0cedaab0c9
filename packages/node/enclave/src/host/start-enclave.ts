import { dirname } from "node:path";
import { type AttestationRoot, type Measurement, simulatedMeasurement } from "@mobilecoin-ts/attestation";
import type { AnyCalls, EnclaveCalls, EnclaveDeclaration } from "../declaration.ts";
import { EnclaveError } from "../error.ts";
import { decodeFrame, encodeFrame, type Frame } from "../frame.ts";
import { decodeFailure, startSettingsCodec } from "../settings.ts";
import type { LogLevel } from "../trusted/environment.ts";
import type { EnclaveBundle } from "./bundle.ts";
import {
  type ChannelEvents,
  type EnclaveChannel,
  loopbackChannel,
  processChannel,
  workerChannel,
} from "./channel.ts";
import { loadOrCreateSealRoot } from "./seal-root.ts";
import { CHECK_INTERVAL_MS, Watchdog } from "./watchdog.ts";

const LOG_LEVELS: readonly LogLevel[] = ["debug", "info", "warn", "error"];

const EMPTY = new Uint8Array(0);

/**
 * The maximum number of pending calls of one name. Beyond it, the host must queue or reject requests. Each name has its
 * own limit, so that a flood of handshakes cannot make a call such as `formBlock` fail.
 */
const MAX_CALLS = 4096;

/**
 * The startup timeout. It is long enough for a multi-gigabyte SGX enclave or a busy machine. A failed enclave exits, so
 * the host detects the failure without waiting for the timeout.
 */
const START_TIMEOUT_MS = 300_000;

/** The way in which Gramine is started. */
export interface GramineCommand {
  /** The command that runs the bundle's manifest, such as `gramine-sgx NAME`. */
  readonly command: readonly [string, ...string[]];
  /** The manifest that the command loads. If it is set, `EnclaveProgram.start` checks its bundle and size. */
  readonly manifestFile?: string;
}

/** The way in which an enclave is run. */
export type EnclaveMode =
  | { readonly kind: "worker" }
  | { readonly kind: "process" }
  /** An enclave on SGX hardware. */
  | ({ readonly kind: "gramine" } & GramineCommand)
  /** A simulated enclave under Gramine, without SGX. */
  | ({ readonly kind: "gramine-direct" } & GramineCommand);

/** An enclave's identity as it appears in reports. */
export interface StatedEnclave extends Measurement {
  readonly productId: number;
  readonly securityVersion: number;
}

export interface StartEnclaveOptions {
  readonly mode: EnclaveMode;
  /** The directory that stores a simulated enclave's substitute for the CPU sealing key. Not used on hardware. */
  readonly sealFolder?: string;
  /** The development root that a simulated enclave's evidence chains to. Not used on hardware. */
  readonly root?: AttestationRoot;
  /** The identity to put in reports instead of the actual measurement. Applies only to simulated enclaves. */
  readonly statedAs?: StatedEnclave;
  /** Whether to report a debug enclave, which verifiers reject. Applies only to simulated enclaves. */
  readonly debug?: boolean;
  /** The number of worker threads for the enclave's tasks. If 0, tasks run in the enclave's main thread. */
  readonly workers?: number;
  /** Whether to probe the enclave every second, and to stop it if it is frozen, which `onExit` then reports. */
  readonly stopsIfFrozen?: boolean;
  /** Called with each line that the enclave logs. */
  readonly onLog?: (level: LogLevel, text: string) => void;
  /** Called if the enclave exits without having been closed. */
  readonly onExit?: (reason: string) => void;
  /** Called with the payload of every frame that crosses the boundary. Tests use it to check what a host can see. */
  readonly observe?: (direction: "in" | "out", name: string, payload: Uint8Array) => void;
}

/** The host's handle to a running enclave. */
export interface RunningEnclave<Declaration> extends AsyncDisposable {
  readonly calls: EnclaveCalls<Declaration>;
  /** The measurement of a simulated enclave. Undefined on hardware, where the report contains the measurement. */
  readonly measurement: Measurement | undefined;
  /**
   * Returns the quote of the enclave's latest report. This is needed on hardware, where only the enclave can obtain a
   * quote.
   *
   * @throws EnclaveError `CallFailed` with the remote code `Evidence` if the enclave has not created a report or is
   * simulated.
   */
  quote(): Promise<Uint8Array>;
  /** Returns whether the enclave has stopped responding. It is always false without `stopsIfFrozen`. */
  isSilent(): boolean;
  close(): Promise<void>;
}

interface PendingCall {
  readonly name: string;
  /** Settles the call with a view of its response. */
  readonly respond: (response: Uint8Array) => void;
  readonly reject: (error: EnclaveError) => void;
}

/**
 * Starts an enclave and waits until it accepts calls.
 *
 * @param bundle The program to run. On hardware, the signed manifest determines the program instead.
 * @throws EnclaveError `StartFailed` if the enclave reports a startup failure or is not ready within five minutes.
 */
export async function startEnclave<const Calls extends AnyCalls>(
  declaration: EnclaveDeclaration<Calls>,
  bundle: EnclaveBundle,
  options: StartEnclaveOptions,
): Promise<RunningEnclave<EnclaveDeclaration<Calls>>> {
  const host = new EnclaveHost(declaration, options);
  const measurement = simulationOf(declaration, bundle, options);
  await host.start(bundle, measurement);
  return {
    calls: host.calls(),
    measurement,
    quote: () => host.quote(),
    isSilent: () => host.watchdog.isSilent,
    close: () => host.close(),
    [Symbol.asyncDispose]: () => host.close(),
  };
}

function simulationOf(
  { productId }: EnclaveDeclaration,
  { sha256 }: EnclaveBundle,
  { mode, statedAs }: StartEnclaveOptions,
): Measurement | undefined {
  return mode.kind === "gramine" ? undefined : (statedAs ?? simulatedMeasurement(sha256, productId));
}

class EnclaveHost<Calls extends AnyCalls> {
  readonly watchdog = new Watchdog();
  readonly #declaration: EnclaveDeclaration<Calls>;
  readonly #options: StartEnclaveOptions;
  readonly #waiting = new Map<number, PendingCall>();
  readonly #pendingByName = new Map<string, number>();
  #channel: EnclaveChannel | undefined;
  #ready: { readonly resolve: () => void; readonly reject: (error: EnclaveError) => void } | undefined;
  #ended: string | undefined;
  #closing = false;
  #watching: NodeJS.Timeout | undefined;
  #next = 1;

  constructor(declaration: EnclaveDeclaration<Calls>, options: StartEnclaveOptions) {
    this.#declaration = declaration;
    this.#options = options;
  }

  async start(bundle: EnclaveBundle, measurement: Measurement | undefined): Promise<void> {
    const ready = new Promise<void>((resolve, reject) => {
      this.#ready = { resolve, reject };
    });
    // Avoid an unhandled rejection if opening the enclave fails before `ready` is awaited.
    ready.catch(() => undefined);
    const timer = setTimeout(() => {
      this.#ready?.reject(this.#startFailed(`it was not ready within ${START_TIMEOUT_MS / 1000} s`));
    }, START_TIMEOUT_MS);
    try {
      this.#channel = await this.#open(bundle);
      this.#send({ kind: "start", id: 0, name: "", payload: this.#settings(measurement) });
      await ready;
    } catch (error) {
      await this.close();
      throw error;
    } finally {
      clearTimeout(timer);
    }
    if (this.#options.stopsIfFrozen && this.#ended === undefined) this.#watch();
  }

  #watch(): void {
    let isProbing = false;
    const check = (): void => {
      const hasPendingCall = this.#waiting.size > Number(isProbing);
      const reason = this.watchdog.check(hasPendingCall, this.#channel?.readCpuTime?.());
      if (reason !== undefined) {
        this.#end(reason);
        void this.#channel?.close();
      } else if (!isProbing) {
        isProbing = true;
        // Every program responds to this request in any state, and a failure is a response too.
        void Promise.allSettled([this.quote()]).then(() => {
          isProbing = false;
        });
      }
    };
    this.#watching = setInterval(check, CHECK_INTERVAL_MS).unref();
  }

  #open({ file }: EnclaveBundle): EnclaveChannel | Promise<EnclaveChannel> {
    const events: ChannelEvents = {
      onFrame: (bytes) => this.#receive(bytes),
      onEnd: (reason) => this.#end(reason),
    };
    const { mode } = this.#options;
    switch (mode.kind) {
      case "worker":
        return workerChannel(file, events);
      case "process":
        return processChannel(file, events);
      case "gramine-direct":
      case "gramine":
        return loopbackChannel(mode.command, events, undefined, dirname(file));
    }
  }

  #settings(measurement: Measurement | undefined): Uint8Array {
    const { workers = 0, root, sealFolder, debug = false } = this.#options;
    if (measurement === undefined) return startSettingsCodec.encode({ workers, simulated: undefined });
    if (root?.kind !== "development" || sealFolder === undefined) {
      throw this.#startFailed(
        "a simulated enclave needs a directory for its sealing key and a development root for its evidence",
      );
    }
    const { productId, securityVersion } = this.#declaration;
    const sealRoot = loadOrCreateSealRoot(sealFolder);
    const simulated = { productId, securityVersion, ...measurement, debug, sealRoot, root: root.der };
    return startSettingsCodec.encode({ workers, simulated });
  }

  #startFailed(reason: string): EnclaveError {
    return new EnclaveError("StartFailed", `the ${this.#declaration.name} enclave did not start: ${reason}`);
  }

  /** Returns an object with one method for each declared call. */
  calls(): EnclaveCalls<EnclaveDeclaration<Calls>> {
    const entries = Object.entries(this.#declaration.calls).map(
      ([name, { input, output, maxInput, maxOutput, isTransient }]) => {
        const decode = (response: Uint8Array): unknown => {
          if (response.length > maxOutput) throw tooLarge(`output of ${name}`, response.length, maxOutput);
          // Only the codec of a transient call is known to decode to copies.
          return output.decode(isTransient ? response : response.slice());
        };
        const invoke = async (value: unknown): Promise<unknown> => {
          const payload = input.encode(value);
          if (payload.length > maxInput) throw tooLarge(`input of ${name}`, payload.length, maxInput);
          // Another call's codec may return bytes that the caller still uses.
          return await this.#call("call", name, isTransient ? payload : new Uint8Array(payload), decode);
        };
        return [name, invoke];
      },
    );
    return Object.fromEntries(entries);
  }

  quote(): Promise<Uint8Array> {
    return this.#call("quote", "quote", EMPTY, (response) => response.slice());
  }

  /** Sends a call, and frees `payload`. `decode` receives a view of the response that it must not retain. */
  #call<Result>(
    kind: "call" | "quote",
    name: string,
    payload: Uint8Array,
    decode: (response: Uint8Array) => Result,
  ): Promise<Result> {
    if (this.#ended !== undefined || this.#channel === undefined) {
      return Promise.reject(
        new EnclaveError("Ended", `the enclave has exited: ${this.#ended ?? "it was closed"}`),
      );
    }
    const pending = this.#pendingByName.get(name) ?? 0;
    if (pending >= MAX_CALLS) {
      return Promise.reject(
        new EnclaveError("Busy", `the enclave is busy: ${MAX_CALLS} calls of ${name} are already pending`),
      );
    }
    const id = this.#next;
    this.#next = this.#next === 0xffff_ffff ? 1 : this.#next + 1;
    this.#pendingByName.set(name, pending + 1);
    return new Promise((resolve, reject) => {
      const respond = (response: Uint8Array): void => {
        try {
          resolve(decode(response));
        } catch (error) {
          reject(error);
        }
      };
      this.#waiting.set(id, { name, respond, reject });
      this.#send({ kind, id, name, payload });
    });
  }

  /** Sends a frame, and frees its payload. */
  #send({ kind, id, name, payload }: Frame): void {
    this.#options.observe?.("in", name, payload.slice());
    this.#channel?.send([encodeFrame({ kind, id, name, payload: EMPTY }), payload]);
  }

  /** Forgets a call that has received its response. */
  #finish(id: number, { name }: PendingCall): void {
    this.#waiting.delete(id);
    this.#pendingByName.set(name, (this.#pendingByName.get(name) ?? 1) - 1);
  }

  #receive(bytes: Uint8Array): void {
    let frame: Frame;
    try {
      frame = decodeFrame(bytes);
    } catch {
      // The genuine enclave program never sends a malformed frame, so stop the enclave.
      void this.#channel?.close();
      return;
    }
    this.watchdog.recordResponse();
    const waiting = this.#waiting.get(frame.id);
    this.#options.observe?.("out", waiting?.name ?? frame.name, frame.payload.slice());
    switch (frame.kind) {
      case "ready":
        this.#ready?.resolve();
        break;
      case "log":
        this.#options.onLog?.(levelOf(frame.name), new TextDecoder().decode(frame.payload));
        break;
      case "result":
        if (waiting !== undefined) this.#finish(frame.id, waiting);
        waiting?.respond(frame.payload);
        break;
      case "failure":
        if (waiting !== undefined) this.#finish(frame.id, waiting);
        if (frame.id === 0) this.#ready?.reject(this.#startFailed(new TextDecoder().decode(frame.payload)));
        waiting?.reject(failure(waiting.name, frame.payload.slice()));
        break;
    }
  }

  #end(reason: string): void {
    if (this.#ended !== undefined) return;
    this.#ended = reason;
    clearInterval(this.#watching);
    this.#ready?.reject(this.#startFailed(reason));
    for (const { reject } of this.#waiting.values()) {
      reject(new EnclaveError("Ended", `the enclave exited during the call: ${reason}`));
    }
    this.#waiting.clear();
    if (!this.#closing) this.#options.onExit?.(reason);
  }

  async close(): Promise<void> {
    this.#closing = true;
    await this.#channel?.close();
    this.#end("it was closed");
  }
}

/**
 * Parses a log level. An unknown level is treated as a warning, because the genuine enclave program never sends unknown
 * levels.
 */
function levelOf(name: string): LogLevel {
  return LOG_LEVELS.find((level) => level === name) ?? "warn";
}

function tooLarge(subject: string, length: number, limit: number): EnclaveError {
  return new EnclaveError("TooLarge", `the ${subject} is too large: ${length} bytes, limit ${limit}`);
}

function failure(name: string, payload: Uint8Array): EnclaveError {
  try {
    const remote = decodeFailure(payload);
    return new EnclaveError("CallFailed", remote.message, { remote });
  } catch (cause) {
    return new EnclaveError("Protocol", `cannot decode the enclave's response to ${name}`, { cause });
  }
}
