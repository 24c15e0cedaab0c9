import { type Clock, pause, reasonOf } from "@mobilecoin-ts/runtime";
import { type Engine, UnsupportedEngine } from "./engine.ts";
import { LOADING, PAGE_HTML, PAGE_URL } from "./page.ts";
import { TextChannel } from "./text-channel.ts";

/**
 * The watchdog counts ticks instead of elapsed time. Timers do not fire while the app is suspended, so a long
 * suspension counts as one tick.
 */
const TICK_MS = 1_000;
const TICKS_TO_START = 15;
const TICKS_PER_PING = 5;
/** The page cannot respond while it computes, so this limit is generous. */
const TICKS_TO_RESPOND = 60;

/** A view of one transparent pixel. A WebView that is detached or has no size may be throttled or never load. */
const HIDDEN = { position: "absolute", top: 0, left: 0, width: 1, height: 1, opacity: 0 } as const;

/** The props of react-native-webview's component that carry the bridge. */
export interface WebViewProps {
  readonly ref: (view: { postMessage(text: string): void } | null) => void;
  readonly onMessage: (event: { readonly nativeEvent: { readonly data: string } }) => void;
  readonly onShouldStartLoadWithRequest: (request: { readonly url: string }) => boolean;
  readonly onContentProcessDidTerminate: () => void;
  readonly onRenderProcessGone: () => void;
  readonly onError: () => void;
}

/** Renders a new WebView, and returns a function that removes it. */
export type ShowWebView = (props: WebViewProps) => () => void;

/** The props that are the same for all WebViews. `incognito` is omitted, because on Android it deletes the app's cookies. */
export const FIXED_PROPS = {
  source: { html: PAGE_HTML, baseUrl: PAGE_URL },
  // The library opens any URL that is not on this list in the system browser, without calling our filter.
  originWhitelist: ["*"],
  setSupportMultipleWindows: false,
  domStorageEnabled: false,
  webviewDebuggingEnabled: false,
  containerStyle: { ...HIDDEN, pointerEvents: "none" },
  accessibilityElementsHidden: true,
  importantForAccessibility: "no-hide-descendants",
} as const;

/** Starts the SDK in a new WebView. Rejects with an error that describes why the WebView did not start. */
export function startWebView(show: ShowWebView, script: readonly string[], clock: Clock): Promise<Engine> {
  const started = Promise.withResolvers<Engine>();
  const crashed = Promise.withResolvers<string>();
  const stopped = new AbortController();
  let view: Parameters<WebViewProps["ref"]>[0] = null;
  let sentParts = 0;
  let isReady = false;
  let silentTicks = 0;

  const frames = new TextChannel((frame) => view?.postMessage(frame));
  const close = () => {
    stopped.abort();
    frames.close();
    hide();
  };
  const fail = (reason: string, error = new Error(reason)) => {
    if (stopped.signal.aborted) return;
    close();
    started.reject(error);
    crashed.resolve(reason);
  };
  const channel: Engine["channel"] = {
    postMessage: (message) => frames.postMessage(message),
    addEventListener: (type, listener) => frames.addEventListener(type, listener),
    start: () => {},
    close,
  };
  const receive = (text: string) => {
    silentTicks = 0;
    if (text === LOADING.started && sentParts > 0) fail("the WebView reloaded");
    else if (isReady) frames.receive(text);
    else if (text === LOADING.started || text === LOADING.nextPart)
      view?.postMessage(script[sentParts++] ?? "");
    else if (text !== LOADING.ready) {
      const reason = `the WebView cannot run the SDK: ${text.slice(1, 200)}`;
      fail(reason, new UnsupportedEngine(reason));
    } else {
      isReady = true;
      started.resolve({ channel, crashed: crashed.promise });
    }
  };
  const hide = show({
    ref: (current) => {
      view = current;
      // React also detaches and reattaches a ref within one commit.
      queueMicrotask(() => view === null && sentParts > 0 && fail("the WebView was unmounted"));
    },
    onMessage: ({ nativeEvent }) => {
      try {
        if (!stopped.signal.aborted) receive(nativeEvent.data);
      } catch (error) {
        // A parser's message may quote the input, which can contain secrets.
        fail(error instanceof RangeError ? reasonOf(error) : "the WebView sent a malformed message");
      }
    },
    onShouldStartLoadWithRequest: ({ url }) => url === PAGE_URL || url === "about:blank",
    onContentProcessDidTerminate: () => fail("the system stopped the WebView's process"),
    onRenderProcessGone: () => fail("the system stopped the WebView's process"),
    onError: () => fail("the WebView failed to load"),
  });
  const watch = async () => {
    while (!stopped.signal.aborted) {
      await pause(clock, TICK_MS, stopped.signal);
      if (++silentTicks > (isReady ? TICKS_TO_RESPOND : TICKS_TO_START)) fail("the WebView does not respond");
      else if (isReady && silentTicks >= TICKS_PER_PING) frames.ping();
    }
  };
  void watch();
  return started.promise;
}
