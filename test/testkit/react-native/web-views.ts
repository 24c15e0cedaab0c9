import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { type WebSocket as Socket, WebSocketServer } from "ws";
import type { Driver, Engine } from "../browser/driver.ts";
import type { MountedWebView, Platform, ToApp } from "./protocol.ts";

interface HostedPage {
  readonly html: string;
  readonly onMessage: (data: string) => void;
  readonly onError: (error: unknown) => void;
}

/** A page in a browser tab. Once it is closed, none of its messages are delivered. */
interface OpenPage {
  /** Dispatches a message event on `target`. As in a native WebView, it is lost if the page has not loaded. */
  dispatch(target: "window" | "document", data: unknown): void;
  close(): Promise<void>;
}

/**
 * Hosts WebView pages in a real browser. They are served from loopback, which is a secure context like their HTTPS base
 * URL, and the native bridge is a WebSocket that opens before the page's security policy applies.
 */
export class Browser implements AsyncDisposable {
  readonly #engine: Engine;
  readonly #pages = new Map<string, HostedPage & { socket?: Socket }>();
  /** Tabs are reused, because each new WebKit tab starts a browser. */
  readonly #spareTabs: Driver[] = [];
  readonly #server = createServer(({ url = "" }, response) => {
    const bridge = `<!doctype html><script>(${installBridge})()</script>`;
    response.setHeader("content-type", "text/html; charset=utf-8");
    response.end(bridge + (this.#pages.get(url)?.html ?? ""));
  }).listen(0, "127.0.0.1");
  readonly #listening = once(this.#server, "listening");

  constructor(engine: Engine) {
    this.#engine = engine;
    new WebSocketServer({ server: this.#server }).on("connection", (socket, { url = "" }) => {
      const page = this.#pages.get(url);
      if (page !== undefined) page.socket = socket;
      socket.on("message", (data) => this.#pages.get(url)?.onMessage(String(data)));
    });
  }

  open(page: HostedPage): OpenPage {
    const path = `/${randomUUID()}`;
    this.#pages.set(path, page);
    const loading = this.#load(path);
    loading.catch(page.onError);
    return {
      dispatch: (target, data) => this.#pages.get(path)?.socket?.send(JSON.stringify({ target, data })),
      close: async () => {
        if (!this.#pages.delete(path)) return;
        const tab = await loading;
        await tab.goto("about:blank");
        this.#spareTabs.push(tab);
      },
    };
  }

  async #load(path: string): Promise<Driver> {
    await this.#listening;
    const tab = this.#spareTabs.pop() ?? (await this.#engine.newDevice());
    await tab.goto(`http://127.0.0.1:${(this.#server.address() as AddressInfo).port}${path}`);
    return tab;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#engine[Symbol.asyncDispose]();
    this.#server.close();
  }
}

/** Runs in the page. */
function installBridge(): void {
  const socket = new WebSocket(location.href.replace("http", "ws"));
  const opened = new Promise((resolve) => socket.addEventListener("open", resolve));
  const postMessage = (data: unknown) =>
    socket.readyState === WebSocket.OPEN
      ? socket.send(String(data))
      : opened.then(() => socket.send(String(data)));
  socket.addEventListener("message", (event) => {
    const { target, data } = JSON.parse(event.data);
    (target === "window" ? window : document).dispatchEvent(new MessageEvent("message", { data }));
  });
  // A closed page's finalizers can still run, and in a reused tab, their `window` is the next page with its bridge.
  let isClosed = false;
  window.addEventListener("pagehide", () => {
    isClosed = true;
  });
  class PageRegistry<Held> extends FinalizationRegistry<Held> {
    constructor(finalize: (held: Held) => void) {
      super((held) => isClosed || finalize(held));
    }
  }
  Object.assign(window, { ReactNativeWebView: { postMessage }, FinalizationRegistry: PageRegistry });
}

interface WebViewsOptions {
  readonly platform: Platform;
  readonly browser: Browser | undefined;
  readonly post: (message: ToApp) => void;
  readonly fail: (reason: unknown) => void;
}

/** Plays react-native-webview's native view for one app process, with each platform's events. */
export class WebViews {
  readonly #options: WebViewsOptions;
  readonly #pages = new Map<number, OpenPage>();

  constructor(options: WebViewsOptions) {
    this.#options = options;
  }

  /** Opens and closes pages to match the mounted views. */
  update(mounted: readonly MountedWebView[]): void {
    const { browser, fail } = this.#options;
    for (const [tag, page] of this.#pages) {
      if (mounted.some((view) => view.tag === tag)) continue;
      this.#pages.delete(tag);
      page.close().catch(fail);
    }
    for (const view of mounted) {
      if (this.#pages.has(view.tag)) continue;
      if (browser === undefined) fail("it mounted a WebView, but the phone has none");
      else {
        const onMessage = (data: string) => this.#deliver(view, data);
        this.#pages.set(view.tag, browser.open({ html: view.html, onMessage, onError: fail }));
      }
    }
  }

  command(tag: number, command: string, data: unknown): void {
    const { platform, fail } = this.#options;
    const target = platform === "ios" ? "window" : "document";
    if (command === "postMessage") this.#pages.get(tag)?.dispatch(target, data);
    else fail(`the WebView command ${command} is not simulated`);
  }

  async kill(): Promise<void> {
    const { platform, post } = this.#options;
    const type = platform === "ios" ? "topContentProcessDidTerminate" : "topRenderProcessGone";
    const closing = this.close();
    for (const tag of this.#pages.keys())
      post({ kind: "viewEvent", tag, type, payload: { didCrash: false } });
    await closing;
  }

  async close(): Promise<void> {
    await Promise.all([...this.#pages.values()].map((page) => page.close()));
  }

  #deliver({ tag, baseUrl: url, messagingModuleName }: MountedWebView, data: string): void {
    const { platform, post } = this.#options;
    if (platform === "ios") post({ kind: "viewEvent", tag, type: "topMessage", payload: { url, data } });
    else {
      const args = [{ nativeEvent: { url, data }, messagingModuleName }];
      post({ kind: "moduleCall", module: "RNCWebViewMessagingModule", method: "onMessage", args });
    }
  }
}
