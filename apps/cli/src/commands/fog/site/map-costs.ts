/** Translates a host's enclave options into the planner's inputs. */
import {
  calculateMapCosts,
  type HostMemory,
  type ManifestFile,
  type MapCosts,
  measureHostMemory,
} from "@mobilecoin-ts/fog-site/internal/planning";
import { type EnclaveOptions, findManifest } from "../../../server/enclave-site.ts";
import type { SiteSettings } from "./site-settings.ts";

/** Returns the costs of a host's enclaves. @throws CliError; EnclaveError if a manifest is unreadable */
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
