import type { Procedure } from "@mobilecoin-ts/fog-ingest/internal";
import { UserError } from "@mobilecoin-ts/operations";
import { createLogger } from "@mobilecoin-ts/service";
import { readAdminToken } from "@mobilecoin-ts/service/internal";
import type { ServiceKind, ServiceUri } from "@mobilecoin-ts/wire";
import { type Command, Option } from "commander";
import { interruptible } from "../core/interruptible.ts";
import { uriOf } from "../options/service-options.ts";
import { parseSeconds } from "../options/shared-options.ts";
import { printLine, type Terminal } from "../terminal/terminal.ts";
import { addDatabaseOptions, type DatabaseOptions, recoveryDatabase } from "./database-options.ts";

/** The options that `fog-rotate-key` and `fog-restore` share. */
export interface ProcedureOptions extends DatabaseOptions {
  readonly timeout: number;
}

export function addProcedureOptions(command: Command): Command {
  return addDatabaseOptions(
    command.option(
      "--timeout <seconds>",
      "fail if a server that has blocks to scan makes no progress for this long",
      parseSeconds,
      30,
    ),
  );
}

/** Returns an option for comma-separated or repeated service URIs. */
export function uriListOption(flags: string, kind: ServiceKind, description: string): Option {
  return new Option(flags, `${description}; comma-separated or repeated`).argParser(
    (text, before: readonly ServiceUri[] = []) => [
      ...before,
      ...text.split(",").map((part) => uriOf(kind)(part.trim())),
    ],
  );
}

/** Runs a Fog procedure that Ctrl-C can stop, and prints its steps. @throws UserError; RecoveryError */
export function runProcedure(
  terminal: Terminal,
  options: ProcedureOptions,
  run: (procedure: Procedure) => Promise<void>,
): Promise<void> {
  return interruptible("keep all state files, and repeat the command to continue", async (signal) => {
    const { ProcedureError } = await import("@mobilecoin-ts/fog-ingest/internal");
    await using database = await recoveryDatabase(
      options,
      createLogger({ name: "mc_fog_recovery", level: "warn" }),
    );
    try {
      const print = (line: string) => printLine(terminal, line);
      await run({
        database,
        adminToken: readAdminToken(),
        print,
        timeoutMs: options.timeout * 1_000,
        signal,
      });
    } catch (error) {
      signal.throwIfAborted();
      if (error instanceof ProcedureError) throw new UserError(error.message, { advice: error.advice });
      throw error;
    }
  });
}
