import { Code, ConnectError } from "@connectrpc/connect";
import { AccountKey, type PublicAddress } from "@mobilecoin-ts/account";
import { UserError } from "@mobilecoin-ts/operations";
import { reasonOf } from "@mobilecoin-ts/runtime";
import {
  type FogAccess,
  formatTokenAmount,
  type LedgerAccess,
  memoryStore,
  type OpenWallet,
  type OpenWalletOptions,
  openWallet,
  type Payment,
  SdkError,
  type Store,
  type SyncOptions,
} from "@mobilecoin-ts/sdk";
import { fileStore } from "@mobilecoin-ts/sdk/files";
import type { TokenSource } from "@mobilecoin-ts/sdk/internal/values";
import { readStoredOutcome } from "@mobilecoin-ts/sdk/internal/values";
import { INTERRUPTED, interruptible } from "../core/interruptible.ts";
import { Progress } from "../terminal/progress.ts";
import { printJson, type Terminal } from "../terminal/terminal.ts";
import type { AccountStore, NamedAccount } from "./account-store.ts";
import {
  findFirstBlock,
  hasGaps,
  reportSkippedBlocks,
  reportStaleLedger,
  reportUnknownSubaddresses,
} from "./coverage.ts";
import { deviceSignerOf } from "./device-signer.ts";
import { saveNetworkCopy } from "./network-copy.ts";
import { describeOpenPayment, listUnfinished } from "./open-payments.ts";
import {
  explainCancelRequest,
  findReportedOutcome,
  isEndedByCancel,
  RepeatError,
  warnOfEarlierPayment,
} from "./payment-failure.ts";
import { type RecoveryOptions, recoverIfNeeded } from "./recovery-scan.ts";
import { printResumeNote, type ResumeNote } from "./resume-note.ts";
import { isReverted } from "./reverted.ts";
import { describeScan, resolveScan } from "./scan-start.ts";
import { searchSubaddresses } from "./subaddress-search.ts";
import { STANDARD_SUBADDRESSES } from "./subaddress-store.ts";
import { idempotencyKeyFlag } from "./suggested-flags.ts";
import { openAccess } from "./wallet-access.ts";
import type { WalletScope } from "./wallet-scope.ts";
import { findLatestDevnetStore, prepareStoreDirectory } from "./wallet-stores.ts";

/** The number of blocks by which the wallet may lag before a warning is printed. */
const MAX_LAG = 10n;

/** A synced wallet and its connection. */
export interface WalletSession {
  readonly wallet: OpenWallet;
  readonly account: NamedAccount;
  readonly access: LedgerAccess | FogAccess;
  /** The network whose token list names amounts. */
  readonly network: TokenSource;
  /** The directory of the account's store on this network, or undefined if the store is in memory. */
  readonly storeDirectory: string | undefined;
  /** Whether the account still needs a recovery scan, so that funds that it received without Fog may be missing. */
  readonly needsRecovery: boolean;
  /** Returns whether the account may have funds that the wallet's balance lacks. The session reports the reason. */
  readonly mayBeIncomplete: () => boolean;
  /** Aborts on Ctrl-C. */
  readonly signal: AbortSignal;
  /** Prints how to resume, then lets the wallet submit transactions, including the pending ones of earlier commands. */
  readonly approve: () => Promise<void>;
  /** Describes an open payment of an earlier command, and how to finish it. */
  readonly describe: (payment: Payment) => string;
}

interface WalletSessionOptions extends RecoveryOptions {
  /** The number of subaddresses to search for funds whose subaddress is unknown. By default, none are searched. */
  readonly searchSubaddresses?: number | undefined;
  /**
   * The details of a command that pays. It has an `idempotencyKey` if it makes a single payment, and `cancels` if it
   * cancels one. If undefined, the session never submits a transaction.
   */
  readonly sending?: {
    readonly idempotencyKey?: string;
    readonly cancels?: string;
    readonly interruptAdvice: string;
    readonly resume: ResumeNote;
  };
  /**
   * Runs before the command waits for the network, with a wallet that has no Ledger device and submits nothing. On a
   * devnet, it gets the most recently used store, and runs again if the ledger turns out to have another store.
   */
  readonly beforeSync?: (wallet: OpenWallet, signal: AbortSignal) => Promise<void>;
}

