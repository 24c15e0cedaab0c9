import type { PublicAddress } from "@mobilecoin-ts/account";
import type { FogHint } from "@mobilecoin-ts/consensus";
import { FogError } from "@mobilecoin-ts/fog";
import { ReportSource } from "@mobilecoin-ts/fog/client";
import { UserError } from "@mobilecoin-ts/operations";
import { readRoot, readSignerIdentity } from "@mobilecoin-ts/operations/trust";
import { grpcTransport } from "@mobilecoin-ts/service/client";
import { encryptFogHint } from "@mobilecoin-ts/transaction";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { interruptible } from "../../../core/interruptible.ts";
import type { FogOptions } from "./mint-options.ts";

const TIMEOUT_MS = 30_000;

/** Creates the hint that lets the recipient's Fog service find the minted output. @throws UserError */
export async function fogHintFor(address: PublicAddress, options: FogOptions): Promise<FogHint> {
  const { fogIngestEnclaveCss, attestationRoot, chainId = "" } = options;
  if (fogIngestEnclaveCss === undefined) {
    throw new UserError("the recipient's address uses Fog, but no trusted ingest enclave was specified", {
      advice: "use generate-mint-tx or generate-and-submit-mint-tx with --fog-ingest-enclave-css <file>",
    });
  }
  const reports = new ReportSource({
    identities: [readSignerIdentity(fogIngestEnclaveCss)],
    root: await readRoot(attestationRoot),
    connect: (url) =>
      grpcTransport(new ServiceUri("fogReport", url), {
        timeoutMs: TIMEOUT_MS,
        ...(chainId === "" ? {} : { chainId }),
      }),
  });
  try {
    const resolver = await interruptible("nothing was minted", (signal) =>
      reports.resolverFor([address], 0n, { signal }),
    );
    const { ingressPublicKey, expiry } = resolver.resolve(address);
    return { eFogHint: encryptFogHint(ingressPublicKey, address), expiry };
  } catch (cause) {
    if (!(cause instanceof FogError)) throw cause;
    throw new UserError("cannot get a Fog ingress key for the recipient", {
      cause,
      advice: "nothing was minted; the recipient's Fog service may be down or running a different enclave",
    });
  }
}
