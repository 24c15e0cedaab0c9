import { reasonOf } from "@mobilecoin-ts/runtime";
import { SdkError } from "../error.ts";
import { type Engine, UnsupportedEngine } from "./engine.ts";

/**
 * Where a wallet's cryptography runs: in the app with WebAssembly, in a hidden WebView, or in the app as plain
 * JavaScript, which is much slower.
 *
 * `openWallet` uses the first of these that works. Only `webview` keeps the app responsive during a payment. It needs
 * react-native-webview, a `WalletHost`, and a system WebView as recent as Safari 17.4 or Chrome 121. The other two need
 * expo-crypto or react-native-get-random-values if the app has no Web Crypto.
 *
 * The wallet falls back to `javascript` if the WebView lacks WebAssembly, as in Lockdown Mode on iOS, or has not started after
 * 15 seconds, as under a full-screen modal on iOS. In the second case, it keeps retrying, and switches between two calls.
 */
export type EngineKind = "webassembly" | "webview" | "javascript";

/** The engine that a wallet uses. */
export interface EngineChoice {
  /** Where the wallet's code runs. */
  readonly kind: EngineKind;
  /** Why this engine was chosen. The text is meant for logs and may change. */
  readonly reason: string;
}

export interface Platform {
  readonly hasWebAssembly: boolean;
  readonly startInApp: () => Promise<Engine>;
  readonly startWebView: () => Promise<Engine>;
}

export interface ChosenEngine {
  readonly choice: EngineChoice;
  readonly first: Engine;
  /** Starts another engine of the same kind. */
  readonly restart: () => Promise<Engine>;
  /** Starts the engine that this one stands in for. It is absent if no faster engine can become available. */
  readonly startFaster?: () => Promise<ChosenEngine>;
}

/**
 * Starts the requested engine, or else the fastest one that works.
 *
 * @throws SdkError `WorkerUnavailable`.
 */
export async function chooseEngine(platform: Platform, wanted?: EngineKind): Promise<ChosenEngine> {
  const inApp = platform.hasWebAssembly ? "webassembly" : "javascript";
  const start = async (kind: EngineKind, reason: string): Promise<ChosenEngine> => {
    const restart = async () => {
      try {
        if (kind === "webview") return await platform.startWebView();
        if (kind === inApp) return await platform.startInApp();
        throw new Error(`the app's own engine is "${inApp}"`);
      } catch (cause) {
        throw new SdkError("WorkerUnavailable", `cannot start the ${kind} engine: ${reasonOf(cause)}`, {
          cause,
        });
      }
    };
    return { choice: { kind, reason }, first: await restart(), restart };
  };
  if (wanted !== undefined) return start(wanted, "the app requested this engine");
  if (platform.hasWebAssembly) return start(inApp, "the JavaScript engine supports WebAssembly");
  const startFaster = () => start("webview", "the JavaScript engine does not support WebAssembly");
  try {
    return await startFaster();
  } catch (error) {
    const fallback = await start(inApp, reasonOf(error));
    return isUnsupported(error) ? fallback : { ...fallback, startFaster };
  }
}

/** Returns whether an engine failed to start for a permanent reason. */
export function isUnsupported(error: unknown): boolean {
  return error instanceof SdkError && error.cause instanceof UnsupportedEngine;
}
