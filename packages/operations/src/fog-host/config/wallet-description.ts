import { isDeepStrictEqual } from "node:util";
import { equalBytes, hexToBytes } from "@mobilecoin-ts/crypto";
import { pathExists, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import type { Network } from "@mobilecoin-ts/sdk";
import { formatNetwork, parseNetwork } from "@mobilecoin-ts/sdk/internal/network";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { describeFog, toEnclaveIdentity } from "../../trust/trust-files.ts";
import type { FogProgram } from "../planning/map-costs.ts";
import { parsePublicUrl } from "./addresses.ts";
import { identifyEnclave } from "./site-enclaves.ts";
import { recordIdentity } from "./site-identity.ts";
import { loadNetwork } from "./site-network.ts";
import type { SiteSettings } from "./site-settings.ts";

const DAY_MS = 86_400_000;

/**
 * Writes wallets.json, and returns whether it changed. Fog enclaves stay trusted once they are listed, because hosts are
 * upgraded one at a time. First records the settings that wallets will depend on.
 *
 * @throws UserError; SdkError if the existing file is invalid
 */
export async function updateWalletDescription(site: SiteSettings): Promise<boolean> {
  const { files, url, responderId } = site;
  // A gateway relays only to the network's own Fog.
  const { gateway: _, ...network } = loadNetwork(site.network, files.directory);
  recordIdentity(files, url, network);
  const earlier = pathExists(files.wallets) ? loadNetwork(files.wallets, files.directory) : undefined;
  const addEnclave = async (program: FogProgram, trusted: Network["trust"]["fogView"] = []) => {
    const mrEnclave = hexToBytes(await identifyEnclave(site, program));
    const isListed = trusted.some(
      (other) => other.kind === "mrEnclave" && equalBytes(other.mrEnclave, mrEnclave),
    );
    return isListed ? trusted : [...trusted, toEnclaveIdentity(mrEnclave)];
  };
  const { useTls } = parsePublicUrl(url);
  const reportServers = merge(
    earlier?.reportServers,
    network.reportServers,
    network.fog && [network.fog.reportUrl],
  );
  const description: Network = {
    ...network,
    asOf: chooseDate(earlier),
    fog: describeFog(url, files.rootCertificate),
    fogView: [`${ServiceUri.fromResponderId("fogView", responderId, useTls)}`],
    fogLedger: [`${ServiceUri.fromResponderId("fogLedger", responderId, useTls)}`],
    ...(reportServers.length > 0 && { reportServers }),
    trust: {
      consensus: network.trust.consensus,
      fogIngest: await addEnclave("ingest", merge(earlier?.trust.fogIngest, network.trust.fogIngest)),
      fogView: await addEnclave("view", earlier?.trust.fogView),
      fogLedger: await addEnclave("ledger", earlier?.trust.fogLedger),
    },
  };

  const json = formatNetwork(description);
  if (earlier !== undefined && formatNetwork({ ...earlier, asOf: description.asOf }) === json) return false;
  parseNetwork(json, { name: files.wallets });
  return writeFileAtomicallySync(files.wallets, json);
}

/** Returns today's date, or the day after the earlier description's if that is later. Apps ignore an update with the same date. */
function chooseDate(earlier: Network | undefined): string {
  const today = new Date();
  const next = earlier === undefined ? today : new Date(Date.parse(earlier.asOf) + DAY_MS);
  return (next > today ? next : today).toISOString().slice(0, 10);
}

function merge<T>(...lists: (readonly T[] | undefined)[]): T[] {
  const all = lists.flatMap((list) => list ?? []);
  return all.filter((item, i) => all.findIndex((other) => isDeepStrictEqual(item, other)) === i);
}
