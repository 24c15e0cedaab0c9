import { AccountKey } from "@mobilecoin-ts/account";
import { hkdfSha512 } from "@mobilecoin-ts/crypto";
import { type RandomBytes, systemRandom } from "@mobilecoin-ts/curve";
import { type Clock, systemClock } from "@mobilecoin-ts/runtime";
import { CAN_VERIFY_BLOCKS, openVerifiedBlocks } from "#verified-blocks";
import type { ExternalSubaddresses } from "../account/subaddresses/external-subaddresses.ts";
import { requireSubaddresses, type Subaddresses } from "../account/subaddresses/subaddress-book.ts";
import type { OptionTypes } from "../check-options.ts";
import { connectNetwork, NetworkConnection } from "../connect/connect-network.ts";
import type { ConnectOptions } from "../connect/connect-options.ts";
import { listUnknownFields, rejectExtraArguments } from "../known-fields.ts";
import { isDevnet } from "../network/is-devnet.ts";
import type { FogAccess, LedgerAccess } from "../network/ledger-access.ts";
import type { FogOfAddresses, Network } from "../network/network.ts";
import { requireSameCopy } from "../package-copy.ts";
import type { AccountKeys } from "../signing/account-keys.ts";
import { localSigner, type TransactionSigner } from "../signing/transaction-signer.ts";
import { isMemoryStore, memoryStore } from "../store/memory-store.ts";
import { SealedStore } from "../store/sealed-store.ts";
import type { Store } from "../store/store.ts";
import { accountKeysOf, addFog, type WalletAccount } from "./account.ts";
import { checkOpenOptions, SHARED_OPEN_OPTIONS } from "./check-open-options.ts";
import { guardLog, type WalletLogEntry } from "./log-entry.ts";
import type { OpenWallet } from "./opened-wallet.ts";
import { loadNetwork } from "./remembered-network.ts";
import { restoreWallet } from "./restore-wallet.ts";
import { EventHub } from "./wallet-events.ts";
import { logRequests } from "./wallet-log.ts";

