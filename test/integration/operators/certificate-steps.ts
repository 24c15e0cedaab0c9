import { execFileSync, spawnSync } from "node:child_process";
import { readProcedure } from "../../testkit/cli/procedure.ts";

/** Returns whether OpenSSL, as opposed to LibreSSL, is installed. */
export function hasOpenSsl(): boolean {
  return spawnSync("openssl", ["version"], { encoding: "utf8" }).stdout?.startsWith("OpenSSL") === true;
}

export function runCommands(directory: string, commands: string): void {
  execFileSync("sh", ["-ec", commands], { cwd: directory, stdio: "pipe" });
}

/** Creates `ca.pem`, and `server.pem` and `server.key` for localhost, as the manual describes. */
export function createPrivateCa(directory: string, serverDays = 365): void {
  const { steps } = readProcedure("tls.md");
  // The last step verifies the certificate, so it would reject one that expires immediately.
  const selected = serverDays === 0 ? steps.slice(0, -1) : steps;
  const commands = ["set -u", "SERVER_NAME=localhost", ...selected.map((step) => step.commands)].join("\n");
  runCommands(directory, commands.replace("-days 365 ", `-days ${serverDays} `));
}
