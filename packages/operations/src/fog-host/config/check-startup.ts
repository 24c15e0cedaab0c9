/**
 * Loads everything that the settings name, with the functions that the servers use. `run` does so before it starts, and
 * `init` and `join` before they write a file. Other commands do not, so that they work on a host that cannot start.
 */

import { checkManifest } from "@mobilecoin-ts/enclave/internal";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { loadAuthorities } from "@mobilecoin-ts/service";
import { readTlsFiles } from "@mobilecoin-ts/service/internal";
import { PostgresServer } from "@mobilecoin-ts/service/postgres";
import { openBlockSources } from "../../chain/block-sources.ts";
import { findManifest } from "../../enclaves/enclave-site.ts";
import { programNamed } from "../../enclaves/programs.ts";
import { UserError } from "../../user-error.ts";
import { type Setting, SettingError } from "./fog-toml.ts";
import { identifyEnclave } from "./site-enclaves.ts";
import type { SiteSettings } from "./site-settings.ts";

/** Checks that `fog run` can use a host's settings, without any connection. @throws SettingError */
export async function checkStartup(
  site: Pick<SiteSettings, "listen" | "chain" | "enclaves">,
  databaseUrl: string | undefined,
): Promise<void> {
  const { chain, enclaves } = site;
  const { tls } = site.listen;
  if (databaseUrl !== undefined) await check("database", () => new PostgresServer(databaseUrl));
  if (tls !== undefined) await check("tlsCertificate", () => readTlsFiles(tls));
  await check("network", () => openBlockSources({ ...chain, archives: [] })[Symbol.dispose]());
  await check("archives", () => openBlockSources(chain)[Symbol.dispose]());

  const { pccsCa } = enclaves.ingest;
  if (pccsCa !== undefined) await check("pccsCa", () => loadAuthorities(pccsCa));
  for (const program of ["ingest", "view", "ledger"] as const) {
    const { enclaveMode, gramineManifest } = enclaves[program];
    if (enclaveMode !== "gramine" && enclaveMode !== "gramine-direct") continue;
    await check(`${program}Manifest`, async () => {
      const { sha256 } = await (await programNamed(`fog-${program}`)).bundle();
      checkManifest(findManifest(enclaveMode, gramineManifest).manifestFile, { bundleSha256: sha256 });
      await identifyEnclave(site, program);
    });
  }
}

async function check(setting: Setting, load: () => unknown): Promise<void> {
  try {
    await load();
  } catch (error) {
    const advice = error instanceof UserError && error.advice !== undefined ? `; ${error.advice}` : "";
    throw new SettingError(setting, `is not usable: ${reasonOf(error)}${advice}`);
  }
}