export interface OpenWalletOptions {
  /**
   * The account's keys: a recovery phrase, `{ mnemonic, accountIndex }`, `{ entropy }` (BIP 39), `{ rootEntropy }`
   * (legacy accounts), an `AccountKey`, or the result of `parseViewKeys` for a view-only wallet.
   */
  readonly account: WalletAccount;
  /** A network description such as `mainnet`, or an existing connection, which the caller must close. */
  readonly network: Network | FogAccess | LedgerAccess;
  /**
   * The store for the wallet's synced state and payments, such as `fileStore(directory)` or `indexedDbStore(name)`. Its
   * contents are encrypted. Use a separate store for each network. The wallet never closes it. It is required except on a
   * devnet. Pass `memoryStore()` to persist nothing.
   */
  readonly store?: Store;
  /**
   * Whether the wallet finds payments in blocks that a quorum of nodes confirms, instead of trusting Fog, which can invent
   * one. Pass `true` on a server that credits payments. It needs Node.js, a description that lists archives and, on a
   * chain of more than 10,000 blocks, `firstBlock`. A ledger is always verified.
   *
   * By default, the wallet trusts Fog. Reading a conversation's `received` then throws, and in Node.js, so do
   * `paidRequests`, `verifyReceipt` and `receivedOutputs`. Pass `false` to use them with Fog's results.
   *
   * With `true`, the wallet contacts the nodes directly even if the description has a gateway, and never falls back to Fog,
   * which only supplies rings. If an `s3:` archive needs credentials or has no region, import `openWallet` from the full
   * package.
   */
  readonly verifyBlocks?: boolean | undefined;
  /** @internal Whether the wallet belongs to a React Native app, which is not a server even if its tests run in Node.js. */
  readonly isInNativeApp?: boolean;
  /** The credentials and transport options. They are rejected if `network` is an existing connection. */
  readonly connect?: ConnectOptions;
  /**
   * Receives a debug log of each request and each change of a payment's state, for example `console.log`. Entries never
   * contain an amount, an address, a key or a credential. The function's errors are ignored. If wallets share a
   * connection, each one logs all of its requests.
   */
  readonly log?: ((entry: WalletLogEntry) => void) | undefined;
  /**
   * The subaddresses to track in addition to the default one, as indexes or as ranges `{ from, to }` that exclude `to`.
   * Pass every index that you hand out, on every start, so that a restored wallet finds its payments.
   * Over Fog, a range can have at most 1,000 indexes. Otherwise, a range of 100,000 costs about two seconds of CPU
   * time, once, when an output matches none of the standard subaddresses.
   *
   * The store remembers the subaddresses that were tracked or handed out when it was last saved. Over Fog, a wallet tracks
   * at most 1,000 of those that a wallet with a ledger issued, and only `recover` finds payments to the rest.
   */
  readonly subaddresses?: Iterable<Subaddresses>;
  /** @internal The subaddresses that the caller stores instead of the wallet. */
  readonly external?: ExternalSubaddresses;
  /** @internal With verified blocks, the subaddresses for which Fog can lower `firstBlock` by naming an output. */
  readonly earlierSubaddresses?: Iterable<Subaddresses> | undefined;
  /**
   * @internal With verified blocks, whether a sync leaves old outputs unverified instead of reading their blocks again. The
   * caller must then call `recover` whenever there are spend checks.
   */
  readonly scansInBackground?: boolean | undefined;
  /**
   * The number of consecutive subaddresses to track automatically, from index 0 and after each subaddress that has
   * received a payment. Handing out an address does not extend it. Defaults to 100. Over Fog, it defaults to 0 and can
   * be at most 1,000.
   *
   * Over Fog, each tracked subaddress adds two search keys to a query. With 0, the wallet also does not track the
   * subaddresses that memos reveal, such as those of invoices and of redirected change.
   */
  readonly gapLimit?: bigint;
  /**
   * The first block that can contain the account's outputs. Defaults to the value in `account`, then to the value saved
   * in the store, and finally to 0. If it is earlier than the saved value, scanning starts over. With Fog, only
   * `recover` uses this option. With `verifyBlocks`, the scan starts earlier if Fog or the store has an earlier output.
   *
   * A later value than the saved one applies only with `rescan`. After an earlier one, a view-only wallet needs its key
   * images again.
   */
  readonly firstBlock?: bigint;
  /**
   * Discards the stored sync state, rescans, and binds the store to the current ledger. If that is another ledger, such as a
   * reset devnet's, it also binds the store to the current Fog. Stored payments are kept, so do not use this option to move
   * a store to another network.
   */
  readonly rescan?: boolean;
  /**
   * The Fog to which the store may move. A store records the Fog in its address, and does not open with another unless this
   * option equals it. Pass the `fog` of the description that is built into your app, so that no update can select another.
   *
   * A move changes the wallet's address, and Fog does not find payments to the old one. The coverage therefore has
   * `hasMissingRecords` until `recover` has run. An operator who has lost Fog's root key needs a move too.
   */
  readonly moveToFog?: FogOfAddresses | undefined;
  /**
   * Where the wallet holds its spent outputs. With `"full"`, the default, they are in memory. With `"paged"`, they are
   * read from the store when needed, so that a long history does not make the wallet slower or larger. In that mode, use
   * `snapshot.unspent` and `wallet.history` instead of `snapshot.outputs` and `snapshot.paidRequests`. Any store can be
   * opened in either mode.
   *
   * A paged wallet keeps about 1,000 recent spent outputs in memory. Its first save archives the existing history, which
   * takes longer than usual, and `gifts.list` reads all of it. If the archive is damaged, a call that needs it throws
   * `StoreDamaged`: open the wallet with `rescan`.
   */
  readonly history?: "full" | "paged";
  /** @internal The number of entries per chunk of a paged history. Simulations lower it, so that short histories are paged. */
  readonly historyChunkSize?: number;
  /** The number of blocks after which a payment expires. Defaults to 50. */
  readonly tombstoneDistance?: bigint;
  /**
   * Whether prepared and unsigned payments hold only a soft reservation on their inputs. Coin selection then prefers
   * other outputs, but uses the reserved ones if necessary. If two transactions share an input, only one can be
   * confirmed.
   *
   * By default, prepared payments reserve nothing, and unsigned payments reserve their inputs until they are discarded
   * or expire. Use this option if callers may abandon a transaction without discarding it.
   */
  readonly softReservations?: boolean;
  /**
   * Lets `prepareUnsigned` spend outputs whose key images are unknown, if the verified outputs do not cover the
   * payment. If such an output turns out to be spent already, the network rejects the transaction. Implies
   * `softReservations`.
   */
  readonly spendsUnverified?: boolean;
  /** @internal Whether a call without `maxFee` pays any fee that the network asks for, as the reference's wallet services do. */
  readonly acceptsUnusualFees?: boolean;
  /**
   * Returns the network's block count, if the application monitors it. A shortage of funds is then reported with
   * `data.blocksBehind` even if the node that the wallet queries is itself behind. A Fog wallet also compares Fog's height
   * with this count, instead of querying nodes.
   */
  readonly knownBlockCount?: () => bigint;
  /** @internal Pauses a scan between batches of blocks until the result resolves, so that a watcher can keep up. */
  readonly throttle?: () => Promise<void>;
  /**
   * The number of unspent outputs per token above which payments also spend the smallest ones. Defaults to 16. Raise it if
   * more payments than that need to be pending concurrently.
   */
  readonly targetOutputCount?: number;
  /**
   * An external signer, which is used instead of the account's spend key. It lets a view-only account send payments.
   *
   * The wallet requests new key images after each sync. `sync` and new payments wait for them. The status of a submitted
   * payment waits for at most one second, so `confirmed()` can resolve while the change is still unverified.
   */
  readonly signer?: TransactionSigner;
  /**
   * The source of random bytes, for tests. Defaults to the system's secure generator. A predictable source can lose
   * funds and privacy.
   */
  readonly random?: RandomBytes;
  /** The source of time and timers, for tests. Defaults to the system clock. */
  readonly clock?: Clock;
}

