import { type Command, InvalidArgumentError, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { ADMIN_TOKEN_HELP } from "../../../server/server-options.ts";
import { printLine } from "../../../terminal/terminal.ts";

interface GatewayOptions {
  readonly listenHost: string;
  readonly listenPort: number;
  readonly adminUri: string;
}

/** Adds `mobilecoin admin-http-gateway`, which serves a server's admin API as a web page (04 section 2.9.4). */
export function addAdminGatewayCommand(program: Command, { terminal }: CommandContext): void {
  program
    .command("admin-http-gateway")
    .description("serve a server's admin API as a web page, including its metrics and log filter")
    .addOption(
      new Option("--listen-host <host>", `address to listen on; ${ADMIN_TOKEN_HELP}`)
        .env("MC_LISTEN_HOST")
        .default("127.0.0.1"),
    )
    .addOption(
      new Option("--listen-port <port>", "port to listen on (0 picks a free port)")
        .env("MC_LISTEN_PORT")
        .default(9090)
        .argParser(parsePort),
    )
    .addOption(
      new Option("--admin-uri <uri>", "the server's admin listener, such as insecure-mca://127.0.0.1:9091/")
        .env("MC_ADMIN_URI")
        .makeOptionMandatory(),
    )
    .action(async ({ listenHost: host, listenPort: port, adminUri }: GatewayOptions, command: Command) => {
      const { adminTransport, readAdminToken } = await import("@mobilecoin-ts/service/internal");
      const { gracefulRun, startAdminHttpGateway } = await import("@mobilecoin-ts/service");
      const { ServiceUri } = await import("@mobilecoin-ts/wire");
      const readUri = () => {
        try {
          return new ServiceUri("admin", adminUri);
        } catch (error) {
          return command.error(`error: --admin-uri: ${error instanceof Error ? error.message : error}`);
        }
      };
      const uri = readUri();
      const adminToken = readAdminToken();
      await gracefulRun(async (keep) => {
        const transport = keep(adminTransport(uri, adminToken));
        const gateway = keep(await startAdminHttpGateway({ transport, host, port, adminToken }));
        printLine(terminal, `Admin page for ${uri} at ${gateway.url} (Ctrl-C to stop)`);
      });
    });
}

function parsePort(text: string): number {
  if (!/^\d{1,5}$/.test(text) || Number(text) > 65535)
    throw new InvalidArgumentError("expected a port from 0 to 65535");
  return Number(text);
}
