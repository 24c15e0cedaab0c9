import { AccountKey } from "@mobilecoin-ts/account";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import { mainnet } from "../../network/mainnet.ts";
import { testnet } from "../../network/testnet.ts";
import { Instruction, State, StatusWord } from "../commands.ts";
import {
  type Button,
  type Firmware,
  type FirmwareInput,
  type FirmwareOutput,
  PIN_SCREEN,
  respond,
  type Screen,
  TICKS_PER_SECOND,
} from "./firmware.ts";
import { MENU, type Page, renderAddress, SETTINGS, SYNC_REQUEST } from "./screens.ts";
import { SimulatedEngine } from "./simulated-engine.ts";

/** The app asks for the PIN after this time without a button press. Commands do not postpone it. */
const LOCK_TICKS = 300 * TICKS_PER_SECOND;
const MESSAGE_TICKS = 5 * TICKS_PER_SECOND;

interface View {
  readonly kind: "menu" | "address" | "settings" | "sync" | "review" | "progress" | "message";
  readonly pages: readonly Page[];
  page: number;
  /** The view to return to. Defaults to the menu. */
  readonly parent?: View;
}

function createView(kind: View["kind"], screens: readonly Screen[], page = 0): View {
  return { kind, pages: screens.map((lines) => ({ lines })), page };
}

/** The app's screens, buttons and timers around a simulated engine. Tests compare it with recordings of the real app. */
export class SimulatedFirmware implements Firmware {
  readonly #mnemonic: string;
  readonly #engine: SimulatedEngine;
  readonly #menu = createView("menu", MENU);
  #view = this.#menu;
  #fogId = 1;
  #ticksToLock = LOCK_TICKS;
  #ticksToMenu = 0;
  #hasExited = false;

  constructor(mnemonic: string, random: RandomBytes) {
    this.#mnemonic = mnemonic;
    this.#engine = new SimulatedEngine(mnemonic, random);
  }

  async send(input: FirmwareInput): Promise<FirmwareOutput | undefined> {
    const response = this.#handle(input);
    const screen = this.#ticksToLock === 0 ? PIN_SCREEN : this.#view.pages[this.#view.page]?.lines;
    return this.#hasExited || screen === undefined ? undefined : { response, screen };
  }

  close(): void {
    this.#hasExited = true;
  }

  #handle(input: FirmwareInput): Uint8Array | undefined {
    if (input === "pin") this.#ticksToLock ||= LOCK_TICKS;
    else if (this.#ticksToLock === 0) return undefined;
    else if (typeof input === "number") this.#tick(Math.min(input, this.#ticksToLock));
    else if (typeof input === "string") this.#press(input);
    else return this.#exchange(input);
    return undefined;
  }

  #tick(ticks: number): void {
    this.#ticksToMenu -= ticks;
    this.#ticksToLock -= ticks;
    if (this.#view.kind === "message" && this.#ticksToMenu <= 0) this.#select();
    if (this.#ticksToLock === 0) this.#engine.signal("lock");
  }

  #press(button: Button): void {
    this.#ticksToLock = LOCK_TICKS;
    const view = this.#view;
    const next = view.page + (button === "left" ? -1 : 1);
    if (button === "both") this.#select();
    else if (view.kind === "menu") view.page = (next + MENU.length) % MENU.length;
    else if (next in view.pages) view.page = next;
  }

  #select(): void {
    const view = this.#view;
    const { kind, page, pages, parent = this.#menu } = view;
    const { lines: [label = ""] = [], details } = pages[page]!;
    if (details !== undefined) {
      if (details.length > 0) this.#view = { ...createView("address", details), parent: view };
      return;
    }
    if (label === "Sync Wallet?") return;
    this.#view = parent;
    if (kind === "menu") this.#openMenuItem(label);
    else if (kind === "settings") this.#fogId = page;
    else if (kind === "message") this.#engine.signal("reset");
    else if (label.startsWith("Approve")) this.#engine.signal(kind === "sync" ? "unlock" : "approve");
    else if (kind === "review" || kind === "progress") this.#engine.signal("deny");
  }

  #openMenuItem(label: string): void {
    if (label === "Exit") this.close();
    if (label === "Settings") this.#view = createView("settings", SETTINGS, this.#fogId);
    if (label !== "Address") return;
    const services = [undefined, mainnet.fog, testnet.fog];
    if (this.#fogId >= services.length)
      throw new Error("the simulated device lacks Signal's Fog authority keys");
    const account = AccountKey.fromMnemonic(this.#mnemonic, 0, services[this.#fogId]);
    this.#view = createView("address", renderAddress(account.defaultSubaddress));
  }

  #exchange(apdu: Uint8Array): Uint8Array {
    const response = this.#engine.exchange(apdu);
    const status = (response.at(-2)! << 8) | response.at(-1)!;
    if (status === StatusWord.approvalPending && this.#view.kind !== "sync") {
      this.#view = createView("sync", SYNC_REQUEST);
      return respond(StatusWord.ok);
    }
    if (status === StatusWord.ok && apdu[1] !== Instruction.appInfo) this.#followEngine();
    return response;
  }

  /** Updates the screen after a command. In the remaining states, even an outdated review stays on the screen. */
  #followEngine(): void {
    const { state } = this.#engine;
    const { kind } = this.#view.parent ?? this.#view;
    if (state === State.pending) {
      if (kind !== "review") this.#view = { kind: "review", pages: this.#engine.review, page: 0 };
    } else if (state === State.complete || state === State.rejected) {
      if (kind === "message") return;
      const text = state === State.complete ? "Transaction Complete" : "Transaction Cancelled";
      this.#view = createView("message", [[text]]);
      this.#ticksToMenu = MESSAGE_TICKS;
    } else {
      const activity = describeProgress(state);
      if (activity || kind === "progress") this.#view = createView("progress", [[activity ?? "UNKNOWN"]]);
    }
  }
}

function describeProgress(state: number): string | undefined {
  if (state >= State.summaryStarted && state <= State.summaryLoaded) return "Loading Transaction";
  return state >= State.ringStarted && state <= State.ringSigned ? "Signing Transaction" : undefined;
}