/**
 * Opens and syncs the persistent wallet of a named account, runs `use`, and saves the wallet. The wallet syncs through
 * Fog if the account uses Fog. Any payments that are still pending from other commands are reported on standard error.
 */
export async function withWallet<T>(
  scope: WalletScope,
  options: WalletSessionOptions,
  use: (session: WalletSession) => Promise<T>,
): Promise<T> {
  const { terminal, accounts } = scope;
  const { sending, beforeSync } = options;
  const canSubmit = sending !== undefined;
  const key = sending?.idempotencyKey;
  let isApproved = false;
  let hasSubmitted = false;
  const approve = async (signal: AbortSignal) => {
    if (sending === undefined || isApproved) return;
    await printResumeNote(terminal, sending.resume, signal);
    isApproved = true;
  };
  const describe = (payment: Payment) =>
    describeOpenPayment(payment, options.account, options, scope.network);
  accounts.requireOnNetwork(options.account);
  using _lock = accounts.lockForUse(options.account);
  const account = await accounts.open(options.account);
  return await interruptible(
    sending?.interruptAdvice ?? "run the command again to continue",
    async (signal) => {
      await using cleanup = new AsyncDisposableStack();
      const { access, keys, downloadsBlocks, fallback, findStore } = await openAccess({
        scope,
        account,
        options,
        canSubmit,
        isApproved: () => {
          if (!isApproved) return false;
          hasSubmitted = true;
          return true;
        },
        cleanup,
        signal,
      });
      // If the scan results cannot be saved, print a warning instead of failing, so that a completed payment is not
      // reported as an error. This is safe because payments are stored before they are sent.
      const close = (wallet: OpenWallet) =>
        wallet.close().catch((error: unknown) => {
          terminal.err.write(`warning: the wallet state was not saved: ${reasonOf(error)}\n`);
        });
      const readWalletOptions = () => ({
        account: account.key,
        // Over Fog, a gap limit would show which index was paid, and a limit of 0 would ignore the indexes in memos.
        subaddresses: [STANDARD_SUBADDRESSES, ...accounts.subaddressesOf(account.name).indices()],
        // The start is always explicit. Otherwise, the wallet would keep a later start that another command has stored.
        firstBlock: accounts.findScanStart(account.name),
        ...keys,
      });
      const runBeforeSync = async (directory: string | undefined) => {
        if (beforeSync === undefined || directory === undefined) return;
        await using opened = new AsyncDisposableStack();
        const store = opened.adopt(storeIn(directory, canSubmit), (store) => store.close());
        const wallet = await openStored(directory, { ...readWalletOptions(), network: access, store });
        await beforeSync(opened.adopt(wallet, close), signal);
      };
      const likelyStore =
        beforeSync && scope.isDevnet ? findLatestDevnetStore(scope.dataDir, account.key) : undefined;
      await runBeforeSync(likelyStore);
      const storeDirectory = await findStore();
      if (storeDirectory !== likelyStore) await runBeforeSync(storeDirectory);

      const signer = cleanup.use(await deviceSignerOf(account, terminal, options));
      const store = storeIn(storeDirectory, canSubmit);
      cleanup.defer(() => store.close());
      if (canSubmit && scope.network !== undefined)
        saveNetworkCopy(scope.dataDir, options.network ?? "local", scope.network);
      const explainStop = async (wallet: OpenWallet, error: unknown) => {
        if (key === undefined || !signal.aborted || error !== signal.reason) return error;
        const advice = hasSubmitted
          ? `the recipient was not paid, but merges or earlier payments may have been submitted, and each costs a fee; to continue, repeat the command with ${idempotencyKeyFlag(key)}`
          : "this command sent nothing";
        return (await readStoredOutcome(wallet, key)) === "unpaid"
          ? new UserError("stopped", { advice, exitCode: INTERRUPTED })
          : error;
      };
      const { since } = options;
      const open = async (network: LedgerAccess | FogAccess) => {
        const usesFogView = "openAccount" in network && (keys?.account ?? account.key) instanceof AccountKey;
        if (options.fogOnly && !usesFogView)
          terminal.err.write("note: --fog-only has no effect, because this command scans the ledger\n");
        const plan =
          usesFogView || since === undefined ? undefined : await resolveScan({ network, since, signal });
        if (plan !== undefined) accounts.lowerScanStart(account.name, plan.firstBlock);
        const wallet = await openStored(storeDirectory, {
          ...readWalletOptions(),
          network,
          store,
          ...(signer && { signer }),
          ...(plan && { firstBlock: plan.firstBlock }),
        });
        const isNewAccount = () => accounts.wasCreatedSince(account.name, findFirstBlock(wallet) ?? 0n);
        let needsRecovery = false;
        try {
          const start = findFirstBlock(wallet) ?? 0n;
          if ((downloadsBlocks || plan !== undefined) && wallet.blockCount === start) {
            const scan =
              plan?.firstBlock === start ? plan : await resolveScan({ network, since: start, signal });
            if (start < scan.blockCount) terminal.err.write(`note: the scan ${describeScan(scan)}\n`);
          }
          await sync(wallet, terminal, signal);
          if (usesFogView) needsRecovery = await recoverIfNeeded({ scope, wallet, network, options, signal });
          const count = options.searchSubaddresses;
          if (count !== undefined)
            await searchSubaddresses(scope, wallet, { name: account.name, count: BigInt(count), signal });
          reportSkippedBlocks(wallet, isNewAccount(), terminal);
          if (options.ledgerDb !== undefined) await reportStaleLedger(wallet, network, terminal, signal);
        } catch (error) {
          const failure = await explainStop(wallet, error);
          await close(wallet);
          throw failure;
        }
        return {
          wallet: cleanup.adopt(wallet, close),
          account,
          access: network,
          network: scope.network,
          storeDirectory,
          needsRecovery,
          mayBeIncomplete: () => needsRecovery || hasGaps(wallet, isNewAccount()),
          signal,
          approve: () => approve(signal),
          describe,
        };
      };
      const session = await open(access).catch((error: unknown) => {
        if (error instanceof SdkError && isReverted(error)) {
          throw new UserError(error.message, {
            advice: `delete ${storeDirectory}, and run the command again`,
          });
        }
        if (fallback === undefined || !isNotRunning(error)) throw error;
        terminal.err.write("Fog is not running: scanning the whole ledger instead\n");
        return open(fallback);
      });
      const { wallet } = session;
      for (const payment of listUnfinished(wallet)) {
        const isOwn = payment.id === key || (payment.cancels ?? payment.id) === sending?.cancels;
        if (!isOwn) terminal.err.write(`note: ${describe(payment)}\n`);
      }
      if (sending === undefined) reportUnverified(wallet, signer?.failure, terminal, scope.network);
      try {
        return await use(session);
      } catch (error) {
        if (key === undefined) throw error;
        if (error instanceof RepeatError) {
          if (options.json)
            printJson(terminal, { outcome: "unknown", earlierPaymentId: error.earlierPaymentId });
          throw error;
        }
        const stored = await readStoredOutcome(wallet, key);
        const outcome = findReportedOutcome(error, key) ?? stored;
        if (options.json) printJson(terminal, { idempotencyKey: key, outcome });
        if (await isEndedByCancel(error, wallet, key))
          throw explainCancelRequest(error, outcome, options.account, key, options);
        throw stored === "unknown"
          ? warnOfEarlierPayment(error, options.account, key, options)
          : await explainStop(wallet, error);
      } finally {
        // The command itself can track a subaddress, so this comes last.
        if (options.searchSubaddresses === undefined) reportUnknownSubaddresses(wallet, options, terminal);
      }
    },
  );
}

