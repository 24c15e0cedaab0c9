import { createClient } from "@connectrpc/connect";
import { grpcTransport } from "@mobilecoin-ts/service";
import { startMobilecoindJson } from "@mobilecoin-ts/wallet-service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { MobilecoindAPI } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { type Command, Option } from "commander";
import type { CommandContext } from "../command-context.ts";
import { runServer } from "../commands/server-options.ts";
import { uriOf } from "../commands/service-options.ts";
import { parseWholeNumber } from "../commands/shared-options.ts";
import { logOption, withEnvironment } from "../environment.ts";
import { printLine } from "../terminal.ts";
import { allowedHostOption } from "../wallet-service/allowed-callers.ts";

const MOBILECOIND = "insecure-mobilecoind://127.0.0.1/";

export interface GatewayOptions {
  readonly listenHost: string;
  readonly listenPort: number;
  readonly mobilecoindUri: ServiceUri;
  readonly log: string;
}

/** Adds the options for HTTP gateways in front of a mobilecoind. */
export function addGatewayOptions(command: Command): Command {
  return withEnvironment(command, { "--listen-host": "MC_LISTEN_HOST", "--listen-port": "MC_LISTEN_PORT" })
    .option("--listen-host <host>", "address to listen on; any client that reaches it can spend", "127.0.0.1")
    .option("--listen-port <port>", "port to listen on, 0 for a free one", parseWholeNumber(0, 65_535), 9090)
    .addOption(
      new Option("--mobilecoind-uri <uri>", "mobilecoind to connect to")
        .env("MC_MOBILECOIND_URI")
        .default(new ServiceUri("mobilecoind", MOBILECOIND), MOBILECOIND)
        .argParser(uriOf("mobilecoind")),
    )
    .addOption(logOption());
}

/** Adds `mobilecoind-json`, which serves any mobilecoind's API as JSON over HTTP (03 section 2.17). */
export function addMobilecoindJsonCommand(program: Command, { terminal }: CommandContext): void {
  addGatewayOptions(program.command("mobilecoind-json"))
    .description("serve a mobilecoind API as JSON (the wallet service has this built in)")
    .addOption(allowedHostOption())
    .action(async (options: GatewayOptions & { readonly allowedHost: readonly string[] }) => {
      const { listenHost: host, listenPort: port, mobilecoindUri, allowedHost: allowedHosts } = options;
      await runServer({
        logName: "mc_mobilecoind_json",
        name: "mobilecoind JSON",
        id: `${host}:${port}`,
        options,
        config: {},
        async start({ keep, logger }) {
          const client = createClient(MobilecoindAPI, keep(grpcTransport(mobilecoindUri)));
          const { url } = keep(await startMobilecoindJson({ client, host, port, allowedHosts, logger }));
          printLine(terminal, `JSON gateway for ${mobilecoindUri.href} at ${url} (Ctrl-C to stop)`);
          return undefined;
        },
      });
    });
}
