/** A phone for tests. The app and its WebViews run the real code in one thread, and exchange only strings. */
import { setImmediate } from "node:timers/promises";
import { abortable, type Clock } from "@mobilecoin-ts/runtime";
import type { FogAccess, LedgerAccess } from "../../network/ledger-access.ts";
import { mainnet } from "../../network/mainnet.ts";
import type { Platform } from "../choose-engine.ts";
import { type NativeWallet, type NativeWalletOptions, openWalletOn } from "../open-wallet.ts";
import { LOADING } from "../page.ts";
import { serveEngine } from "../serve-engine.ts";
import { TextChannel } from "../text-channel.ts";
import { startWebView, type WebViewProps } from "../web-view-engine.ts";

const never = () => new Promise<never>(() => {});

export class SimulatedPhone {
  /** Called before a frame is delivered, and before and after each proposal. */
  onStep = (): void => {};
  /** The WebViews that have been rendered, oldest first. */
  readonly views: SimulatedWebView[] = [];
  /** Whether a full-screen modal keeps new WebViews from loading. */
  isCovered = false;
  readonly #ledger: FogAccess | LedgerAccess;
  #timers: (() => void)[] = [];

  /** The app's timers, which fire only in `tick`. */
  readonly #clock: Clock = {
    now: () => performance.now(),
    sleep: (_ms, signal) => abortable(new Promise<void>((resolve) => this.#timers.push(resolve)), signal),
  };

  readonly platform: Platform = {
    hasWebAssembly: false,
    startInApp: () => Promise.reject(new Error("the test does not allow a fallback")),
    startWebView: () =>
      startWebView(
        (props) => {
          if (this.isCovered) return () => {};
          const view = new SimulatedWebView(props, this.#ledger, () => this.onStep());
          this.views.push(view);
          return () => view.stop();
        },
        ["first part", "second part"],
        this.#clock,
      ),
  };

  constructor(ledger: FogAccess | LedgerAccess) {
    this.#ledger = ledger;
  }

  /** The newest WebView. */
  get view(): SimulatedWebView {
    return this.views.at(-1)!;
  }

  open(
    options: Omit<NativeWalletOptions, "network">,
    overrides: Partial<Platform> = {},
  ): Promise<NativeWallet> {
    return openWalletOn({ ...this.platform, ...overrides }, { ...options, network: mainnet }, this.#clock);
  }

  /** Fires the app's timers `count` times, and lets frames cross the bridge in between. */
  async tick(count: number): Promise<void> {
    for (let tick = 0; tick < count; tick++) {
      for (const fire of this.#timers.splice(0)) fire();
      for (let turn = 0; turn < 4; turn++) await setImmediate();
    }
  }
}

class SimulatedWebView {
  readonly props: WebViewProps;
  isStopped = false;
  readonly #onStep: () => void;
  #suspension: PromiseWithResolvers<void> | undefined;

  constructor(props: WebViewProps, ledger: FogAccess | LedgerAccess, onStep: () => void) {
    this.props = props;
    this.#onStep = onStep;
    const send = (data: string) => void this.#step().then(() => this.say(data));
    const channel = new TextChannel(send);
    const network: FogAccess | LedgerAccess =
      "openAccount" in ledger
        ? ledger
        : {
            isDevnet: ledger.isDevnet,
            networkState: () => ledger.networkState(),
            blocks: (...range) => ledger.blocks(...range),
            provenTxOuts: (...indices) => ledger.provenTxOuts(...indices),
            propose: async (...proposal) => {
              await this.#step();
              return ledger.propose(...proposal).finally(() => this.#step());
            },
          };
    // Each wait takes one turn of the event loop. A stopped page never wakes.
    const clock: Clock = { now: () => performance.now(), sleep: () => this.#turn() };
    let receive = (part: string): void => {
      send(part === "" ? LOADING.ready : LOADING.nextPart);
      if (part !== "") return;
      serveEngine(channel, { own: { network, clock } });
      receive = (frame) => channel.receive(frame);
    };
    props.ref({ postMessage: (text) => void this.#step().then(() => receive(text)) });
    send(LOADING.started);
  }

  /** Delivers a message from the page to the app. */
  say(data: string): void {
    this.props.onMessage({ nativeEvent: { data } });
  }

  /** Stops the page without notifying the app. Frames in flight are lost. */
  stop(): void {
    this.isStopped = true;
  }

  /** Stops the page as the system does when it is low on memory. */
  terminate(): void {
    this.stop();
    this.props.onContentProcessDidTerminate();
  }

  /** Holds the page's frames and timers until the returned function is called. */
  suspend(): () => void {
    const suspension = Promise.withResolvers<void>();
    this.#suspension = suspension;
    return suspension.resolve;
  }

  async #turn(): Promise<void> {
    await setImmediate();
    await this.#suspension?.promise;
    if (this.isStopped) await never();
  }

  async #step(): Promise<void> {
    await this.#turn();
    this.#onStep();
    if (this.isStopped) await never();
  }
}
