/** Translates a host's enclave options into the planner's inputs. */

import { type EnclaveOptions, findManifest } from "../../enclaves/enclave-site.ts";
import { type HostMemory, measureHostMemory } from "../planning/host-memory.ts";
import { calculateMapCosts, type ManifestFile, type MapCosts } from "../planning/map-costs.ts";
import type { SiteSettings } from "./site-settings.ts";

/** Returns the costs of a host's enclaves. @throws UserError; EnclaveError if a manifest is unreadable */
export async function readMapCosts({ ingest, view, ledger }: SiteSettings["enclaves"]): Promise<MapCosts> {
  return calculateMapCosts({
    ingest: locateManifest(ingest),
    view: locateManifest(view),
    ledger: locateManifest(ledger),
  });
}

/** Returns the memory that a host's enclaves and processes can use. */
export function measureMemory({ view }: SiteSettings["enclaves"]): HostMemory {
  return measureHostMemory({ usesSgx: view.enclaveMode === "gramine" });
}

function locateManifest({ enclaveMode, gramineManifest }: EnclaveOptions): ManifestFile | undefined {
  if (enclaveMode !== "gramine" && enclaveMode !== "gramine-direct") return undefined;
  return {
    file: findManifest(enclaveMode, gramineManifest).manifestFile,
    usesSgx: enclaveMode === "gramine",
  };
}
