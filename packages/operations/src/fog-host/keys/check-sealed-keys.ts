import { readKeys } from "@mobilecoin-ts/fog-ingest/internal";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { identifyEnclave } from "../config/site-enclaves.ts";
import type { SiteSettings } from "../config/site-settings.ts";
import { SiteError } from "../error.ts";
import { IngestSlots } from "./ingest-slots.ts";
import { findPreviousRelease } from "./previous-release.ts";
import { listSealedKeys } from "./sealed-keys.ts";

/**
 * Checks that this release can continue with a host's keys, without opening them. If it can use one of them itself, it
 * must run even without the previous release, and the keeper reports the other key.
 *
 * @throws SiteError `EnclaveChanged`; RecoveryError
 */
export async function checkSealedKeys(site: SiteSettings, database: RecoveryDatabase): Promise<void> {
  const own = await identifyEnclave(site, "ingest");
  // The keeper reports unreadable files.
  const keys = listSealedKeys(
    new IngestSlots(site.files.keys),
    await readKeys(database),
    own,
    () => undefined,
  );
  const enclaves = new Set(keys.filter(({ use }) => use === "needed").map(({ enclave }) => enclave));
  if (enclaves.has(own)) return;
  for (const enclave of enclaves) {
    if (site.database === undefined) {
      throw new SiteError(
        "EnclaveChanged",
        `the ingest enclave has changed, so this release cannot unseal the ingress key in ${site.files.keys}, which is unchanged`,
        "a trial cannot change its enclave; run the previous release, or start a new trial in another directory",
      );
    }
    await findPreviousRelease(site, enclave);
  }
}
