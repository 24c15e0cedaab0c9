import { UserError } from "@mobilecoin-ts/operations";
import { type Command, Option } from "commander";
import type { CommandContext } from "../context/command-context.ts";
import type { DeviceOptions } from "./device-options.ts";

/** The commands that connect only to the servers that they start on this machine. */
const LOCAL_COMMANDS: ReadonlySet<string> = new Set(["devnet", "demo"]);

/** The commands that open their own sockets, or host an enclave whose attestation libraries do. */
const DIRECT_COMMANDS: ReadonlySet<string> = new Set([
  "gateway",
  "doctor",
  "consensus-node",
  "fog-ingest-server",
  "fog-view",
  "fog-view-router",
  "fog-view-store",
  "fog-ledger",
  "fog-ledger-router",
  "key-image-store",
]);

/** Returns `--proxy`. The value is parsed later, because a usage error would print it with its credentials. */
export function proxyOption(): Option {
  return new Option(
    "--proxy <url>",
    "make all connections and DNS queries through this proxy: socks5://host:port (such as Tor) or http://host:port",
  ).env("MC_PROXY");
}

/**
 * Installs the proxy from `--proxy` or `MC_PROXY` before a command starts, or stops a command that would bypass it. The
 * proxy stays installed until the process exits, so that work which outlives the command cannot connect directly.
 */
export function applyProxyOption(program: Command, { running }: CommandContext): void {
  program.hook("preAction", async (_program, called) => {
    const { proxy = process.env.MC_PROXY, deviceEmulator } = called.opts<
      DeviceOptions & { readonly proxy?: string }
    >();
    const [name = ""] = program.args;
    if (proxy === undefined || LOCAL_COMMANDS.has(name)) return;
    if (DIRECT_COMMANDS.has(name)) {
      throw new UserError(`MC_PROXY is set, but ${name} cannot use a proxy`, {
        advice: "to let this command connect directly, run it without MC_PROXY",
        exitCode: 2,
      });
    }
    if (running !== undefined) {
      throw new UserError("the devnet prompt cannot use a proxy", {
        advice: "run the command in another terminal, or remove --proxy and MC_PROXY",
      });
    }
    (await import("@mobilecoin-ts/service/proxy")).useProxy(proxy);
    if (deviceEmulator !== undefined)
      (await import("@mobilecoin-ts/service/client")).requireNoProxyBypass(deviceEmulator.host);
  });
}
