// The entry point for clients. It avoids loading the metrics and logging libraries that servers use.

export { onStopSignal, type SignalSource } from "../run/stop-signals.ts";
export { getActiveProxy, requireNoProxyBypass } from "./active-proxy.ts";
export {
  type ClientCredentials,
  type TokenCredentialsOptions,
  tokenCredentials,
} from "./credentials.ts";
export { type GrpcTransport, type GrpcTransportOptions, grpcTransport } from "./grpc-transport.ts";
export type { MessageStream } from "./message-stream.ts";
export { type TlsClientOptions, tlsClientOptions } from "./tls-client-options.ts";
