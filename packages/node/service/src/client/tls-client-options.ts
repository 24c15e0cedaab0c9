import type { ServiceUri } from "@mobilecoin-ts/wire";
import { loadAuthorities } from "../certificates/expiry.ts";
import { ServiceError } from "../error.ts";

export interface TlsClientOptions {
  readonly minVersion?: "TLSv1.2";
  readonly servername?: string;
  readonly ca?: string;
}

/**
 * Returns Node's TLS options for a connection to a service, following the URI's `tls-hostname` and `ca-bundle`.
 *
 * @throws ServiceError `CaBundle`
 */
export function tlsClientOptions(uri: ServiceUri, caBundle = uri.parameter("ca-bundle")): TlsClientOptions {
  if (!uri.useTls) return {};
  const name = uri.tlsHostnameOverride;
  return {
    minVersion: "TLSv1.2",
    ...(name === undefined ? {} : { servername: name }),
    ...(caBundle === undefined ? {} : { ca: readCaBundle(caBundle) }),
  };
}

function readCaBundle(file: string): string {
  try {
    const text = loadAuthorities(file);
    if (text.includes("-----BEGIN CERTIFICATE-----")) return text;
  } catch (cause) {
    throw new ServiceError("CaBundle", `cannot read the CA bundle ${file}; check the path`, cause);
  }
  throw new ServiceError(
    "CaBundle",
    `${file} contains no certificates; specify a PEM file of certificate authorities`,
  );
}
