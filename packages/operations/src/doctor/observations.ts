import type { NetworkEnclave } from "@mobilecoin-ts/sdk";

/** A transport to a service. `gateway` is HTTP through the gateway in the network description. */
export type Protocol = "HTTP" | "gRPC" | "gateway";

/** The result of verifying evidence under one trust policy. `absent` means that the description has no such policy. */
export interface Verdict {
  readonly result: "accepted" | "rejected" | "absent";
  readonly reason?: string;
}

/** The contents of an enclave's evidence. They are proven only if a policy accepted it, and missing if it is malformed. */
export interface EnclaveClaims {
  readonly mrEnclave?: string;
  readonly mrSigner?: string;
  readonly productId?: number;
  readonly securityVersion?: number;
  readonly tcbStatus?: string;
  readonly advisories?: readonly string[];
}

export interface ObservedEnclave extends EnclaveClaims {
  readonly about: string;
  readonly enclave: NetworkEnclave;
  /** The verdict under the pinned policy, which wallets use. */
  readonly trust: Verdict;
  /** The verdict under the signer policy, which the wallet service and mobilecoind also accept. */
  readonly signerTrust: Verdict;
}

export interface ObservedServer {
  readonly about: string;
  readonly transports: readonly { readonly protocol: Protocol; readonly ok: boolean }[];
  readonly blockCount: bigint | undefined;
  readonly blockVersion: number | undefined;
  readonly minimumFees: Readonly<Record<string, bigint>> | undefined;
  readonly reportExpiries: Readonly<Record<string, bigint>> | undefined;
}

/** The facts that doctor learned about a network. The field names are those of the JSON report. */
export interface Observations {
  readonly servers: ObservedServer[];
  readonly enclaves: ObservedEnclave[];
  /**
   * `verifiedBlock` is the index of the block that matched one of the quorum's last three headers, or null if none did.
   * Merged files are not downloaded.
   */
  readonly archives: { readonly about: string; readonly verifiedBlock: bigint | null }[];
  quorum?: {
    readonly blockIndex: bigint;
    readonly blockId: string;
    readonly threshold: number;
    readonly nodeCount: number;
    readonly agreeing: readonly string[];
  };
  account?: { readonly blockCount: bigint };
}
