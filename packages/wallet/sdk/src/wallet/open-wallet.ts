import { AccountKey } from "@mobilecoin-ts/account";
import { hkdfSha512 } from "@mobilecoin-ts/crypto";
import { type RandomBytes, systemRandom } from "@mobilecoin-ts/curve";
import { type Clock, systemClock } from "@mobilecoin-ts/runtime";
import { type ConnectOptions, connectNetwork } from "../network/connect/connect-network.ts";
import type { FogAccess, LedgerAccess } from "../network/ledger-access.ts";
import type { Network } from "../network/network.ts";
import type { AccountKeys } from "../signing/account-keys.ts";
import { localSigner, type TransactionSigner } from "../signing/transaction-signer.ts";
import { memoryStore } from "../store/memory-store.ts";
import { SealedStore } from "../store/sealed-store.ts";
import type { Store } from "../store/store.ts";
import type { Subaddresses } from "../sync/subaddress-book.ts";
import { accountKeysOf, type WalletAccount } from "./account.ts";
import type { OpenWallet } from "./opened-wallet.ts";
import { restoreWallet } from "./restore-wallet.ts";
import { EventHub } from "./wallet-events.ts";

export interface OpenWalletOptions {
  readonly account: WalletAccount;
  /** A network as data, such as `mainnet`, or a connection that the caller made and closes. */
  readonly network: Network | FogAccess | LedgerAccess;
  /** Holds the synced state and the payments of one network. Defaults to a store in memory. The caller closes it. */
  readonly store?: Store;
  /** How to connect to a network that is given as data. */
  readonly connect?: ConnectOptions;
  /** As for `Wallet`. */
  readonly subaddresses?: Iterable<Subaddresses>;
  readonly gapLimit?: bigint;
  /**
   * The first block that can contain the account's outputs (default: the one that `account` specifies, the stored one, or 0). Over Fog,
   * only `recover` uses it. If it is earlier than the stored one, scanning starts over.
   */
  readonly firstBlock?: bigint;
  /**
   * Discards the stored sync state, rescans, and binds the store to the current ledger. Stored payments are kept, so do not use this
   * option to move a store to another network.
   */
  readonly readsAnew?: boolean;
  /** Blocks that a payment may take before it expires. */
  readonly tombstoneDistance?: bigint;
  /**
   * Makes prepared and unsigned payments reserve their inputs softly: coin selection prefers other outputs, but uses these if it has to,
   * and then only one of the two transactions can land. By default, unsigned payments reserve their inputs until they are discarded or
   * expire, and prepared payments reserve nothing. Use this option if callers may abandon a transaction without discarding it.
   */
  readonly softReservations?: boolean;
  /**
   * Lets `prepareUnsigned` spend outputs whose key images are unknown, if the others do not cover the payment. If such an output turns
   * out to be spent, the network rejects the transaction. Implies `softReservations`.
   */
  readonly spendsUnverified?: boolean;
  /** Signs in place of the account's own keys, or for them where `account` has view keys only. */
  readonly signer?: TransactionSigner;
  readonly random?: RandomBytes;
  readonly clock?: Clock;
}

/**
 * Opens the wallet of an account as it was left: what it knew is there at once, and payments that were under way are followed to
 * their end. Unless there are any, nothing is asked of the network before a call needs it.
 *
 * @throws AccountError for a phrase that is none; SdkError as the store's, and `SpendKeyNeeded` for view keys where nobody may read blocks; as
 * `connectNetwork`
 */
export function openWallet(options: OpenWalletOptions): Promise<OpenWallet> {
  return openWalletWith(options, new EventHub());
}

/** As `openWallet`, for who has to hear of all changes without asking the network for them. */
export async function openWalletWith(options: OpenWalletOptions, events: EventHub): Promise<OpenWallet> {
  const { network, store = memoryStore(), subaddresses = [], gapLimit } = options;
  const isData = "consensus" in network;
  const account = await accountKeysOf(options.account, isData ? network.fog : undefined);
  const damaged = new Set<string>();
  const records = new SealedStore({
    store,
    secret: storeSecretOf(account),
    onDamage: ({ kind }) => {
      damaged.add(kind);
      events.emit({ type: "rebuilt", what: kind });
    },
  });
  const connection = isData ? connectNetwork(network, watched(options.connect, events)) : undefined;
  const { random = systemRandom, clock = systemClock } = options;
  const own = account instanceof AccountKey ? localSigner(account, random) : undefined;
  return restoreWallet({
    ...{ account, signer: options.signer ?? own, records, events, random, clock, subaddresses, gapLimit },
    ...{ firstBlock: options.firstBlock ?? firstBlockOf(options.account), readsAnew: options.readsAnew },
    access: connection ?? (network as FogAccess | LedgerAccess),
    tombstoneDistance: options.tombstoneDistance,
    softReservations: options.softReservations || options.spendsUnverified,
    spendsUnverified: options.spendsUnverified,
    damaged,
    disconnect: async () => connection?.[Symbol.asyncDispose](),
  });
}

function firstBlockOf(account: WalletAccount): bigint | undefined {
  return typeof account === "object" && "firstBlock" in account ? account.firstBlock : undefined;
}

/** Tells those who listen to the wallet, too, which servers answer, and which enclaves prove themselves. */
function watched(options: ConnectOptions = {}, events: EventHub): ConnectOptions {
  return {
    ...options,
    onEndpoint: (event) => {
      options.onEndpoint?.(event);
      events.emit({ type: "endpoint", ...event });
    },
    onEnclave: (check) => {
      options.onEnclave?.(check);
      events.emit({ type: "enclave", check });
    },
  };
}

/** Returns the 32-byte secret that encrypts a wallet's store. Any holder of the account's view key can derive it. */
export function storeSecretOf({ viewPrivateKey }: AccountKeys): Uint8Array {
  return hkdfSha512({ salt: "mobilecoin-ts wallet store", key: viewPrivateKey.toBytes(), length: 32 });
}
