import { UserError } from "@mobilecoin-ts/operations";
import type { DirectoryOptions } from "@mobilecoin-ts/operations/fog-host/setup";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { describeFailure } from "../../../core/describe-failure.ts";
import { logOption } from "../../../options/environment.ts";
import { examples, parseBlockIndex } from "../../../options/shared-options.ts";
import { printLine } from "../../../terminal/terminal.ts";
import { addBackupCommands } from "./backup-commands.ts";
import { directoryOption } from "./directory-option.ts";
import { addInitCommand, addJoinCommand, addPrepareCommand, addRenewCommand } from "./setup-commands.ts";
import { addStatusCommand } from "./status-command.ts";

interface RestoreOptions extends DirectoryOptions {
  readonly unknownKeySince?: bigint;
  readonly yes?: boolean;
}

/** Adds `mobilecoin fog`. Every part's process loads this module, so each command imports its code when it runs. */
export function addFogCommands(program: Command, context: CommandContext): void {
  const { terminal } = context;
  const fog = program
    .command("fog")
    .description("set up and run a complete Fog service from one directory")
    .addHelpText(
      "after",
      examples(
        "mobilecoin fog init --network local --url insecure-fog://localhost:8600",
        "mobilecoin fog run",
        "mobilecoin fog status",
      ),
    );
  const add = (name: string, description: string) =>
    fog.command(name).description(description).addOption(directoryOption());

  addInitCommand(fog, context);
  add("run", "follow the chain and serve wallets on one port, until Ctrl-C")
    .addOption(logOption("warn"))
    .action(async ({ dir, log }: DirectoryOptions & { readonly log: string }) => {
      const { runSite } = await import("@mobilecoin-ts/operations/fog-host/run");
      await runSite(dir, log, (line) => printLine(terminal, line)).catch(explain);
    });
  addStatusCommand(fog, context);
  addJoinCommand(fog, context);
  add("remove-host", "unregister a host that is permanently gone; deletes no key")
    .argument("<address>", "the host's peer_address, as shown by fog status")
    .action(async (address: string, { dir }: DirectoryOptions) => {
      const { removeHost } = await import("@mobilecoin-ts/operations/fog-host/setup");
      printLine(terminal, await removeHost(dir, address));
    });
  add("rotate", "replace the ingress key while Fog keeps running; safe to interrupt and repeat")
    .option("--if-outdated", "replace the key only if it belongs to an earlier release's enclave")
    .action(async ({ dir, ifOutdated }: DirectoryOptions & { readonly ifOutdated?: boolean }) => {
      const { sendCommand } = await import("./send-command.ts");
      await sendCommand(dir, { name: "rotate", ifOutdated }, terminal).catch(explain);
    });
  add(
    "restore",
    "resume a running Fog after its database was restored or its key was lost; safe to interrupt and repeat",
  )
    .option(
      "--unknown-key-since <block>",
      "block at or before a rotation that neither the database's backup nor any host records",
      parseBlockIndex,
    )
    .option("--yes", "mark keys as lost and blocks as missed without asking")
    .action(async ({ dir, unknownKeySince, yes }: RestoreOptions) => {
      const { sendCommand } = await import("./send-command.ts");
      await sendCommand(
        dir,
        { name: "restore", unknownKeySince: unknownKeySince?.toString() },
        terminal,
        yes,
      ).catch(explain);
    });
  addRenewCommand(fog, context);
  addPrepareCommand(fog, context);
  addBackupCommands(fog, context);

  // Only a child of `run` has a channel to its parent.
  if (process.send === undefined) return;
  fog.command("part <name> <log>", { hidden: true }).action(async (name: string, log: string) => {
    const { runPartProcess } = await import("@mobilecoin-ts/operations/fog-host/part");
    await runPartProcess(name, log, (error) => describeFailure(error).replace(/^error: /, ""));
  });
}

async function explain(error: unknown): Promise<never> {
  const { SiteError } = await import("@mobilecoin-ts/operations/fog-host/control");
  throw error instanceof SiteError ? new UserError(error.message, { advice: error.advice }) : error;
}
