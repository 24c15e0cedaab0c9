import { ServiceUri, WireError } from "@mobilecoin-ts/wire";
import { FogError } from "./error.ts";

/**
 * Normalizes a report server's URL to its scheme, host and port, for comparison (07 section 2.1).
 *
 * @throws FogError `Url`.
 */
export function normalReportUrl(url: string): string {
  try {
    const { useTls, host, port } = new ServiceUri("fogReport", url);
    return `${useTls ? "fog" : "insecure-fog"}://${host}:${port}/`;
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    throw new FogError("Url", "the address has an invalid Fog report URL", cause);
  }
}
