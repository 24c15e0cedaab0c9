import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { FogProgram } from "@mobilecoin-ts/fog-site/internal/planning";
import { readVerifiedSigStruct } from "../../../files/trust-files.ts";
import { programNamed } from "../../enclave/programs.ts";
import type { SiteSettings } from "./site-settings.ts";

/** Returns an enclave's MRENCLAVE in hex, from which its sealing key is derived. @throws CliError; EnclaveError */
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
