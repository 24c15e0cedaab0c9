import type { QuorumSet } from "@mobilecoin-ts/ledger";
import type { BlockCount } from "@mobilecoin-ts/transaction";

/** The known state of a node. Undefined fields are unknown. */
export interface KnownNode {
  /** The `host:port` by which peers identify the node. */
  readonly responderId: string;
  readonly name?: string | undefined;
  /** Ed25519 message-signing key, 32 bytes. */
  readonly nodeKey?: Uint8Array | undefined;
  /** The current Ed25519 block-signing key, 32 bytes. */
  readonly blockSigningKey?: Uint8Array | undefined;
  readonly quorumSet?: QuorumSet | undefined;
  /** Whether the node responded, or undefined if it was not queried. */
  readonly isReachable?: boolean | undefined;
  /** The time at which the node reported its state, in Unix milliseconds. */
  readonly heardAt?: number | undefined;
  readonly blockCount?: BlockCount | undefined;
  /** The last slot that the node externalized since startup. */
  readonly lastSlot?: bigint | undefined;
  /** The node's latest SCP phase in the current slot. */
  readonly phase?: string | undefined;
  readonly isBehind?: boolean | undefined;
  /** Whether the node has stopped voting because its blocks differ from those of its peers. */
  readonly isForked?: boolean | undefined;
  readonly blockVersion?: number | undefined;
  /** The minimum transaction fee by token, in the token's smallest unit. */
  readonly minimumFees?: ReadonlyMap<bigint, bigint> | undefined;
}
