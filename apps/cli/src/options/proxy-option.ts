import { type Command, Option } from "commander";
import { CliError } from "../core/cli-error.ts";
import type { CommandContext } from "../core/command-context.ts";
import type { DeviceOptions } from "../ledger-device/device-options.ts";

/** Returns `--proxy`. The value is parsed later, because a usage error would print it with its credentials. */
export function proxyOption(): Option {
  return new Option(
    "--proxy <url>",
    "make all connections and DNS queries through this proxy: socks5://host:port (such as Tor) or http://host:port",
  ).env("MC_PROXY");
}

/**
 * Installs the proxy of any command with `--proxy` before its action starts. The proxy stays installed until the process
 * exits, so that work which outlives the command cannot connect directly.
 */
export function applyProxyOption(program: Command, { running }: CommandContext): void {
  program.hook("preAction", async (_program, called) => {
    const { proxy, deviceEmulator } = called.opts<DeviceOptions & { readonly proxy?: string }>();
    if (proxy === undefined) return;
    if (running !== undefined) {
      throw new CliError("the devnet prompt cannot use a proxy", {
        advice: "run the command in another terminal, or remove --proxy and MC_PROXY",
      });
    }
    (await import("@mobilecoin-ts/service/proxy")).useProxy(proxy);
    if (deviceEmulator !== undefined)
      (await import("@mobilecoin-ts/service/client")).requireNoProxyBypass(deviceEmulator.host);
  });
}
