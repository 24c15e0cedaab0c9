/**
 * Fog reports only payments to an account's Fog addresses, but imported keys may also have been used without Fog. The
 * first sync of such an account therefore scans the ledger too. Until the wallet's coverage shows a complete scan, every
 * command tries again or reports that funds may be missing.
 *
 * The decision to scan never depends on Fog's records, so that Fog cannot identify an account by withholding one.
 */
import { UserError } from "@mobilecoin-ts/operations";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { type FogAccess, type LedgerAccess, type OpenWallet, SdkError } from "@mobilecoin-ts/sdk";
import type { WalletOptions } from "../options/wallet-options.ts";
import { ask } from "../terminal/confirm.ts";
import { Progress } from "../terminal/progress.ts";
import { canAsk } from "./confirmation.ts";
import { describeScan, resolveScan } from "./scan-start.ts";
import { formatWalletFlags } from "./suggested-flags.ts";
import type { WalletScope } from "./wallet-scope.ts";

/** The largest download, in bytes, that starts without the user stating when the account was first paid. */
const MAX_AUTOMATIC_BYTES = 50e6;

const FOG_ONLY = "fog-only";

export interface RecoveryOptions extends WalletOptions {
  readonly account: string;
  /** The user's statement that the account's keys have only been used with Fog. */
  readonly fogOnly?: boolean | undefined;
  readonly yes?: boolean | undefined;
  /**
   * With `"current"`, a finished scan continues to the latest block, because the command relies on having found all
   * funds. With `"skip"`, an urgent command does not wait for a scan.
   */
  readonly recoveryScan?: "current" | "skip" | undefined;
}

interface RecoveryRequest {
  readonly scope: WalletScope;
  readonly wallet: OpenWallet;
  readonly network: LedgerAccess | FogAccess;
  readonly options: RecoveryOptions;
  readonly signal: AbortSignal;
}

/** Runs the recovery scan of a wallet that syncs through Fog, if it needs one. Warns and returns true if it still does. */
export async function recoverIfNeeded(request: RecoveryRequest): Promise<boolean> {
  const { scope, wallet, options, signal } = request;
  const { accounts, terminal } = scope;
  const { account: name, since } = options;
  if (options.fogOnly) accounts.noteFogOnly(name);
  const recovery = accounts.findRecovery(name);
  if (recovery.isOwnAccount) {
    if (since !== undefined)
      terminal.err.write("note: --since has no effect, because the account syncs through Fog\n");
    return false;
  }
  const isDue =
    recovery.isPending || wallet.coverage.kind === "fogOnly" || options.recoveryScan === "current";
  if (since === undefined && (recovery.isFogOnly || !isDue)) return false;

  const problem =
    options.recoveryScan === "skip"
      ? `to scan it, run: ${formatBalanceCommand(options)}`
      : await scan(request, recovery.firstBlock).catch((error: unknown) => {
          if (signal.aborted || !isUnavailable(error)) throw error;
          return `the scan failed, and the next command continues it: ${reasonOf(error)}`;
        });
  if (problem === undefined) return false;
  terminal.err.write(
    `warning: the balance may be incomplete, because the ledger has not been scanned for funds that the account received without Fog; ${problem}\n`,
  );
  return true;
}

/** Runs or continues the scan. Returns undefined once none is needed, and otherwise the advice on how to start it. */
async function scan(request: RecoveryRequest, storedStart: bigint | undefined): Promise<string | undefined> {
  const { scope, wallet, network, options, signal } = request;
  const { accounts, terminal } = scope;
  const name = options.account;
  const plan = (since: string | bigint) => resolveScan({ network, since, signal });
  let { since } = options;

  // A devnet is small and can be reset, so its scan starts at block 0.
  if (scope.isDevnet) since = since === undefined ? undefined : "all";
  else if (since === undefined && storedStart === undefined && wallet.coverage.kind === "fogOnly") {
    const { bytes } = await plan("all");
    if (bytes > MAX_AUTOMATIC_BYTES) {
      const size = `${Math.ceil(bytes / 1e6)} MB`;
      since = await askForStart(request, size);
      if (since === undefined)
        return `a full scan reads about ${size}; to start a scan, run "${formatBalanceCommand(options)} --since MONTH" with the month of the first payment, such as 2024-03, or "all"; if the account has only ever used Fog, pass --fog-only instead of --since`;
      if (since === FOG_ONLY) return void accounts.noteFogOnly(name);
    }
  }

  const firstBlock = since === undefined ? (storedStart ?? 0n) : (await plan(since)).firstBlock;
  if (since !== undefined) accounts.noteRecoveryStart(name, firstBlock);
  const { coverage } = wallet;
  const continuesAt =
    coverage.kind === "recovered" && coverage.firstBlock <= firstBlock ? coverage.blockCount : undefined;
  if (continuesAt === undefined && (since ?? storedStart) !== undefined && !scope.isDevnet)
    terminal.err.write(`note: the recovery scan ${describeScan(await plan(firstBlock))}\n`);

  using progress = new Progress();
  await wallet.recover({
    // The first block of a finished scan would make it start over.
    ...(continuesAt === undefined && { firstBlock }),
    onProgress: ({ blocks, of }) => progress.showBlocks("recovery scan", blocks, of),
    signal,
  });
  accounts.noteRecovered(name);
  return undefined;
}

/** Returns the user's value for `--since`, `FOG_ONLY`, or undefined if there is no answer or no terminal. */
async function askForStart(
  { scope, options, signal }: RecoveryRequest,
  size: string,
): Promise<string | undefined> {
  if (options.json || !canAsk(scope, { yes: options.yes === true })) return undefined;
  const { terminal } = scope;
  terminal.err.write(
    `Fog cannot find funds that "${options.account}" received in a wallet without Fog. Scanning all blocks for them reads about ${size}.\n`,
  );
  const answer = await ask(
    terminal,
    `When was it first paid? Enter a month such as 2024-03, "all" if unknown, "${FOG_ONLY}" if it has only used Fog, or nothing to decide later: `,
    signal,
  );
  signal.throwIfAborted();
  if (answer === "") return undefined;
  if (answer === FOG_ONLY || /^(?:new|all|\d{4}-\d\d)$/.test(answer)) return answer;
  throw new UserError(`expected a month such as 2024-03, "all" or "${FOG_ONLY}"`, {
    advice: "run the command again; nothing was changed",
    exitCode: 2,
  });
}

function formatBalanceCommand(options: RecoveryOptions): string {
  return `mobilecoin account balance ${options.account}${formatWalletFlags(options)}`;
}

function isUnavailable(error: unknown): boolean {
  return error instanceof SdkError && (error.code === "FogUnavailable" || error.code === "NodeUnavailable");
}