/**
 * Opens a wallet. A store's directory is named after the address, so only a copied one can have another Fog.
 *
 * @throws UserError for such a store, and any error from `openWallet`.
 */
function openStored(directory: string | undefined, options: OpenWalletOptions): Promise<OpenWallet> {
  return openWallet(options).catch((error: unknown) => {
    if (!(error instanceof SdkError && error.is("StoredState") && error.data.reason === "otherFog"))
      throw error;
    throw new UserError(`the wallet store in ${directory} belongs to an address with another Fog`, {
      advice:
        "to use that address, import the account with its earlier network description; to keep this one, move the store out of the data directory",
    });
  });
}

/**
 * Returns the wallet store for a directory. If the directory is read-only and `mustPersist` is false, returns an
 * in-memory store instead, and the wallet rescans the ledger.
 */
function storeIn(directory: string | undefined, mustPersist: boolean): Store {
  if (directory === undefined) return memoryStore();
  return prepareStoreDirectory(directory) || mustPersist ? fileStore(directory) : memoryStore();
}

/** Warns about received funds that may have been spent, because the Ledger device did not supply their key images. */
function reportUnverified(
  { snapshot }: OpenWallet,
  reason: unknown,
  terminal: Terminal,
  network: TokenSource,
): void {
  const amounts = [...snapshot.balances]
    .filter(([, { unverified }]) => unverified > 0n)
    .map(([tokenId, { unverified }]) => formatTokenAmount(unverified, tokenId, network));
  if (amounts.length === 0) return;
  terminal.err.write(
    `warning: the balance excludes ${amounts.join(" and ")}, and payments may be missing, until your Ledger has checked ` +
      `which funds are spent: ${reasonOf(reason)}\n`,
  );
}

