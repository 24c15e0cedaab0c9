import type { DirectoryOptions } from "@mobilecoin-ts/operations/fog-host/setup";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { examples } from "../../../options/shared-options.ts";
import { printLine } from "../../../terminal/terminal.ts";
import { directoryOption } from "./directory-option.ts";

const BACKUP_HELP = `
The tar archive has the host's own files and every file that fog.toml names, and the command lists what it leaves out.
It contains secrets, but never the root key or the enclave signing key. If the earlier archive has a key that the host
has lost, it is kept under another name, and the command fails. The host can keep running. Back up PostgreSQL separately.`;

const RESTORE_HELP = `
Files from outside the host's directory return to their original paths. No existing file is overwritten. If root runs
this command, each file goes to the user with its original owner's name.`;

export function addBackupCommands(fog: Command, { terminal }: CommandContext): void {
  fog
    .command("backup-host")
    .description("back up this host's keys, configuration and enclaves to one file")
    .argument("<file>", "archive to write; it replaces only an earlier backup of this host")
    .addOption(directoryOption())
    .addHelpText("after", BACKUP_HELP)
    .addHelpText("after", examples("mobilecoin fog backup-host /mnt/fog-backup/first-host.tar"))
    .action(async (file: string, { dir }: DirectoryOptions) => {
      const { backUpHost } = await import("@mobilecoin-ts/operations/fog-host/backup");
      const { SOURCE_LOCK_FILE } = await import("../../enclave/lock-files.ts");
      printLine(terminal, await backUpHost(file, dir, SOURCE_LOCK_FILE));
    });
  fog
    .command("restore-host")
    .description("restore a host's files from its backup; safe to interrupt and repeat")
    .argument("<file>", "archive from fog backup-host, or a tar archive of the host's directory")
    .addOption(directoryOption())
    .addHelpText("after", RESTORE_HELP)
    .addHelpText("after", examples("mobilecoin fog restore-host /mnt/fog-backup/first-host.tar"))
    .action(async (file: string, { dir }: DirectoryOptions) => {
      const { restoreHost } = await import("@mobilecoin-ts/operations/fog-host/backup");
      const { readSourceLock } = await import("../../enclave/lock-files.ts");
      printLine(terminal, await restoreHost(file, dir, readSourceLock().bundles));
    });
}
