import { withNodeMemorySettings } from "@mobilecoin-ts/consensus/memory";
import { REFERENCE_PROGRAMS } from "../reference/programs.ts";
import { mayLoseInheritedDescriptors } from "./inherited-descriptors.ts";

/** The commands that pass so much data through their heaps that the default settings would double their memory use. */
const TUNED_COMMANDS = ["consensus-node", "ledger-sync", "ledger-from-archive", "ledger import"];

/**
 * If the command is one of `TUNED_COMMANDS`, replaces this process with one that has a node's memory settings, and does not
 * return. The process keeps its id and standard streams, so a service manager sees no difference.
 *
 * Call it before anything opens a standard stream, which even an import of `node:process` does. Node.js makes pipes
 * non-blocking, and the new process would not undo that for the other programs that share them.
 */
export function applyMemorySettings([name = "", subcommand]: readonly string[]): void {
  const command = REFERENCE_PROGRAMS[name]?.command ?? name;
  if (!TUNED_COMMANDS.includes(command) && !TUNED_COMMANDS.includes(`${command} ${subcommand}`)) return;
  // Windows cannot replace a process. Elsewhere, doing so would disconnect a parent's IPC channel or a debugger.
  const isDebugged = process.execArgv.some((flag) => flag.startsWith("--inspect"));
  if (process.platform === "win32" || process.send !== undefined || isDebugged) return;
  const current = { execArgv: process.execArgv, env: process.env };
  const wanted = withNodeMemorySettings(current);
  if (wanted === current || mayLoseInheritedDescriptors()) return;
  const { execPath, argv } = process;
  process.execve?.(
    execPath,
    [execPath, "--disable-sigusr1", ...wanted.execArgv, ...argv.slice(1)],
    wanted.env,
  );
}
