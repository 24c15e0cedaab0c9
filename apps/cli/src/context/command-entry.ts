import type { Command } from "commander";
import type { CommandContext } from "./command-context.ts";

/** A top-level command whose code is loaded on demand. */
export interface CommandEntry {
  readonly name: string;
  /** The one-line description in the command list. */
  readonly summary: string;
  /** Loads the command's code, which dominates startup time, and adds the command to the program. */
  readonly add: (program: Command, context: CommandContext) => Promise<void>;
}
