import { Code, ConnectError } from "@connectrpc/connect";
import { httpTransport, type ServiceTransport } from "@mobilecoin-ts/sdk";
import { grpcTransport } from "@mobilecoin-ts/service/client";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { Protocol } from "./observations.ts";
import { isWebPage } from "./report-failure.ts";
import type { CheckSettings } from "./server-check.ts";

/**
 * Opens one of the transports that wallets use, with doctor's deadline and signal on every call.
 *
 * @param onResponse Called with the headers of each successful response.
 */
export function openTransport(
  { network, chainId, timeoutMs, signal, secrets }: CheckSettings,
  uri: ServiceUri,
  protocol: Protocol,
  onResponse?: (headers: Headers) => void,
): ServiceTransport & Disposable {
  const transport =
    protocol === "gRPC"
      ? grpcTransport(uri, { timeoutMs, ...(chainId === undefined ? {} : { chainId }) })
      : httpTransport(uri, { gatewayUrl: protocol === "gateway" ? network?.gateway?.url : undefined });
  return {
    async unary(method, callSignal, _timeoutMs, header, ...rest) {
      const headers = new Headers(header);
      if (protocol !== "gRPC" && chainId) headers.set("chain-id", chainId);
      const either = AbortSignal.any([signal, callSignal].filter((one) => one !== undefined));
      try {
        const response = await transport.unary(method, either, timeoutMs, headers, ...rest);
        // An empty page would decode as a valid message.
        if (isWebPage(response.header)) throw new ConnectError("a web page", Code.DataLoss, response.header);
        secrets?.addCookies(response.header);
        secrets?.addCookies(response.trailer);
        onResponse?.(response.header);
        return response;
      } catch (error) {
        secrets?.addCookies(ConnectError.from(error).metadata);
        throw error;
      }
    },
    stream: (...call) => transport.stream(...call),
    clearCookies: () => transport.clearCookies(),
    [Symbol.dispose]: () => transport.close(),
  };
}
