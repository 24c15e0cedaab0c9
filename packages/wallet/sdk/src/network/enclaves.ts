import type { MrEnclaveIdentity, TrustedIdentity } from "@mobilecoin-ts/attestation";
import { hex } from "@scure/base";
import type { Network } from "./network.ts";

/** The Intel security advisories that the published enclaves mitigate in software. */
const ADVISORIES = {
  configAdvisories: [],
  // mobilecoinfoundation/mobilecoin 7.0.0, consensus/enclave/measurement/src/lib.rs, and its Fog counterparts;
  // signalapp/Signal-Android, MobileCoinMainNetConfig.java, MobileCoinTestNetConfig.java
  hardeningAdvisories: ["INTEL-SA-00334", "INTEL-SA-00615", "INTEL-SA-00657"],
} as const;

/** Returns the trusted identity for a published enclave. */
export function published(mrEnclave: string): readonly [MrEnclaveIdentity] {
  return [{ kind: "mrEnclave", mrEnclave: hex.decode(mrEnclave), ...ADVISORIES }];
}

/** Returns identities that match the enclaves of release 7.0.0, and later ones, if they have this signer. */
export function signedBy(mrSigner: string): Network["trust"] {
  const identity = (productId: number, minimumSvn: number): readonly TrustedIdentity[] => [
    { kind: "mrSigner", mrSigner: hex.decode(mrSigner), productId, minimumSvn, ...ADVISORIES },
  ];
  // mobilecoinfoundation/mobilecoin 7.0.0, consensus/enclave/measurement/build.rs, and its Fog counterparts
  return {
    consensus: identity(1, 10),
    fogLedger: identity(2, 9),
    fogView: identity(3, 9),
    fogIngest: identity(4, 9),
  };
}

/**
 * The Fog enclaves of release 7.0.0. They contain no network-specific configuration, so mainnet and testnet run the
 * same enclaves.
 *
 * Sources: mobilecoinfoundation/mobilecoin 7.0.0, tools/release/README.md (an example from the release's own build);
 * signalapp/Signal-Android, MobileCoinMainNetConfig.java and MobileCoinTestNetConfig.java, and signalapp/Signal-iOS,
 * MobileCoinAPI+Configuration.swift (both from July 2025).
 */
export const FOG_ENCLAVES = {
  fogIngest: published("0578f62dd30d92e31cb8d2df8e84ca216aaf12a5ffdea011042282b53a9e9a7a"),
  fogView: published("57f5ba050d15d3e9c1cf19222e44a370fb64d8a683c9b33f3d433699ca2d58f2"),
  fogLedger: published("3892a844d9ed7dd0f41027a43910935429bd36d82cc8dc1db2aba98ba7929dd1"),
} as const;
