import { reasonOf } from "@mobilecoin-ts/runtime";
import { SdkError } from "../error.ts";
import type { Engine } from "./engine.ts";

/**
 * Where a wallet's cryptography runs: in the app with WebAssembly, in a hidden WebView, or in the app as plain
 * JavaScript, which is much slower.
 */
export type EngineKind = "webassembly" | "webview" | "javascript";

/** The engine that a wallet uses. */
export interface EngineChoice {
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
  try {
    return await start("webview", "the JavaScript engine does not support WebAssembly");
  } catch (error) {
    return start(inApp, reasonOf(error));
  }
}
