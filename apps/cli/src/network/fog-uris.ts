import type { FogUris } from "@mobilecoin-ts/devnet/access";
import { UserError } from "@mobilecoin-ts/operations";
import type { Network } from "@mobilecoin-ts/sdk";
import { SERVICES, ServiceUri, WireError } from "@mobilecoin-ts/wire";
import type { FogUriOptions } from "../options/shared-options.ts";

/**
 * Returns the Fog view and ledger URIs from the options, falling back to `otherwise`. Returns undefined unless both are
 * known.
 *
 * @throws UserError if a URI is invalid
 */
export function fogUrisOf(
  { fogView, fogLedger }: FogUriOptions,
  otherwise: FogUriOptions = {},
): FogUris | undefined {
  const [view, ledger] = [fogView ?? otherwise.fogView, fogLedger ?? otherwise.fogLedger];
  if (view === undefined || ledger === undefined) return undefined;
  return { view: uriOf("fogView", view), ledger: uriOf("fogLedger", ledger) };
}

/** Returns a network whose Fog servers are replaced by those that the options specify. */
export function withFogUris(network: Network, { fogView, fogLedger }: FogUriOptions): Network {
  return {
    ...network,
    fogView: fogView === undefined ? network.fogView : [withServiceScheme("fogView", fogView)],
    fogLedger: fogLedger === undefined ? network.fogLedger : [withServiceScheme("fogLedger", fogLedger)],
  };
}

function withServiceScheme(kind: "fogView" | "fogLedger", text: string): string {
  const { scheme } = SERVICES[kind];
  return text.replace(/^https:/i, `${scheme}:`).replace(/^http:/i, `insecure-${scheme}:`);
}

/** Parses a Fog service URI. Also accepts the HTTP URLs that `network.json` uses. */
function uriOf(kind: "fogView" | "fogLedger", text: string): ServiceUri {
  const { scheme } = SERVICES[kind];
  try {
    return new ServiceUri(kind, withServiceScheme(kind, text));
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    // Do not echo the URI, because it may contain a password.
    throw new UserError("invalid Fog service URI", {
      cause,
      advice: `expected a URI such as http://localhost:5200 or ${scheme}://fog.example:443/`,
    });
  }
}
