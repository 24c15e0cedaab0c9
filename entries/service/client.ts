export {
  type ClientCredentials,
  type GrpcTransport,
  type GrpcTransportOptions,
  grpcTransport,
  type MessageStream,
} from "@mobilecoin-ts/service/client";
