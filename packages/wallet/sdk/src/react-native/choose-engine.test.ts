import { expect, test } from "vitest";
import { chooseEngine, type Platform } from "./choose-engine.ts";
import type { Engine } from "./engine.ts";

const engineNamed = (name: string): Engine => ({
  channel: { postMessage() {}, addEventListener() {}, start() {}, close() {} },
  crashed: Promise.resolve(name),
});

const platformWith = (...features: string[]): Platform => ({
  hasWebAssembly: features.includes("WebAssembly"),
  startInApp: async () => engineNamed("app"),
  startWebView: async () => {
    if (!features.includes("WebView")) throw new Error("react-native-webview is not installed");
    return engineNamed("WebView");
  },
});

test.each([
  [["WebAssembly", "WebView"], undefined, "webassembly", "app"],
  [["WebView"], undefined, "webview", "WebView"],
  [[], undefined, "javascript", "app"],
  [["WebAssembly", "WebView"], "webview", "webview", "WebView"],
  [["WebView"], "javascript", "javascript", "app"],
] as const)("with %j and the request %s, the engine is %s", async (features, wanted, kind, host) => {
  const { choice, first, restart } = await chooseEngine(platformWith(...features), wanted);
  expect([choice.kind, await first.crashed, await (await restart()).crashed]).toEqual([kind, host, host]);
});

test("the JavaScript fallback reports why the WebView was not used", async () => {
  const { choice } = await chooseEngine(platformWith());
  expect(choice.reason).toContain("react-native-webview is not installed");
});

test.each(["webview", "webassembly"] as const)("a request for %s never falls back", async (wanted) => {
  await expect(chooseEngine(platformWith(), wanted)).rejects.toMatchObject({ code: "WorkerUnavailable" });
});
