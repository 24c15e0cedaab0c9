import { equalBytes, MEMO_MAC_LENGTH } from "@mobilecoin-ts/crypto";
import { firstVersionWith } from "@mobilecoin-ts/transaction";
import type { DeviceMemo } from "@mobilecoin-ts/transaction/offline";
import { SdkError } from "../error.ts";
import { type AppSession, dataOf } from "./app-session.ts";
import { type Command, commands, nextDigest, State, StatusWord } from "./commands.ts";
import { deviceFailed, rejected, unsupported } from "./errors.ts";

/** How long to wait for the user to approve a transaction. The app locks itself after the same time. */
const APPROVAL_MS = 300_000;

/** A state report consists of the state (1 byte), a counter (2 bytes) and the running digest (32 bytes). */
const DIGEST_OFFSET = 3;
const REPORT_LENGTH = 35;

/** A transaction in the app. Checks the app's state and running digest after every command that reports them. */
export class DeviceTransaction {
  readonly #session: AppSession;
  readonly #rings: number;
  /** The expected running digest. It is empty until the transaction has started. */
  #digest: Uint8Array = new Uint8Array(0);

  constructor(session: AppSession, rings: number) {
    this.#session = session;
    this.#rings = rings;
  }

  /** Returns a memo's MAC. The app does not ask the user. */
  async signMemo(memo: DeviceMemo): Promise<Uint8Array> {
    const data = await this.start(commands.signMemo(memo), State.started, MEMO_MAC_LENGTH);
    return data.slice(REPORT_LENGTH);
  }

  /** Starts the transaction and sends its first command, as `update` does. */
  async start(command: Command, state: number, extraLength = 0): Promise<Uint8Array> {
    await this.#reset();
    let reply = await this.#session.send(command);
    // The app resets itself when it dismisses the previous transaction's final message, which may happen just now.
    if (reply.status === StatusWord.unexpectedCommand) {
      await this.#reset();
      reply = await this.#session.send(command);
    }
    return this.#check(command, dataOf(command, reply, REPORT_LENGTH + extraLength), [state]);
  }

  /** Sends a command that changes the transaction, and checks that the app enters `state`. */
  async update(command: Command, state: number): Promise<void> {
    this.#check(command, await this.request(command, REPORT_LENGTH), [state]);
  }

  /** Sends a command and returns the `length` bytes of its response. */
  async request(command: Command, length: number): Promise<Uint8Array> {
    const reply = await this.#session.send(command);
    if (reply.status === StatusWord.unexpectedCommand) {
      // The user can cancel on the progress screen, after which the app rejects every command.
      const { data } = await this.#session.send(commands.state());
      if (data[0] === State.rejected) throw rejected("transaction");
    }
    if (reply.status === StatusWord.inputNotOwned) {
      throw new SdkError(
        "DeviceWrongAccount",
        "the Ledger device does not own the transaction's inputs: connect the device that holds this account",
      );
    }
    if (reply.status === StatusWord.invalidSummary)
      throw unsupported("the MobileCoin app on the Ledger device cannot verify this transaction's summary");
    return dataOf(command, reply, length);
  }

  /** Waits until the user approves the transaction. Throws `DeviceRejected`. */
  async awaitApproval(): Promise<void> {
    const command = commands.state();
    await this.#session.awaitUser(APPROVAL_MS, async () => {
      const data = await this.request(command, REPORT_LENGTH);
      if (data[0] === State.rejected) throw rejected("transaction");
      this.#check(command, data, [State.pending, State.approved]);
      return data[0] === State.approved || undefined;
    });
  }

  /** Ends the approval and shows "Transaction Complete". Throws only if the call has been aborted. */
  async complete(): Promise<void> {
    this.#session.throwIfAborted();
    // The signatures are valid even if the device has just been locked or unplugged.
    await this.#session.send(commands.complete()).catch(() => {});
  }

  async #reset(): Promise<void> {
    const command = commands.start(this.#session.accountIndex, this.#rings);
    const data = await this.request(command, REPORT_LENGTH);
    this.#digest = data.slice(DIGEST_OFFSET);
    this.#check(command, data, [State.started]);
  }

  #check(command: Command, data: Uint8Array, states: readonly number[]): Uint8Array {
    this.#digest = nextDigest(this.#digest, command);
    if (!equalBytes(data.subarray(DIGEST_OFFSET, REPORT_LENGTH), this.#digest))
      throw deviceFailed("received different commands than this wallet sent");
    if (!states.includes(data[0]!))
      throw deviceFailed(`is in state ${data[0]}, expected ${states.join(" or ")}`);
    return data;
  }
}

/**
 * Discards the app's unfinished transaction and its approval, if any, so that the device cannot sign it. The app has no
 * command for this, and `complete` would report success. Starting another transaction discards the current one, and
 * starting its summary replaces the review with "Loading Transaction", which cannot be approved.
 */
export async function withdrawTransaction(session: AppSession): Promise<void> {
  const [state] = (await session.send(commands.state())).data;
  const inactive = [State.idle, State.started, State.complete, State.rejected];
  if (inactive.some((known) => known === state)) return;
  await session.send(commands.start(session.accountIndex, 0));
  // After an approval, the app has already returned to its menu.
  if (state === State.approved || !session.hasSummaries) return;
  await session.send(commands.startSummary(new Uint8Array(32), firstVersionWith("txSummaryDigest"), 1, 1));
}
