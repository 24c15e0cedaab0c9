import { type EnclaveCheck, mainnet, type Network, type NetworkEnclave } from "@mobilecoin-ts/sdk";

/** Returns a successful check of an enclave that matches the network's trusted identity. */
export function provenCheck(
  enclave: NetworkEnclave,
  uri: string,
  { network = mainnet, time = new Date() }: { readonly network?: Network; readonly time?: Date } = {},
): EnclaveCheck {
  const trusted = network.trust[enclave];
  const [identity] = trusted;
  if (identity?.kind !== "mrEnclave")
    throw new Error("this network has no MRENCLAVE identity for the enclave");
  return {
    ...{ enclave, uri, time, trusted },
    root: network.developmentRoot === undefined ? "intel" : "development",
    outcome: {
      isProven: true,
      proof: {
        mrEnclave: identity.mrEnclave,
        mrSigner: new Uint8Array(32).fill(0x2c),
        productId: 1,
        securityVersion: 10,
        identity,
        tcbStatus: "SWHardeningNeeded",
        advisories: ["INTEL-SA-00334", "INTEL-SA-00615"],
      },
    },
  };
}

/** Returns a failed check of an enclave with an unexpected measurement. */
export function refusedCheck(enclave: NetworkEnclave, uri: string, time: Date = new Date()): EnclaveCheck {
  const found = `MRENCLAVE ${"b7".repeat(32)}`;
  return {
    ...{ enclave, uri, time, root: "intel", trusted: mainnet.trust[enclave] },
    outcome: {
      isProven: false,
      refusal: { code: "Identity", step: "identity", found, wanted: "57".repeat(32) },
    },
  };
}
