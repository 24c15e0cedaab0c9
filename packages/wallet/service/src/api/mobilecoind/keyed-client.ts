import { createClient, type Transport } from "@connectrpc/connect";
import { MobilecoindAPI } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import type { MobilecoindClient } from "./json/route.ts";

/** Returns a mobilecoind client that sends an API key with each call, if there is one. */
export function createKeyedClient(transport: Transport, apiKey: string | undefined): MobilecoindClient {
  if (apiKey === undefined) return createClient(MobilecoindAPI, transport);
  const withKey = (header?: HeadersInit) => {
    const headers = new Headers(header);
    headers.set("x-api-key", apiKey);
    return headers;
  };
  return createClient(MobilecoindAPI, {
    unary: (method, signal, timeoutMs, header, ...rest) =>
      transport.unary(method, signal, timeoutMs, withKey(header), ...rest),
    stream: (method, signal, timeoutMs, header, ...rest) =>
      transport.stream(method, signal, timeoutMs, withKey(header), ...rest),
  });
}
