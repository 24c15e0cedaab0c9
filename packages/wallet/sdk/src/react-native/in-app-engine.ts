import type { ChannelEnd } from "../worker/link.ts";
import type { OwnOptions } from "../worker/serve-wallets.ts";
import type { Engine } from "./engine.ts";
import { peers } from "./peers.ts";
import { installPolyfills } from "./polyfills.ts";

type Listener = (event: { readonly data: unknown }) => void;

/** Starts the SDK on the app's JavaScript thread. It uses a link like a WebView does, so that both behave alike. */
export async function startInApp(own: OwnOptions = {}): Promise<Engine> {
  await installPolyfills(peers);
  const { serveEngine } = await import("./serve-engine.ts");
  const listeners: Listener[] = [];
  const endOf = (side: number): ChannelEnd => ({
    postMessage: (data) => queueMicrotask(() => listeners[1 - side]?.({ data })),
    addEventListener: (_type, listener) => {
      listeners[side] = listener;
    },
    start: () => {},
    close: () => listeners.splice(0),
  });
  serveEngine(endOf(0), { isInApp: true, own });
  return { channel: endOf(1), crashed: new Promise(() => {}) };
}
