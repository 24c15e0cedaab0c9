/** The page's origin. An https URL makes it a secure context, which Web Crypto requires. The name never resolves. */
export const PAGE_URL = "https://mobilecoin-ts.invalid/";

/** The global `bridge`, through which the page's script talks to the app. */
export interface PageBridge {
  readonly send: (frame: string) => void;
  receive: (frame: string) => void;
}

/** The messages that the page sends while it loads its script. They differ from all frames of a `TextChannel`. */
export const LOADING = { started: "S", nextPart: "N", ready: "R", failed: "F" } as const;

/**
 * The page. It requests its script part by part, and runs it after an empty part. This code uses old syntax, so that an
 * outdated WebView can report its failure.
 *
 * The policy blocks all network access. react-native-webview dispatches messages on `window` on iOS, and on `document`
 * on Android. Its events are synthetic, unlike those that another window could post.
 */
export const PAGE_HTML = `<!doctype html>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'unsafe-inline' 'wasm-unsafe-eval'; base-uri 'none'; form-action 'none'">
<script>
var bridge = (function () {
  var source = "", failure;
  function send(text) { window.ReactNativeWebView.postMessage(text); }
  function load(part) {
    source += part;
    if (part) return send("${LOADING.nextPart}");
    window.onerror = function (message) { failure = String(message); };
    var script = document.createElement("script");
    script.textContent = source;
    source = "";
    document.head.appendChild(script);
    send(bridge.receive === load ? "${LOADING.failed}" + (failure || "the script did not run") : "${LOADING.ready}");
  }
  function receive(event) { if (!event.isTrusted) bridge.receive(event.data); }
  window.addEventListener("message", receive);
  document.addEventListener("message", receive);
  (function start() {
    if (window.ReactNativeWebView) send("${LOADING.started}");
    else setTimeout(start, 10);
  })();
  return { send: send, receive: load };
})();
</script>`;
