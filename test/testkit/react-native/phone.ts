import { randomBytes } from "node:crypto";
import { EventEmitter, once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import { databasesIn } from "./databases.ts";
import { HermesProcess } from "./hermes.ts";
import type { Control, HttpRequest, HttpResponse, Platform, Screen } from "./protocol.ts";
import { type Browser, WebViews } from "./web-views.ts";

/** Stops a wait that hangs. The JavaScript fallback can need minutes to pay on a busy machine. */
export const TIMEOUT_MS = Number(process.env.PHONE_TIMEOUT_MS ?? 300_000);
const EMPTY_SCREEN: Screen = { texts: [], controls: [], webViews: [] };
const ERROR_LEVEL = 3;

/** The URL at which each platform's emulator reaches the devnet's phone gateway. */
export const DEVNET_URLS = { ios: "http://127.0.0.1:3101", android: "http://10.0.2.2:3101" };
/** The URL at which the example expects its backend. */
export const BACKEND_URL = "http://127.0.0.1:3102";

export interface PhoneOptions {
  /** The path of the Hermes CLI. */
  readonly hermes: string;
  /** The bytecode of native/main.ts. */
  readonly nativeSide: string;
  /** The bytecode of the app's release bundle. */
  readonly app: string;
  readonly platform: Platform;
  /** The engine of the WebViews. Without one, the app must not mount any. */
  readonly browser: Browser | undefined;
  /** The devnet's phone gateway, which receives the app's requests to `DEVNET_URLS`. */
  readonly gateway: string;
  /** The chat backend, which receives the requests to `BACKEND_URL`. The app can reach only these two servers. */
  readonly backend?: string;
}

/** What a test needs to operate an app, on a phone or in a browser. */
export interface AppUser {
  /** The password that protects the recovery phrase in a browser. */
  readonly password?: string;
  /** Saves a light and a dark screenshot, if the device can draw. */
  capture?(name: string): Promise<void>;
  press(label: string): Promise<void>;
  type(label: string, text: string): Promise<void>;
  /** Waits for a text that equals or matches `expected`, and returns it. */
  see(expected: string | RegExp): Promise<string>;
}

/** A simulated phone with one app. Its keychain and databases outlive the app's process. */
export class Phone implements AppUser, AsyncDisposable {
  readonly #options: PhoneOptions;
  readonly #directory = mkdtempSync(join(tmpdir(), "phone-"));
  readonly #keychain = new Map<string, string>();
  readonly #changes = new EventEmitter();
  #running: { hermes: HermesProcess; webViews: WebViews; databases: Disposable } | undefined;
  #screen = EMPTY_SCREEN;
  #failure: Error | undefined;
  #tasks: number[] = [];
  /** Replaces the network, to inject faults. `send` performs the request. */
  network = (_request: HttpRequest, send: () => Promise<HttpResponse>) => send();

  constructor(options: PhoneOptions) {
    this.#options = options;
  }

  launch(): void {
    const { hermes: path, nativeSide, app, platform, browser } = this.#options;
    const databases = databasesIn(this.#directory);
    const fail = (reason: unknown) => {
      if (this.#running?.hermes !== hermes) return;
      this.#failure ??= new Error(`the app failed: ${reason}`);
      this.#changes.emit("change");
    };
    const webViews = new WebViews({ platform, browser, post: (message) => hermes.post(message), fail });
    const hermes: HermesProcess = new HermesProcess({
      ...{ hermes: path, nativeSide, platform, onCrash: fail },
      system: {
        ...databases,
        sleep: (ms) => (ms > 0 ? sleep(ms, undefined, { ref: false }) : nextTurn()),
        random: (length) => randomBytes(length),
        fetch: (request) => this.network(request, () => this.#fetch(request)),
        readSecret: (key) => this.#keychain.get(key) ?? null,
        writeSecret: (key, value) =>
          void (value === null ? this.#keychain.delete(key) : this.#keychain.set(key, value)),
        commandWebView: (tag, command, argument) => webViews.command(tag, command, argument),
        log: (level, message) => (level >= ERROR_LEVEL ? fail(message) : console.log(`  app: ${message}`)),
      },
      onTask: (ms, screen) => {
        this.#tasks.push(ms);
        if (screen === undefined) return;
        this.#screen = screen;
        webViews.update(screen.webViews);
        this.#changes.emit("change");
      },
    });
    this.#running = { hermes, webViews, databases };
    hermes.post({ kind: "load", bytecodeFile: app });
    const parameters = { rootTag: 1, initialProps: {}, fabric: true };
    hermes.post({
      kind: "moduleCall",
      module: "AppRegistry",
      method: "runApplication",
      args: ["main", parameters],
    });
  }

  /** Kills the app and its WebViews without warning. */
  async kill(): Promise<void> {
    const running = this.#running;
    this.#running = undefined;
    this.#screen = EMPTY_SCREEN;
    await Promise.all([running?.hermes.kill(), running?.webViews.close()]);
    running?.databases[Symbol.dispose]();
  }

  /** Ends the WebViews' content, and notifies the app as the platform does if it kills their process. */
  killWebViews(): Promise<void> {
    return this.#app.webViews.kill();
  }

  /** Moves the app to the background and stops running its JavaScript until `work` has finished. */
  async whileSuspended(work: () => Promise<unknown>): Promise<void> {
    const { hermes } = this.#app;
    const enter = (state: string) => {
      const args = ["appStateDidChange", { app_state: state }];
      hermes.post({ kind: "moduleCall", module: "RCTDeviceEventEmitter", method: "emit", args });
    };
    enter("background");
    await hermes.suspend();
    await work();
    enter("active");
    hermes.resume();
  }

  /** Returns the duration of each task on the JavaScript thread since the last call, in milliseconds. */
  takeTasks(): number[] {
    return this.#tasks.splice(0);
  }

  async press(label: string): Promise<void> {
    const { tag } = await this.#control(label);
    this.#app.hermes.post({ kind: "viewEvent", tag, type: "topClick", payload: {} });
  }

  async type(label: string, text: string): Promise<void> {
    const { tag } = await this.#control(label);
    this.#app.hermes.post({ kind: "viewEvent", tag, type: "topChange", payload: { text, eventCount: 1 } });
  }

  see(expected: string | RegExp): Promise<string> {
    const matches = (text: string) =>
      typeof expected === "string" ? text === expected : expected.test(text);
    return this.#until(`the text ${expected}`, ({ texts }) => texts.find(matches));
  }

  /** Waits for a promise, and throws if the app fails or the wait times out first. */
  async during(what: string, promise: Promise<unknown>): Promise<void> {
    let isDone: true | undefined;
    void promise.then(() => {
      isDone = true;
      this.#changes.emit("change");
    });
    await this.#until(what, () => isDone);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.kill();
    rmSync(this.#directory, { recursive: true });
  }

  get #app() {
    if (this.#running === undefined) throw new Error("the app is not running");
    return this.#running;
  }

  #control(label: string): Promise<Control> {
    return this.#until(`the control ${label}`, ({ controls }) =>
      controls.find((control) => control.label === label && !control.isDisabled),
    );
  }

  async #until<Found>(what: string, find: (screen: Screen) => Found | undefined): Promise<Found> {
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    for (;;) {
      if (this.#failure !== undefined) throw this.#failure;
      const found = find(this.#screen);
      if (found !== undefined) return found;
      await once(this.#changes, "change", { signal }).catch(() => {
        throw new Error(`timed out waiting for ${what}; the screen shows: ${this.#screen.texts.join(" | ")}`);
      });
    }
  }

  async #fetch({ url, ...init }: HttpRequest): Promise<HttpResponse> {
    const { gateway, backend, platform } = this.#options;
    const { origin, pathname, search, href } = new URL(url);
    // Android also reaches the loopback addresses, as it does after `adb reverse`.
    const isDevnet = [DEVNET_URLS[platform], DEVNET_URLS.ios, gateway].includes(origin);
    const server = isDevnet ? gateway : origin === BACKEND_URL ? backend : undefined;
    if (server === undefined) throw new Error(`the phone cannot reach ${url}`);
    const response = await fetch(server + pathname + search, init);
    return {
      url: href,
      status: response.status,
      headers: [...response.headers],
      body: await response.bytes(),
    };
  }
}
