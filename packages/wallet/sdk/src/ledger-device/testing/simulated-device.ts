import { systemRandom } from "@mobilecoin-ts/curve";
import { Instruction, State, StatusWord } from "../commands.ts";
import type { LedgerTransport } from "../transport.ts";
import { type Engine, respond, seededRandom } from "./engine.ts";
import { externalEngine } from "./external-engine.ts";
import { SimulatedEngine } from "./simulated-engine.ts";

/** The status word for a command of an unknown class, which is how other apps respond to MobileCoin's commands. */
const UNKNOWN_CLASS = 0x6e00;

type Prompt = "sync" | "transaction";
type Answer = "approve" | "reject" | "wait";

/**
 * Creates a device that is plugged in and unlocked, has the MobileCoin app open, and approves every request. If the
 * `LEDGER_ENGINE` environment variable is set, the device uses that program instead of the simulated engine.
 *
 * @param options.seed Makes the device's randomness reproducible.
 */
export function simulatedLedgerDevice(options: {
  readonly mnemonic: string;
  readonly seed?: Uint8Array;
}): SimulatedLedgerDevice {
  const { mnemonic, seed = systemRandom(32) } = options;
  const { LEDGER_ENGINE: program } = process.env;
  return new SimulatedLedgerDevice(
    program ? externalEngine(program, mnemonic, seed) : new SimulatedEngine(mnemonic, seededRandom(seed)),
  );
}

/** Simulates what surrounds the app's engine: the cable, the PIN lock, the open app, the prompts and the user. */
export class SimulatedLedgerDevice {
  /** Whether the device is waiting for its PIN. */
  isLocked = false;
  /** How the user answers each kind of prompt. An open prompt is answered when the next command arrives. */
  readonly answers: Record<Prompt, Answer> = { sync: "approve", transaction: "approve" };
  /** The prompts that the device has shown, in order. */
  readonly prompts: Prompt[] = [];
  /** The number of commands that the device has responded to. */
  exchanges = 0;
  /** The number of transports that have not been closed. */
  connections = 0;
  readonly #engine: Engine;
  #prompt: Prompt | undefined;
  #app = "MobileCoin";
  #isPluggedIn = true;
  /** Counts USB attachments. A transport works only for the attachment during which it was opened. */
  #attachment = 0;
  #unplugAt = Number.POSITIVE_INFINITY;

  constructor(engine: Engine) {
    this.#engine = engine;
  }

  /** The prompt that is on the screen. */
  get prompt(): Prompt | undefined {
    return this.#prompt;
  }

  /** Opens a transport. Pass it to `ledgerSigner` as `connect`. */
  readonly connect = async (): Promise<LedgerTransport> => {
    if (!this.#isPluggedIn) throw new Error("no device");
    const attachment = this.#attachment;
    let isOpen = true;
    this.connections++;
    return {
      exchange: async (apdu) => {
        if (this.exchanges >= this.#unplugAt) this.unplug();
        if (!isOpen || attachment !== this.#attachment) throw new Error("the device is disconnected");
        const response = await this.#exchange(apdu);
        this.exchanges++;
        return response;
      },
      close: async () => {
        if (isOpen) this.connections--;
        isOpen = false;
      },
    };
  };

  /** Unplugs the device, immediately or after it has responded to `afterExchanges` more commands. */
  unplug(afterExchanges = 0): void {
    this.#unplugAt = afterExchanges > 0 ? this.exchanges + afterExchanges : Number.POSITIVE_INFINITY;
    if (afterExchanges > 0) return;
    this.#isPluggedIn = false;
    this.#restart();
  }

  /** Plugs the device in, and cancels a scheduled `unplug`. */
  plugIn(): void {
    this.#isPluggedIn = true;
    this.#unplugAt = Number.POSITIVE_INFINITY;
  }

  /** Opens an app, such as `MobileCoin` or `Bitcoin`. The device reattaches to USB, which breaks open transports. */
  openApp(name: string): void {
    this.#app = name;
    this.#restart();
  }

  /** Cancels the transaction on the progress screen (`deny`), or dismisses the app's final message (`reset`). */
  press(event: "deny" | "reset"): Promise<void> {
    return this.#engine.signal(event);
  }

  #restart(): void {
    this.#attachment++;
    this.#prompt = undefined;
    void this.#engine.signal("reset");
    void this.#engine.signal("lock");
  }

  async #exchange(apdu: Uint8Array): Promise<Uint8Array> {
    if (this.isLocked) return respond(StatusWord.locked);
    if (this.#app !== "MobileCoin") return respond(UNKNOWN_CLASS);
    await this.#answer();
    const response = await this.#engine.exchange(apdu);
    const isPending = response.length === 2 && response[1] === (StatusWord.approvalPending & 0xff);
    if (isPending && this.#prompt !== "sync") {
      this.#show("sync");
      return respond(StatusWord.ok);
    }
    const state = apdu[1]! >= Instruction.start && response.length === 37 ? response[0] : undefined;
    if (state === State.pending && this.#prompt !== "transaction") this.#show("transaction");
    // Only these states replace what is on the screen.
    if (state === State.complete || state === State.summaryStarted) this.#prompt = undefined;
    return response;
  }

  #show(prompt: Prompt): void {
    this.#prompt = prompt;
    this.prompts.push(prompt);
  }

  async #answer(): Promise<void> {
    const prompt = this.#prompt;
    if (prompt === undefined || this.answers[prompt] === "wait") return;
    this.#prompt = undefined;
    const isApproved = this.answers[prompt] === "approve";
    if (prompt === "transaction") await this.#engine.signal(isApproved ? "approve" : "deny");
    else if (isApproved) await this.#engine.signal("unlock");
  }
}
