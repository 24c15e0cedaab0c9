import type { LedgerAccess } from "@mobilecoin-ts/sdk";
import { dataDirOf } from "../core/data-dir.ts";
import type { Terminal } from "../terminal/terminal.ts";

/**
 * The state that commands share. It includes the terminal, plus the devnet's ledger if the command runs at the devnet
 * prompt.
 */
export interface CommandContext {
  readonly terminal: Terminal;
  /** Whether the command was called by a reference program's name, so that it keeps that program's defaults. */
  readonly hasReferenceName?: boolean;
  /** The network running in this process, if any. */
  readonly running?: { readonly dataDir: string; readonly ledger: LedgerAccess };
}

/** Returns the data directory that a command should use. */
export function dataDirFor(context: CommandContext, option: string | undefined): string {
  return option === undefined && context.running !== undefined ? context.running.dataDir : dataDirOf(option);
}
