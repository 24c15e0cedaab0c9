import {
  type DevelopmentAuthority,
  type SigStruct,
  SimulatedQuotingEnclave,
} from "@mobilecoin-ts/attestation";
import { GramineQuotingProvider } from "../gramine/gramine-quoting-provider.ts";
import {
  PcsCollateralProvider,
  type PcsCollateralProviderOptions,
} from "../gramine/pcs-collateral-provider.ts";
import type { QuotingProvider } from "./report-cache.ts";
import type { GramineCommand, StartEnclaveOptions, StatedEnclave } from "./start-enclave.ts";

interface Simulation {
  /** The development authority that issues the evidence. */
  readonly authority: DevelopmentAuthority;
  /** The directory that stores the simulated CPU sealing key. */
  readonly sealFolder: string;
  /** The identity to put in the evidence instead of the enclave's actual measurement. */
  readonly statedAs?: StatedEnclave;
}

/** The run mode of a server's enclave and the source of its evidence. */
export type EnclaveSite =
  /** A simulated enclave in a worker thread or in a separate process. */
  | (Simulation & { readonly kind: "worker" | "process" })
  /** A simulated enclave under Gramine, without SGX. */
  | (Simulation & GramineCommand & { readonly kind: "gramine-direct" })
  /** An enclave on SGX hardware, under Gramine. */
  | (GramineCommand & {
      readonly kind: "gramine";
      /** The service that provides the collateral for quotes. */
      readonly collateral: PcsCollateralProviderOptions;
    });

/** Returns the identity in a SIGSTRUCT, for a simulated enclave to present in place of its own. */
export function statedEnclaveOf({ mrEnclave, mrSigner, isvProdId, isvSvn }: SigStruct): StatedEnclave {
  return { mrEnclave, mrSigner, productId: isvProdId, securityVersion: isvSvn };
}

/** Returns the options for starting an enclave at `site`. */
export function startOptionsAt(
  site: EnclaveSite,
): Pick<StartEnclaveOptions, "mode" | "sealFolder" | "root" | "statedAs"> {
  if (site.kind === "gramine") return { mode: site };
  const { authority, sealFolder, statedAs, ...mode } = site;
  return { mode, root: authority.root, sealFolder, ...(statedAs && { statedAs }) };
}

/** Returns the quoting provider for an enclave's `ReportCache`: Gramine or simulated, depending on `site`. */
export function quotingAt(site: EnclaveSite, enclave: { quote(): Promise<Uint8Array> }): QuotingProvider {
  return site.kind === "gramine"
    ? new GramineQuotingProvider({ enclave, collateral: new PcsCollateralProvider(site.collateral) })
    : new SimulatedQuotingEnclave({ authority: site.authority, now: () => new Date() });
}
