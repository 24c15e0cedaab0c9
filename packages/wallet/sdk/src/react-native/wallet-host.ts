import { pause, systemClock } from "@mobilecoin-ts/runtime";
import { type Engine, UnsupportedEngine } from "./engine.ts";
import { peers } from "./peers.ts";
import { FIXED_PROPS, type ShowWebView, startWebView, type WebViewProps } from "./web-view-engine.ts";

/** How often and how long to wait for `WalletHost`, because an app may open a wallet before its first render. */
const HOST_POLLS = 60;
const HOST_POLL_MS = 50;

let views: readonly (WebViewProps & { readonly key: number })[] = [];
let lastKey = 0;
/** The functions that make each mounted host render again. */
const hosts = new Set<() => void>();

function setViews(next: typeof views): void {
  views = next;
  for (const notify of hosts) notify();
}

function subscribe(notify: () => void): () => void {
  hosts.add(notify);
  return () => hosts.delete(notify);
}

const show: ShowWebView = (props) => {
  const view = { ...props, key: ++lastKey };
  setViews([...views, view]);
  return () => setViews(views.filter((other) => other !== view));
};

/**
 * Renders the hidden WebViews in which wallets run. Render exactly one, at the root of the app. It renders nothing on
 * the web, or if react-native-webview is not installed.
 */
export function WalletHost(): null {
  const react = peers.react?.();
  const current = react?.useSyncExternalStore(subscribe, () => views) ?? [];
  const elements = current.map((props) =>
    react?.createElement(peers["react-native-webview"]?.()?.WebView, { ...FIXED_PROPS, ...props }),
  );
  // The declared type is a valid React node that does not require React's type declarations.
  return elements as unknown as null;
}

/** Starts the SDK in a WebView that `WalletHost` renders. Rejects with an error that describes what is missing. */
export async function startHostedWebView(): Promise<Engine> {
  if (peers["react-native-webview"]?.() === undefined)
    throw new UnsupportedEngine("react-native-webview is not installed");
  for (let poll = 0; hosts.size === 0 && poll < HOST_POLLS; poll++) await pause(systemClock, HOST_POLL_MS);
  if (hosts.size !== 1) throw new Error(`expected the app to render one <WalletHost />, found ${hosts.size}`);
  const { PAGE_SCRIPT } = await import("./page-script.ts");
  return startWebView(show, PAGE_SCRIPT, systemClock);
}
