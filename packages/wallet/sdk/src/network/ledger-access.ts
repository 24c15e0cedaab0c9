import type { PublicAddress } from "@mobilecoin-ts/account";
import type { CallOptions, ProvenTxOut } from "@mobilecoin-ts/fog/client";
import type { BlockCount, BlockIndex, FogResolver, Tx, TxOut } from "@mobilecoin-ts/transaction";
import type { ScanThreads } from "../scan/thread-checker.ts";
import type { AccountSource, AccountSourceOptions } from "../sync/account-source.ts";
import type { WalletState } from "../sync/wallet-state.ts";

export type { ProvenTxOut };

/** How far a ledger is. */
export interface LedgerHeights {
  /** Number of blocks in the ledger; the next block has this index. */
  readonly blockCount: BlockCount;
  /** Number of TxOuts in the ledger. */
  readonly txOutCount: bigint;
  /** No output is of a token with a higher id. Where that is known, wallets scan a quarter faster. */
  readonly highestTokenId?: bigint;
}

/** What a wallet must know of the network before it builds a transaction. */
export interface NetworkState extends LedgerHeights {
  /** Block version transactions must be built for. */
  readonly blockVersion: number;
  /** Minimum fee of each token that may pay fees, in its smallest unit, by token id. */
  readonly minimumFees: ReadonlyMap<bigint, bigint>;
  /** Set if no node reported `minimumFees`. Transactions then omit the fee map digest, because nodes reject one that differs from theirs. */
  readonly areFeesAssumed?: boolean;
}

/** The public part of a block that a wallet scans. */
export interface ScannedBlock {
  readonly index: bigint;
  /** Global index of the first of `outputs`. */
  readonly firstTxOutIndex: bigint;
  readonly outputs: readonly TxOut[];
  /**
   * The same in their ledger form, where the source has them so: wallets then decode of strangers' outputs what they have to.
   */
  readonly encodedOutputs?: readonly Uint8Array[];
  /** Key images spent in this block, 32 bytes each. */
  readonly keyImages: readonly Uint8Array[];
  /** When the block was signed, in Unix seconds, where the source knows. */
  readonly signedAt: bigint | undefined;
}

/** A node's answer to a proposed transaction. */
export type ProposeOutcome =
  | {
      readonly accepted: true;
      /** Number of blocks when the node accepted it. */
      readonly blockCount: BlockCount;
    }
  | {
      readonly accepted: false;
      /** Name of the `ProposeTxResult` (04 section 2.9). */
      readonly result: string;
      readonly message: string;
    };

export interface ProposeOptions {
  /** How often this very transaction was proposed before: a ledger with several nodes then asks another first. */
  readonly attempt?: number;
  /** Gives up waiting for the answer. */
  readonly signal?: AbortSignal | undefined;
}

/** What a wallet needs to pay, whichever way it finds what it owns. */
export interface PaymentAccess {
  /** As of now: after a refusal it tells what the network asks for by then. */
  networkState(options?: CallOptions): Promise<NetworkState>;
  /** TxOuts by global index with membership proofs of one ledger state, in the order asked. */
  provenTxOuts(indices: readonly bigint[], options?: CallOptions): Promise<readonly ProvenTxOut[]>;
  /**
   * Proposes a transaction; the same may be proposed again and again. When this throws, some node may have taken it all
   * the same, unless the error is an SdkError whose `data.taken` is `no`.
   */
  propose(tx: Tx, options?: ProposeOptions): Promise<ProposeOutcome>;
  /**
   * Finds the keys that the hints of outputs to these addresses are encrypted to. Without it, addresses with Fog cannot be paid,
   * nor can an account pay that has Fog itself.
   */
  fogResolver?(
    addresses: readonly PublicAddress[],
    tombstoneBlock: bigint,
    options?: CallOptions,
  ): Promise<FogResolver>;
  /**
   * Index of the block that spent an output, by its key image (32 bytes); undefined while it is unspent. Asked for outputs that are not
   * the account's, such as gifts. Without it the wallet reads the blocks.
   *
   * @param blockCount If the answer covers fewer blocks than this, throw a retryable error instead of reporting "unspent".
   */
  spentIn?(keyImage: Uint8Array, blockCount?: BlockCount): Promise<BlockIndex | undefined>;
  /** Place in the ledger of the output with this public key (32 bytes), if it is there. Asked and done without as `spentIn`. */
  txOutIndex?(publicKey: Uint8Array): Promise<bigint | undefined>;
}

/**
 * Where a wallet reads the ledger and proposes transactions: a local node now, a remote network behind the same calls.
 * Reads that fail are tried again for a while, unless they throw an SdkError that is not `retryable`.
 */
export interface LedgerAccess extends PaymentAccess {
  /** Threads for wallets that have many blocks to scan: `nodeThreads()`, `webThreads()`. Without, the caller's thread does it. */
  readonly scanThreads?: ScanThreads | undefined;
  /** How far the ledger is, where that is known without asking a node; else `networkState` tells wallets that read it. */
  heights?(): Promise<LedgerHeights>;
  /** Blocks `from` to `to - 1` in order. */
  blocks(from: bigint, to: bigint): AsyncIterable<ScannedBlock>;
}

/** A network that finds itself what an account owns, so that no wallet reads the ledger. `FogNetwork` is one. */
export interface FogAccess extends PaymentAccess {
  openAccount(options: AccountSourceOptions): AccountSource;
  /** Finds what an account owns whose spend key is elsewhere, by reading all blocks from the one at which `outputs` are. */
  watchAccount?(outputs: WalletState): AccountSource;
}
