/** The script that runs in the WebView. An exception here makes the app choose another engine. */
import { AccountKey } from "@mobilecoin-ts/account";
import type { PageBridge } from "./page.ts";
import { relayedFetch } from "./relayed-fetch.ts";
import { serveEngine } from "./serve-engine.ts";
import { TextChannel } from "./text-channel.ts";

declare const bridge: PageBridge;

if (
  [AbortSignal.any, Promise.withResolvers, Map.groupBy, URL.canParse].some((needed) => needed === undefined)
)
  throw new Error("the system WebView is outdated");
// Load the curve kernel, which fails without WebAssembly, for example in Lockdown Mode on iOS.
void AccountKey.random().defaultSubaddress;

const channel = new TextChannel(bridge.send);
serveEngine(channel, {
  onRelay: (relay) => {
    globalThis.fetch = relayedFetch(relay);
  },
});
bridge.receive = (frame) => channel.receive(frame);