function isNotRunning(error: unknown): boolean {
  const cause = error instanceof SdkError && error.code === "FogUnavailable" ? error.cause : undefined;
  return cause instanceof ConnectError && cause.code === Code.Unavailable;
}

/** Syncs a wallet. If its Ledger device is unavailable, the sync succeeds and new outputs stay unverified. */
export async function syncWallet(wallet: OpenWallet, options: SyncOptions): Promise<void> {
  await wallet.sync(options).catch((error: unknown) => {
    if (!(error instanceof SdkError && error.code === "SignerUnavailable")) throw error;
  });
}

async function sync(wallet: OpenWallet, terminal: Terminal, signal: AbortSignal): Promise<void> {
  {
    using progress = new Progress();
    await syncWallet(wallet, {
      onProgress: ({ blocks, of }) => progress.showBlocks("scanning", blocks, of),
      signal,
    });
  }
  const { behind, view } = wallet.snapshot.freshness;
  if (behind <= MAX_LAG) return;
  const source = view === undefined ? "The ledger" : "Fog";
  terminal.err.write(`${source} is ${behind} blocks behind: newer payments are not shown yet\n`);
}

/**
 * Returns the addresses of all readable local accounts, keyed by name. They are used to label the payment history.
 * Subaddresses are named `account/name` or `account/number`.
 */
export function contactsOf(store: AccountStore): ReadonlyMap<string, PublicAddress> {
  const contacts = store.describeAll().flatMap(({ name, address, key }) => [
    [name, address] as const,
    ...(key === undefined
      ? []
      : store
          .subaddressesOf(name)
          .list()
          .map(
            (stored) => [`${name}/${stored.name ?? stored.index}`, key.subaddress(stored.index)] as const,
          )),
  ]);
  // If an address has several names, the last one wins. Reverse the list so that the funded accounts keep their names.
  return new Map(contacts.reverse());
}
