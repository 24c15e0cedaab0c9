import { systemRandom } from "@mobilecoin-ts/curve";
import { StatusWord } from "../commands.ts";
import type { LedgerTransport } from "../transport.ts";
import { externalFirmware } from "./external-firmware.ts";
import {
  type Button,
  type Firmware,
  type FirmwareInput,
  respond,
  type Screen,
  seededRandom,
  TICKS_PER_SECOND,
} from "./firmware.ts";
import { SimulatedFirmware } from "./simulated-firmware.ts";

/** The status word for a command of an unknown class, which is how other apps respond to MobileCoin's commands. */
const UNKNOWN_CLASS = 0x6e00;

type Prompt = "sync" | "transaction";
type Answer = "approve" | "reject" | "wait";

/**
 * Creates a device that is plugged in and unlocked, has the MobileCoin app open, and approves every request. If the
 * `LEDGER_FIRMWARE` environment variable is set, the device uses that program instead of the simulated app.
 *
 * @param options.seed Makes the device's randomness reproducible.
 */
export function simulatedLedgerDevice(options: {
  readonly mnemonic: string;
  readonly seed?: Uint8Array;
}): SimulatedLedgerDevice {
  const { mnemonic, seed = systemRandom(32) } = options;
  const { LEDGER_FIRMWARE: program } = process.env;
  return new SimulatedLedgerDevice(() =>
    program ? externalFirmware(program, mnemonic, seed) : new SimulatedFirmware(mnemonic, seededRandom(seed)),
  );
}

/** Simulates what surrounds the app: the cable, the operating system, and a user who reads every page of a prompt. */
export class SimulatedLedgerDevice {
  /** Whether the operating system is locked, and responds to commands with an error. For the app's lock, see `idle`. */
  isLocked = false;
  /** How the user answers each kind of prompt. An open prompt is answered when the next command arrives. */
  readonly answers: Record<Prompt, Answer> = { sync: "approve", transaction: "approve" };
  /** The prompts that the device has shown, in order. */
  readonly prompts: Prompt[] = [];
  /** The number of commands that the device has responded to. */
  exchanges = 0;
  /** The number of transports that have not been closed. */
  connections = 0;
  /** The screens that the app has shown, in order, each with its lines joined by " | ". */
  readonly screens: string[] = [];
  readonly #launch: () => Firmware;
  #firmware: Firmware | undefined;
  #screen: Screen = [];
  #prompt: Prompt | undefined;
  #app = "MobileCoin";
  #isPluggedIn = true;
  /** Counts USB attachments. A transport works only for the attachment during which it was opened. */
  #attachment = 0;
  #unplugAt = Number.POSITIVE_INFINITY;

  constructor(launch: () => Firmware) {
    this.#launch = launch;
  }

  /** The lines that the app shows after its latest input. */
  get screen(): Screen {
    return this.#screen;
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

  /** Presses buttons, one after another. */
  async press(...buttons: readonly Button[]): Promise<void> {
    for (const button of buttons) await this.#send(button);
  }

  /**
   * Advances the app's clock, which otherwise stands still. The app dismisses a message after 5 seconds. After 300
   * seconds without a button press, it discards all commands until `enterPin`.
   */
  async idle(seconds: number): Promise<void> {
    await this.#send(Math.round(seconds * TICKS_PER_SECOND));
  }

  /** Unlocks the operating system and the app. */
  async enterPin(): Promise<void> {
    this.isLocked = false;
    await this.#send("pin");
  }

  #restart(): void {
    this.#attachment++;
    this.#firmware?.close();
    this.#firmware = undefined;
    this.#prompt = undefined;
    this.#screen = [];
  }

  async #exchange(apdu: Uint8Array): Promise<Uint8Array> {
    if (this.isLocked) return respond(StatusWord.locked);
    if (this.#app !== "MobileCoin") return respond(UNKNOWN_CLASS);
    await this.#answer();
    return (await this.#send(apdu)) ?? new Promise(() => {});
  }

  async #send(input: FirmwareInput): Promise<Uint8Array | undefined> {
    if (this.#app !== "MobileCoin") throw new Error("the MobileCoin app is not open");
    this.#firmware ??= this.#launch();
    const attachment = this.#attachment;
    const output = await this.#firmware.send(input);
    if (attachment !== this.#attachment) throw new Error("the device is disconnected");
    if (output === undefined) this.openApp("dashboard");
    else this.#show(output.screen);
    return output?.response;
  }

  #show(screen: Screen): void {
    const text = screen.join(" | ");
    if (text !== this.screens.at(-1)) this.screens.push(text);
    this.#screen = screen;
    // The pages of an address belong to the screen from which they were opened.
    if (text.startsWith("Address  (")) return;
    const prompt = recognizePrompt(screen);
    if (prompt !== undefined && prompt !== this.#prompt) this.prompts.push(prompt);
    this.#prompt = prompt;
  }

  async #answer(): Promise<void> {
    const prompt = this.#prompt;
    if (prompt === undefined || this.answers[prompt] === "wait") return;
    const label = this.answers[prompt] === "approve" ? "Approve" : "Reject";
    for (let [title = ""] = this.#screen; !title.startsWith(label); [title = ""] = this.#screen) {
      if (this.#prompt !== prompt) return;
      if (title.startsWith("Address")) await this.press("both");
      else await this.press(title.startsWith("Reject") ? "left" : "right");
    }
    await this.press("both");
  }
}

function recognizePrompt([title = ""]: Screen): Prompt | undefined {
  if (title.includes("Sync")) return "sync";
  const isReview = /^(Transaction( hash:)?$|No summary|Send|Receive|Swap|Fee|Total|Approve|Reject)/.test(
    title,
  );
  return isReview ? "transaction" : undefined;
}
