import type { FogUris } from "@mobilecoin-ts/devnet/access";
import { SERVICES, ServiceUri, WireError } from "@mobilecoin-ts/wire";
import { CliError } from "../core/cli-error.ts";
import type { FogUriOptions } from "../options/shared-options.ts";

/**
 * Returns the Fog view and ledger URIs from the options, falling back to `otherwise`. Returns undefined unless both are
 * known.
 *
 * @throws CliError if a URI is invalid
 */
export function fogUrisOf(
  { fogView, fogLedger }: FogUriOptions,
  otherwise: FogUriOptions = {},
): FogUris | undefined {
  const [view, ledger] = [fogView ?? otherwise.fogView, fogLedger ?? otherwise.fogLedger];
  if (view === undefined || ledger === undefined) return undefined;
  return { view: uriOf("fogView", view), ledger: uriOf("fogLedger", ledger) };
}

/** Parses a Fog service URI. Also accepts the HTTP URLs that `network.json` uses. */
function uriOf(kind: "fogView" | "fogLedger", text: string): ServiceUri {
  const { scheme } = SERVICES[kind];
  try {
    return new ServiceUri(
      kind,
      text.replace(/^https:/i, `${scheme}:`).replace(/^http:/i, `insecure-${scheme}:`),
    );
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    // Do not echo the URI, because it may contain a password.
    throw new CliError("invalid Fog service URI", {
      cause,
      advice: `expected a URI such as http://localhost:5200 or ${scheme}://fog.example:443/`,
    });
  }
}