const OPEN_OPTIONS: OptionTypes<OpenWalletOptions> = {
  ...SHARED_OPEN_OPTIONS,
  firstBlock: "bigint",
  softReservations: "boolean",
  spendsUnverified: "boolean",
  acceptsUnusualFees: "internal",
  knownBlockCount: "function",
  targetOutputCount: "number",
  signer: "object",
  random: "function",
  clock: "object",
  isInNativeApp: "internal",
  external: "internal",
  earlierSubaddresses: "internal",
  scansInBackground: "internal",
  historyChunkSize: "internal",
  throttle: "internal",
};

/**
 * Opens an account's wallet.
 *
 * The stored state is available immediately, and pending payments are tracked until they finish. If no payments are
 * pending, the wallet does not contact the network until a call requires it, except that a store's first use with
 * `verifyBlocks` reads the chain's height.
 *
 * Several wallets and processes can share a store. One that is already open resumes another's payment if it is still
 * pending after ten seconds, and both can safely send it.
 *
 * @param options The account, its network and its store.
 * @returns The open wallet. Call `close` when you have finished with it, or declare it with `await using`.
 * @throws `AccountError` if the recovery phrase is invalid.
 * @throws `SpendKeyNeeded` if the account is view-only and the network does not serve blocks.
 * @throws `StoreUnavailable` if the store cannot be opened or read.
 * @throws `StoreDamaged` if the store has a corrupt record that cannot be rebuilt from the network.
 * @throws `StoredState` if the store's address names another Fog. See `moveToFog`.
 * @throws `StoreTooNew` if a newer version of the SDK wrote the store.
 * @throws `TypeError` if `store` is missing outside a devnet, an option is unknown or has the wrong type, or a key,
 * connection or signer comes from another copy of the SDK.
 * @throws `TypeError` if `verifyBlocks` is true, but the runtime, the network or a missing `firstBlock` prevents it.
 * @throws Any error from connecting to `network` with the options in `connect`.
 * @example
 * ```ts
 * import { formatAmount, openWallet, testnet } from "@mobilecoin-ts/client";
 * import { fileStore } from "@mobilecoin-ts/client/files";
 *
 * declare const mnemonic: string; // The recovery phrase.
 *
 * await using store = fileStore("./wallet");
 * await using wallet = await openWallet({ network: testnet, account: mnemonic, store });
 * const snapshot = await wallet.sync();
 * console.log(formatAmount(snapshot.amounts().total));
 * ```
 */
export function openWallet(options: OpenWalletOptions): Promise<OpenWallet>;
export async function openWallet(options: OpenWalletOptions, ...extra: unknown[]): Promise<OpenWallet> {
  rejectExtraArguments("openWallet(options)", extra, "put all options in one object");
  const { account, network, signer } = checkOpenOptions(options, OPEN_OPTIONS, "direct");
  requireSameCopy({ account, network, signer });
  return openWalletWith(options, new EventHub());
}

/**
 * Opens a wallet like `openWallet`, and publishes its events to `events`, so that the caller can observe changes
 * without polling.
 *
 * @param given The options. `network` may also be the URL of a description.
 * @param isDefaultStore Whether `store` only stands in for a store that the application did not pass.
 */
export async function openWalletWith(
  given: Omit<OpenWalletOptions, "network"> & { readonly network: OpenWalletOptions["network"] | string },
  events: EventHub,
  isDefaultStore = false,
): Promise<OpenWallet> {
  const { network: source, account, store } = given;
  if (typeof source !== "string") return openOnNetwork({ ...given, network: source }, events, isDefaultStore);

  // The store's secret does not depend on the network, but the account's addresses do.
  const keys = await accountKeysOf(account);
  // A damaged description is not reported as rebuilt, because it holds none of the wallet's state.
  const records = new SealedStore({ store: store ?? memoryStore(), secret: storeSecretOf(keys) });
  const { network, remember } = await loadNetwork(source, records);
  const options = { ...given, network, account: addFog(keys, account, network.fog) };
  const wallet = await openOnNetwork(options, events, isDefaultStore);
  // Nothing may be written before the wallet has accepted the store's version.
  await remember();
  return wallet;
}

