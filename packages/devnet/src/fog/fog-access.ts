import { join } from "node:path";
import type { AttestationRoot, TrustedIdentity } from "@mobilecoin-ts/attestation";
import { DEVELOPMENT_CERTIFICATE_FILE, readAttestationRoot } from "@mobilecoin-ts/attestation/files";
import { localEvidenceVerifier } from "@mobilecoin-ts/attestation/internal";
import type { FogError } from "@mobilecoin-ts/fog";
import { connectFog, type FogServices } from "@mobilecoin-ts/fog/client";
import type { FogAccess, LedgerAccess } from "@mobilecoin-ts/sdk";
import { FogNetwork } from "@mobilecoin-ts/sdk/fog";
import { type ClientCredentials, grpcTransport } from "@mobilecoin-ts/service/client";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { authorityFolder } from "../data-directory.ts";
import { DevnetError } from "../error.ts";
import { readTrustedEnclave } from "../plan/trusted-enclave.ts";
import type { ServiceUrls } from "./service-urls.ts";

/** The URIs of the Fog services. */
export interface FogUris {
  readonly view: ServiceUri;
  readonly ledger: ServiceUri;
}

/** The enclave identities and attestation root trusted for Fog. */
export interface FogTrust {
  readonly view: readonly TrustedIdentity[];
  readonly ledger: readonly TrustedIdentity[];
  readonly root: AttestationRoot;
}

/** A connection to the Fog services. Dispose of it when finished. */
export interface FogConnection extends FogServices, AsyncDisposable {}

/**
 * Reads the trusted Fog enclaves of a local network.
 *
 * @throws DevnetError `NotADevnet` if the network has never run Fog.
 */
export async function readFogTrust(dataDir: string): Promise<FogTrust> {
  return {
    view: [readTrustedEnclave(dataDir, "fog-view")],
    ledger: [readTrustedEnclave(dataDir, "fog-ledger")],
    root: await readAttestationRoot(join(authorityFolder(dataDir), DEVELOPMENT_CERTIFICATE_FILE)),
  };
}

/**
 * Returns a gRPC connection to Fog that opens on first use.
 *
 * @param chainId The network's chain id, or an empty string to skip the check.
 */
export function openFog(
  uris: FogUris,
  trust: FogTrust,
  chainId: string,
  credentials?: ClientCredentials,
): FogConnection {
  const endpointOf = (service: "view" | "ledger") => ({
    transport: grpcTransport(uris[service], {
      ...(chainId !== "" && { chainId }),
      ...(credentials && { credentials }),
    }),
    responderId: uris[service].responderId,
    verify: localEvidenceVerifier({
      identities: trust[service],
      root: trust.root,
      chainId,
    }),
  });
  const endpoints = [endpointOf("view"), endpointOf("ledger")] as const;
  return {
    ...connectFog(...endpoints),
    async [Symbol.asyncDispose]() {
      for (const { transport } of endpoints) transport.close();
    },
  };
}

/**
 * Returns mobile-style wallet access to a local network. Fog finds the wallet's outputs, while `network`
 * supplies block headers, accepts transactions and resolves Fog keys.
 */
export function fogAccessOf(
  services: FogServices,
  network: LedgerAccess,
  onProblem: (problem: FogError) => void = () => {},
): FogAccess {
  return new FogNetwork({
    ...services,
    onProblem,
    isDevnet: network.isDevnet,
    revertibleBlockCount: network.revertibleBlockCount,
    consensus: {
      propose: (tx, options) => network.propose(tx, options),
      readLedgerSizes: async (offset, limit) => network.readLedgerSizes?.(offset, limit),
      async lastBlockInfo() {
        const { blockCount, blockVersion, minimumFees } = await network.networkState();
        return { blockIndex: blockCount - 1n, blockVersion, minimumFees };
      },
    },
    reports: {
      async resolverFor(addresses, tombstoneBlock) {
        if (network.fogResolver !== undefined) return network.fogResolver(addresses, tombstoneBlock);
        throw new DevnetError("NoFog", "this network cannot resolve Fog public keys");
      },
    },
  });
}

/** Returns the Fog view and Fog ledger URIs of a local network. */
export function fogUrisOf({ fogView, fogLedger }: ServiceUrls): FogUris {
  return {
    view: new ServiceUri("fogView", `insecure-fog-view://${new URL(fogView).host}/`),
    ledger: new ServiceUri("fogLedger", `insecure-fog-ledger://${new URL(fogLedger).host}/`),
  };
}
