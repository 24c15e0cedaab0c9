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
