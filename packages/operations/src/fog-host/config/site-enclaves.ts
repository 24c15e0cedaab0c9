import { bytesToHex } from "@mobilecoin-ts/crypto";
import { programNamed } from "../../enclaves/programs.ts";
import { readVerifiedSigStruct } from "../../trust/trust-files.ts";
import type { FogProgram } from "../planning/map-costs.ts";
import type { SiteSettings } from "./site-settings.ts";

/** Returns an enclave's MRENCLAVE in hex, from which its sealing key is derived. @throws UserError; EnclaveError */
export async function identifyEnclave(
  { enclaves }: Pick<SiteSettings, "enclaves">,
  program: FogProgram,
): Promise<string> {
  const { enclaveMode, gramineManifest } = enclaves[program];
  const { mrEnclave } =
    enclaveMode === "gramine"
      ? readVerifiedSigStruct(`${gramineManifest}.sig`)
      : await (await programNamed(`fog-${program}`)).identity();
  return bytesToHex(mrEnclave);
}

export const FOG_PROGRAMS = ["ingest", "view", "ledger"] as const;

/** The MRENCLAVE of each of a host's enclaves, in hex. */
export type EnclaveIds = Readonly<Record<FogProgram, string>>;

/** Returns the MRENCLAVE of each of a host's enclaves. @throws UserError; EnclaveError */
export async function identifyEnclaves(site: Pick<SiteSettings, "enclaves">): Promise<EnclaveIds> {
  return {
    ingest: await identifyEnclave(site, "ingest"),
    view: await identifyEnclave(site, "view"),
    ledger: await identifyEnclave(site, "ledger"),
  };
}
