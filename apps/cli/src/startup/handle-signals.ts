import { fstatSync } from "node:fs";
import { isatty } from "node:tty";

/**
 * Replaces the default responses to the signals that log rotation scripts send. SIGUSR1 would open an unauthenticated
 * debugger, and is ignored. SIGHUP would kill the process. It acts as SIGTERM for a devnet or if the command's terminal has
 * closed, and otherwise only reloads certificates.
 */
export function handleSignals([command]: readonly string[]): void {
  process.on("SIGUSR1", () => {});

  // Only standard input reveals the terminal of a pipeline. A command that writes to a file may outlive its terminal.
  const terminals = (fstatSync(1).isFIFO() ? [0, 2] : [1, 2]).filter(isatty);
  process.on("SIGHUP", () => {
    // A descriptor is no longer a terminal after a hangup.
    if (command === "devnet" || !terminals.every(isatty)) process.kill(process.pid, "SIGTERM");
  });
}
