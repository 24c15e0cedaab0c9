import { bytesToHex, equalBytes, utf8 } from "@mobilecoin-ts/crypto";
import { growingPause, systemClock } from "@mobilecoin-ts/runtime";
import { SdkError } from "../error.ts";
import { APP_NAME, type Command, commands, encodeCommand, PROTOCOL_VERSION, StatusWord } from "./commands.ts";
import { deviceFailed, rejected, unsupported, wrongApp } from "./errors.ts";
import type { LedgerStatus } from "./status.ts";

/** How long to wait for the user to approve a sync request. The wallet cannot sync or pay in the meantime. */
const SYNC_APPROVAL_MS = 60_000;

/** The status words of a locked device: the current one, and two that older firmware uses. */
const LOCKED: readonly number[] = [StatusWord.locked, 0x6b0c, 0x6982];

export interface Reply {
  readonly status: number;
  readonly data: Uint8Array;
}

export interface AppSessionOptions {
  readonly exchange: (apdu: Uint8Array) => Promise<Uint8Array>;
  readonly accountIndex: number;
  readonly signal: AbortSignal | undefined;
  readonly report: (status: LedgerStatus) => void;
}

/** Exchanges commands with the MobileCoin app for the duration of one call to the signer. */
export class AppSession {
  readonly #options: AppSessionOptions;
  /** Whether this build of the app can display transaction summaries. Set by `checkApp`. */
  hasSummaries = false;
  /** Whether the app asked for a sync approval during this session, as it does after it opens or locks. */
  wasLocked = false;

  constructor(options: AppSessionOptions) {
    this.#options = options;
  }

  get accountIndex(): number {
    return this.#options.accountIndex;
  }

  report(status: LedgerStatus): void {
    this.#options.report(status);
  }

  /** Returns a session on the same connection that ignores the abort signal, for cleaning up. */
  withoutSignal(): AppSession {
    const session = new AppSession({ ...this.#options, signal: undefined });
    session.hasSummaries = this.hasSummaries;
    return session;
  }

  throwIfAborted(): void {
    this.#options.signal?.throwIfAborted();
  }

  /** Checks that the MobileCoin app is open. Throws `DeviceWrongApp` or `DeviceUnsupported`. */
  async checkApp(): Promise<void> {
    const { status, data } = await this.send(commands.appInfo());
    const [protocol, nameLength = 0, versionLength = 0] = data;
    const name = data.subarray(4, 4 + nameLength);
    if (status !== StatusWord.ok || !equalBytes(name, utf8(APP_NAME))) throw wrongApp();
    if (protocol !== PROTOCOL_VERSION) {
      throw unsupported(
        `the MobileCoin app on the Ledger device uses protocol version ${protocol}, expected ${PROTOCOL_VERSION}: update this software`,
      );
    }
    // The flags are a length byte and a 16-bit integer, in which bit 8 indicates support for summaries.
    const highFlags = data[4 + nameLength + versionLength + 2];
    if (highFlags === undefined) throw deviceFailed("sent a truncated app description");
    this.hasSummaries = (highFlags & 1) === 1;
  }

  /** Sends a command and returns the reply. Throws `DeviceNotConnected` or `DeviceLocked`. */
  async send(command: Command): Promise<Reply> {
    this.throwIfAborted();
    const response = await this.#options.exchange(encodeCommand(command));
    if (response.length < 2) throw deviceFailed("sent a response without a status");
    const status = (response.at(-2)! << 8) | response.at(-1)!;
    if (LOCKED.includes(status)) {
      throw new SdkError("DeviceLocked", "the Ledger device is locked: enter its PIN and try again", {
        retryable: true,
      });
    }
    return { status, data: response.subarray(0, -2) };
  }

  /**
   * Sends a request for keys or a key image, and waits for the user's approval if the app requires it. Returns the
   * `length` bytes that follow the echoed account and subaddress indices.
   */
  async requestKeys(command: Command, echoLength: number, length: number): Promise<Uint8Array> {
    // The app sends an empty reply when it opens its prompt, and `approvalPending` while the prompt is open. It does
    // not report a rejection, but the next request then opens the prompt again.
    const opensPrompt = ({ status, data }: Reply) => status === StatusWord.ok && data.length === 0;
    let reply = await this.send(command);
    if (opensPrompt(reply) || reply.status === StatusWord.approvalPending) {
      this.wasLocked = true;
      this.report({ kind: "approveSync" });
      reply = await this.awaitUser(SYNC_APPROVAL_MS, async () => {
        const next = await this.send(command);
        if (opensPrompt(next)) throw rejected("sync request");
        return next.status === StatusWord.approvalPending ? undefined : next;
      });
    }
    const data = dataOf(command, reply, echoLength + length);
    if (!equalBytes(data.subarray(0, echoLength), command.data.subarray(0, echoLength)))
      throw deviceFailed("responded for a different account or subaddress");
    return data.slice(echoLength);
  }

  /** Calls `poll` until it returns a result. Throws `DeviceRejected` after `limitMs` milliseconds. */
  async awaitUser<T>(limitMs: number, poll: () => Promise<T | undefined>): Promise<T> {
    const deadline = systemClock.now() + limitMs;
    for (let polls = 1; ; polls++) {
      const result = await poll();
      if (result !== undefined) return result;
      if (systemClock.now() >= deadline) {
        throw new SdkError(
          "DeviceRejected",
          `the request was not approved on the Ledger device within ${limitMs / 1000} seconds: try again`,
        );
      }
      await systemClock.sleep(growingPause(polls, 10, 250), this.#options.signal);
    }
  }
}

/** Returns a reply's data. Throws `DeviceFailed` unless the command succeeded and returned `length` bytes. */
export function dataOf({ instruction }: Command, { status, data }: Reply, length: number): Uint8Array {
  const command = `command 0x${bytesToHex(Uint8Array.of(instruction))}`;
  if (status !== StatusWord.ok)
    throw deviceFailed(`returned status 0x${status.toString(16).padStart(4, "0")} for ${command}`);
  if (data.length !== length)
    throw deviceFailed(`returned ${data.length} bytes for ${command}, expected ${length}`);
  return data;
}
