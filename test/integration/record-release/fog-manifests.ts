/** Records the manifests.json of a Fog host that is prepared for an upgrade. The recorded host uses no Gramine, so it has none. */
import { copyFileSync, mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { writeManifestSets } from "../../../packages/operations/src/fog-host/config/manifest-sets.ts";
import { listSiteFiles } from "../../../packages/operations/src/fog-host/config/site-files.ts";

export const FOG_MANIFESTS_FILE = "fog-manifests.json";

/** The recorded sets, starting with the oldest. Never change them. */
export const MANIFEST_SETS = ["enclaves/previous", "/opt/enclaves/next"].map((directory) => ({
  ingestManifest: `${directory}/fog-ingest`,
  viewManifest: `${directory}/fog-view`,
  ledgerManifest: `${directory}/fog-ledger`,
}));

/** Writes the file into a release's directory. */
export async function recordFogManifests(release: string): Promise<void> {
  using host = mkdtempDisposableSync(join(tmpdir(), "fog-"));
  const files = listSiteFiles(host.path);
  writeManifestSets(files, MANIFEST_SETS);
  copyFileSync(files.manifests, join(release, FOG_MANIFESTS_FILE));
}
