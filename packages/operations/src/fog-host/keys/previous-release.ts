/**
 * Only the enclave that sealed an ingress key can use it, and only its own release can run that enclave. install.sh keeps
 * every release in one directory, so a host finds the right one by its measurement, even after a restore.
 *
 * After an upgrade, `fog run` runs that release's ingest server next to its own until the old key is finished, and starts it
 * again after a crash or a reboot. No backup contains a release, so a machine that is rebuilt in that time needs the previous
 * package too.
 */
import { execFile } from "node:child_process";
import { readdirSync, realpathSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { promisify } from "node:util";
import { pathExists } from "@mobilecoin-ts/runtime/files";
import { z } from "zod";
import { listMeasuredHashes, locateManifest, readManifestSets } from "../config/manifest-sets.ts";
import { identifyEnclave } from "../config/site-enclaves.ts";
import type { SiteSettings } from "../config/site-settings.ts";
import { SiteError } from "../error.ts";

const MEASURE_TIMEOUT_MS = 120_000;
const LAUNCHER = join("bin", "mobilecoin.mjs");

const measurementSchema = z.object({ mrEnclave: z.string(), bundleSha256: z.string() });

interface PreviousRelease {
  /** The path of the release's `mobilecoin` command. */
  readonly command: string;
  readonly gramineManifest: string | undefined;
}

/**
 * Returns the installed release, and the manifest, that run an ingest enclave.
 *
 * @param ownCommand The path of this release's `mobilecoin` command.
 * @throws SiteError `EnclaveChanged`
 */
export async function findPreviousRelease(
  site: Pick<SiteSettings, "files" | "enclaves">,
  enclaveId: string,
  ownCommand = process.argv[1] ?? "",
): Promise<PreviousRelease> {
  const { enclaveMode, gramineManifest } = site.enclaves.ingest;
  const manifests = await listManifests(site, enclaveId);
  for (const command of listCommands(ownCommand)) {
    const measured = await measureIngest(command);
    if (measured === undefined) continue;
    const isSigned = enclaveMode === "gramine";
    if (!isSigned && measured.mrEnclave !== enclaveId) continue;
    const manifest = manifests.find((path) =>
      listMeasuredHashes(path, isSigned).includes(measured.bundleSha256),
    );
    if (gramineManifest === undefined || manifest !== undefined)
      return { command, gramineManifest: manifest };
  }
  const restore =
    gramineManifest === undefined ? "" : `, and restore the manifests that ${site.files.manifests} lists`;
  throw new SiteError(
    "EnclaveChanged",
    `the ingest enclave has changed, and no installed release has the enclave ${enclaveId}, which sealed an ingress key that is still needed`,
    `install the previous release with install.sh --no-switch, under the same prefix as this one${restore}; the key is unchanged`,
  );
}

/** Returns the recorded ingest manifests that may have a measurement. Only a signed one states it. */
async function listManifests(
  { files, enclaves }: Pick<SiteSettings, "files" | "enclaves">,
  enclaveId: string,
): Promise<string[]> {
  const manifests: string[] = [];
  for (const set of readManifestSets(files)) {
    const gramineManifest = locateManifest(set, "ingest", files.directory);
    if (gramineManifest === undefined) continue;
    if (enclaves.ingest.enclaveMode === "gramine") {
      if (!pathExists(`${gramineManifest}.sig`)) continue;
      const ingest = { ...enclaves.ingest, gramineManifest };
      if ((await identifyEnclave({ enclaves: { ...enclaves, ingest } }, "ingest")) !== enclaveId) continue;
    }
    manifests.push(gramineManifest);
  }
  return manifests;
}

/** Returns the commands of the installed releases, starting with the latest. Outside install.sh's directory, no neighbor is trusted. */
function listCommands(ownCommand: string): string[] {
  if (!pathExists(ownCommand)) return [];
  const own = realpathSync(ownCommand);
  const releases = dirname(dirname(dirname(own)));
  if (basename(releases) !== "releases" || basename(dirname(releases)) !== "mobilecoin") return [own];
  return readdirSync(releases)
    .filter((name) => !name.startsWith("."))
    .sort((a, b) => b.localeCompare(a, "en", { numeric: true }))
    .map((name) => join(releases, name, LAUNCHER));
}

async function measureIngest(command: string): Promise<z.infer<typeof measurementSchema> | undefined> {
  const words = [command, "enclave", "measure", "--program", "fog-ingest", "--json"];
  try {
    const { stdout } = await promisify(execFile)(process.execPath, words, { timeout: MEASURE_TIMEOUT_MS });
    return measurementSchema.parse(JSON.parse(stdout));
  } catch {
    // A release that does not run here cannot serve the key, and the caller reports if none does.
    return undefined;
  }
}
