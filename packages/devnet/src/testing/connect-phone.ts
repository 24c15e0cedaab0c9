import { evidenceVerifier } from "@mobilecoin-ts/attestation";
import { connectFog } from "@mobilecoin-ts/fog/client";
import { httpTransport } from "@mobilecoin-ts/sdk";
import { grpcTransport } from "@mobilecoin-ts/service/client";
import { ServiceUri } from "@mobilecoin-ts/wire";
import type { FogConnection, FogTrust } from "../fog/fog-access.ts";

export const PHONE_PROTOCOLS = ["grpc", "http"] as const;

/** Connects to Fog view and Fog ledger through a single `fog://` or `insecure-fog://` URL, as the phone SDKs do. */
export function connectPhone(
  url: string,
  protocol: (typeof PHONE_PROTOCOLS)[number],
  trust: FogTrust,
  chainId = "",
): FogConnection {
  const uri = new ServiceUri("fogReport", url);
  const transport = protocol === "grpc" ? grpcTransport(uri) : httpTransport(uri);
  const createEndpoint = (service: "view" | "ledger") => ({
    transport,
    chainId,
    responderId: uri.responderId,
    verify: evidenceVerifier({
      identities: trust[service],
      root: trust.root,
      time: () => new Date(),
      chainId,
    }),
  });
  return {
    ...connectFog(createEndpoint("view"), createEndpoint("ledger")),
    [Symbol.asyncDispose]: async () => transport[Symbol.dispose](),
  };
}