async function openOnNetwork(
  given: OpenWalletOptions,
  events: EventHub,
  isDefaultStore: boolean,
): Promise<OpenWallet> {
  const options = checkOpenOptions(given, OPEN_OPTIONS, "direct");
  if (options.store === undefined || isDefaultStore) requireDevnet(options.network);
  const { network, store = memoryStore(), gapLimit } = options;
  const subaddresses = [...(options.subaddresses ?? [])];
  for (const entry of subaddresses) requireSubaddresses("openWallet", entry);
  const { history = "full" } = options;
  if (history !== "full" && history !== "paged") {
    throw new RangeError(`expected history to be "full" or "paged", got "${history}"`);
  }
  const log = guardLog(options.log);
  const isData = "consensus" in network;
  if (!isData && listUnknownFields(options.connect ?? {}, []).length > 0)
    throw new TypeError(
      "the existing connection would bypass the proxy and every other option in `connect`; pass them when you create the connection",
    );
  const { verifyBlocks, rescan } = options;
  if (verifyBlocks && "openAccount" in network)
    throw new TypeError(
      "the existing connection trusts Fog; for `verifyBlocks: true`, pass the network's description instead",
    );
  const description = network instanceof NetworkConnection ? network.network : isData ? network : undefined;
  const account = await accountKeysOf(options.account, description?.fog);
  const damaged = new Set<string>();
  const records = new SealedStore({
    store,
    secret: storeSecretOf(account),
    onDamage: ({ kind }) => {
      damaged.add(kind);
      events.emit({ type: "rebuilt", what: kind });
    },
  });
  const connect = watched(options.connect, events);
  const firstBlock = options.firstBlock ?? firstBlockOf(options.account);
  const verified =
    isData && verifyBlocks
      ? await openVerifiedBlocks({ network, connect, account, records, firstBlock, rescan })
      : undefined;
  const connection = isData && !verifyBlocks ? connectNetwork(network, connect) : undefined;
  const { random = systemRandom, clock = systemClock } = options;
  const own = account instanceof AccountKey ? localSigner(account, random) : undefined;
  const access = verified?.access ?? connection ?? (network as FogAccess | LedgerAccess);
  const stopLogging = log && logRequests(log, access);
  const disconnect = async () => {
    stopLogging?.();
    await (verified ?? connection)?.[Symbol.asyncDispose]();
  };
  return restoreWallet({
    ...{ account, signer: options.signer ?? own, records, events, random, clock, subaddresses, gapLimit },
    firstBlock: verified?.firstBlock ?? firstBlock,
    findsEarlierOutputs:
      verified !== undefined &&
      account instanceof AccountKey &&
      account.defaultSubaddress.fogReportUrl !== "",
    trustsFogByDefault: "openAccount" in access && verifyBlocks !== false,
    mayBeServer: CAN_VERIFY_BLOCKS && !options.isInNativeApp,
    external: options.external,
    earlierSubaddresses: options.earlierSubaddresses,
    scansInBackground: options.scansInBackground,
    logRecords: isMemoryStore(store) ? undefined : records,
    rescan,
    hasDescription: description !== undefined,
    moveToFog: options.moveToFog,
    access,
    tombstoneDistance: options.tombstoneDistance,
    softReservations: options.softReservations || options.spendsUnverified,
    knownBlockCount: options.knownBlockCount,
    throttle: options.throttle,
    targetOutputCount: options.targetOutputCount,
    spendsUnverified: options.spendsUnverified,
    acceptsUnusualFees: options.acceptsUnusualFees,
    paging: history === "paged" ? { chunkSize: options.historyChunkSize } : undefined,
    damaged,
    log,
    disconnect,
  }).catch(async (error: unknown) => {
    await disconnect();
    throw error;
  });
}

/** A wallet without a store forgets its issued addresses, offers and pending payments, so its funds must be worthless. */
function requireDevnet(network: OpenWalletOptions["network"]): void {
  if ("consensus" in network ? isDevnet(network) : network.isDevnet) return;
  throw new TypeError(
    "openWallet: `store` is required outside a devnet; pass fileStore(directory), indexedDbStore(name), a database's name in a worker or React Native, or memoryStore() to persist nothing",
  );
}

function firstBlockOf(account: WalletAccount): bigint | undefined {
  return typeof account === "object" && "firstBlock" in account ? account.firstBlock : undefined;
}

/** Returns connection options that also publish server health and attestation results as wallet events. */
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
