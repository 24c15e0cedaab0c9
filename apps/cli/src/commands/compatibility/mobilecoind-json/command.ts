import { grpcTransport } from "@mobilecoin-ts/service";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { addGatewayOptions, type GatewayOptions } from "../../../reference/gateway-options.ts";
import { allowedHostOption } from "../../../server/allowed-callers.ts";
import { runServer } from "../../../server/server-options.ts";
import { printLine } from "../../../terminal/terminal.ts";

/**
 * Adds `mobilecoind-json`, a gateway that serves the API of any mobilecoind instance as JSON over HTTP (03 section
 * 2.17).
 */
export function addMobilecoindJsonCommand(program: Command, { terminal }: CommandContext): void {
  addGatewayOptions(program.command("mobilecoind-json"))
    .description(
      "serve a mobilecoind API as JSON, and forward each caller's X-API-KEY (the wallet service has this built in)",
    )
    .addOption(allowedHostOption())
    .action(async (options: GatewayOptions & { readonly allowedHost: readonly string[] }) => {
      const { startMobilecoindJson } = await import("@mobilecoin-ts/wallet-service");
      const { createKeyedClient } = await import("@mobilecoin-ts/wallet-service/internal");
      const { listenHost: host, listenPort: port, mobilecoindUri, allowedHost: allowedHosts } = options;
      await runServer({
        logName: "mc_mobilecoind_json",
        name: "mobilecoind JSON",
        id: `${host}:${port}`,
        options,
        config: {},
        async start({ keep, logger }) {
          const transport = keep(grpcTransport(mobilecoindUri));
          // The gateway has no key of its own, which would let any caller spend.
          const client = (apiKey: string | undefined) => createKeyedClient(transport, apiKey);
          const { url } = keep(await startMobilecoindJson({ client, host, port, allowedHosts, logger }));
          printLine(terminal, `JSON gateway for ${mobilecoindUri.href} at ${url} (Ctrl-C to stop)`);
          return undefined;
        },
      });
    });
}
