import type { EnclaveOptions } from "../enclaves/enclave-site.ts";

/** The options of `consensus-node` that doctor compares with each other and with the peers. */
export interface NodeSettings extends EnclaveOptions {
  readonly chainId: string;
  readonly peerResponderId: string;
  readonly clientResponderId: string;
  /**
   * The message-signing key. It is validated after argument parsing, because the parser's errors would echo the key.
   */
  readonly msgSignerKey: string;
  readonly network: string;
  readonly ledgerPath: string;
  readonly originBlockPath?: string;
  readonly tokens?: string;
  readonly blockVersion: number;
  readonly mintingTrustRoot?: Uint8Array;
  readonly feeSpendPublicKey?: Uint8Array;
  readonly feeViewPublicKey?: Uint8Array;
}
