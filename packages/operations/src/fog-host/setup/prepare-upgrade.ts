/**
 * Prepares a host for the release that runs this command, while an earlier one keeps serving. It changes nothing that the
 * earlier release could not start with, and writes wallets.json last, because that file permits the switch.
 */
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { pathExists, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { formatNetwork, type Network } from "@mobilecoin-ts/sdk";
import { readVerifiedSigStruct } from "../../trust/trust-files.ts";
import { UserError } from "../../user-error.ts";
import { checkStartup } from "../config/check-startup.ts";
import { parseConfig, type SiteConfig } from "../config/fog-toml.ts";
import {
  fitsRelease,
  locateManifest,
  type ManifestSet,
  readManifestSets,
  writeManifestSets,
} from "../config/manifest-sets.ts";
import { readSiteSettings } from "../config/read-settings.ts";
import { resolveConfig } from "../config/resolve-config.ts";
import type { DirectoryOptions } from "../config/site-files.ts";
import { loadNetwork } from "../config/site-network.ts";
import type { SiteSettings } from "../config/site-settings.ts";
import { isListed, updateWalletDescription } from "../config/wallet-description.ts";
import { rejectFlag, shortenPaths } from "./config-flags.ts";
import { compareNetwork } from "./init-site.ts";

export type PrepareOptions = DirectoryOptions & ManifestSet;

/**
 * Makes wallets.json trust this release's enclaves too, and returns the text to print.
 *
 * @param network The network's new description, if it has one.
 * @throws UserError; DocumentError
 */
export async function prepareUpgrade(options: PrepareOptions, network: Network | undefined): Promise<string> {
  const current = await readSiteSettings(options.dir);
  const { files } = current;
  if (current.database === undefined) {
    throw new UserError("a trial with an embedded database cannot change its enclaves", {
      advice: "keep the previous release for it, or start a new trial in another directory",
    });
  }

  const config = parseConfig(readTextFile(files.config), files.config);
  const next = { ...config, ...shortenPaths(options, files) };
  const site = await planSite(current, next, network).catch((error: unknown) => rejectFlag(error, {}));
  if (config.ingestManifest !== undefined) {
    if (!(await fitsRelease(next, config, files))) {
      throw new UserError("a manifest was signed with another security version than this release's", {
        advice:
          "sign a new set with this release, and pass its manifests; see docs/operators/sgx.md#sign-a-new-set",
      });
    }
    recordManifests(current, [config, next]);
  }
  if (network !== undefined && compareNetwork(network, current.network, files))
    writeFileAtomicallySync(files.network, formatNetwork(network));
  await updateWalletDescription(site, "prepare");

  return `${files.wallets} trusts this release's enclaves, and any that the host still uses.
Repeat this command on each other host, and publish that file. Keep the current release running until your users' wallets have it.`;
}

/** Returns the settings with which this release would run. @throws SettingError */
async function planSite(
  current: SiteSettings,
  config: SiteConfig,
  network: Network | undefined,
): Promise<SiteSettings> {
  const { files } = current;
  if (network !== undefined) compareNetwork(network, current.network, files);
  const site = {
    ...current,
    ...resolveConfig(config, network ?? loadNetwork(current.network, files.directory), files),
  };
  await checkStartup(site, config.database);
  return site;
}

/** Adds sets to manifests.json, and removes each signed one that wallets no longer trust. */
function recordManifests({ files }: SiteSettings, added: readonly ManifestSet[]): void {
  const isInUse = (set: ManifestSet) => {
    const signature = `${locateManifest(set, "ingest", files.directory)}.sig`;
    if (!pathExists(signature)) return true;
    return isListed(files, "ingest", bytesToHex(readVerifiedSigStruct(signature).mrEnclave));
  };
  writeManifestSets(files, [...readManifestSets(files).filter(isInUse), ...added]);
}
