/**
 * wallets.json lists each program's enclaves from the oldest to the newest. Those before a host's own belong to earlier
 * releases, and those after it to a release that is being prepared, so the file needs no other record of an upgrade.
 */
import { isDeepStrictEqual } from "node:util";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { pathExists, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import type { Network } from "@mobilecoin-ts/sdk";
import { formatNetwork, parseNetwork } from "@mobilecoin-ts/sdk/internal/network";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { describeFog, toEnclaveIdentity } from "../../trust/trust-files.ts";
import { UserError } from "../../user-error.ts";
import { parsePublicUrl } from "./addresses.ts";
import { type EnclaveIds, FOG_PROGRAMS, identifyEnclaves } from "./site-enclaves.ts";
import type { SiteFiles } from "./site-files.ts";
import { recordIdentity } from "./site-identity.ts";
import { loadNetwork } from "./site-network.ts";
import type { SiteSettings } from "./site-settings.ts";

const DAY_MS = 86_400_000;
const LISTS = { ingest: "fogIngest", view: "fogView", ledger: "fogLedger" } as const;

type Trusted = Network["trust"]["fogView"];

/**
 * `keep` adds the host's enclaves if they are missing, `prepare` makes them the newest, and `finish` removes those of
 * earlier releases.
 */
type TrustChange = "keep" | "prepare" | "finish";

/** Returns whether wallets.json lists an enclave. @throws SdkError if the file is invalid */
export function isListed(files: SiteFiles, program: keyof EnclaveIds, id: string): boolean {
  return findEnclave(readDescription(files)?.trust[LISTS[program]] ?? [], id) >= 0;
}

/**
 * Checks that the users of a Fog can know this release's enclaves. A trial, and a Fog without a key, have no users.
 *
 * @throws UserError; SdkError if wallets.json is invalid
 */
export async function requireTrustedEnclaves(site: SiteSettings): Promise<void> {
  const { files, database } = site;
  if (database === undefined || pathExists(files.firstStart) || !pathExists(files.wallets)) return;
  const ids = await identifyEnclaves(site);
  const unknown = FOG_PROGRAMS.filter((program) => !isListed(files, program, ids[program]));
  if (unknown.length === 0) return;
  throw new UserError(
    `${files.wallets} does not trust this release's enclaves (${unknown.join(", ")}), so wallets would reject them`,
    {
      advice:
        "keep the previous release running, and run fog prepare-upgrade with this release; see Upgrade in docs/operators/fog-maintenance.md",
    },
  );
}

/**
 * Writes wallets.json, and returns whether it changed. First records the settings that wallets will depend on.
 *
 * @throws UserError; SdkError if the existing file is invalid
 */
export async function updateWalletDescription(
  site: SiteSettings,
  change: TrustChange = "keep",
): Promise<boolean> {
  const { files, url, responderId } = site;
  const ids = await identifyEnclaves(site);
  // A gateway relays only to the network's own Fog.
  const { gateway: _, ...network } = loadNetwork(site.network, files.directory);
  recordIdentity(files, url, network);
  const earlier = readDescription(files);
  // Senders must also trust the ingest enclaves of the network's other Fogs.
  const listEnclaves = (program: keyof EnclaveIds, shared: Trusted = []) =>
    changeTrust(earlier?.trust[LISTS[program]] ?? [], shared, ids[program], change);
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
      fogIngest: listEnclaves("ingest", network.trust.fogIngest),
      fogView: listEnclaves("view"),
      fogLedger: listEnclaves("ledger"),
    },
  };

  const json = formatNetwork(description);
  if (earlier !== undefined && formatNetwork({ ...earlier, asOf: description.asOf }) === json) return false;
  parseNetwork(json, { name: files.wallets });
  return writeFileAtomicallySync(files.wallets, json);
}

function readDescription({ wallets, directory }: SiteFiles): Network | undefined {
  return pathExists(wallets) ? loadNetwork(wallets, directory) : undefined;
}

function findEnclave(trusted: Trusted, id: string): number {
  return trusted.findIndex((other) => other.kind === "mrEnclave" && bytesToHex(other.mrEnclave) === id);
}

function changeTrust(earlier: Trusted, shared: Trusted, id: string, change: TrustChange): Trusted {
  const trusted = merge(earlier, shared);
  const position = findEnclave(trusted, id);
  const own = trusted[position];
  if (own === undefined) return [...trusted, toEnclaveIdentity(hexToBytes(id))];
  if (change === "keep") return trusted;
  if (change === "prepare") return [...trusted.toSpliced(position, 1), own];
  const isShared = (identity: Trusted[number]) => shared.some((other) => isDeepStrictEqual(identity, other));
  return trusted.filter((other, i) => i >= position || other.kind !== "mrEnclave" || isShared(other));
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
