import { createClient } from "@connectrpc/connect";
import { UserError } from "@mobilecoin-ts/operations";
import { adminTransport, readAdminToken } from "@mobilecoin-ts/service/internal";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { AdminAPI } from "@mobilecoin-ts/wire/gen/admin_pb";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { allowOptionsBeforeSubcommand } from "../../../options/option-guards.ts";
import { required, uriOf } from "../../../options/service-options.ts";
import { printLine } from "../../../terminal/terminal.ts";

/** Adds `mc-util-grpc-admin-tool`, a command-line client for the admin API (04 section 2.9.4). */
export function addAdminToolCommand(program: Command, { terminal }: CommandContext): void {
  const tool = program
    .command("mc-util-grpc-admin-tool")
    .description("query a server's admin API, or change its log filter; sends the token in $MC_ADMIN_TOKEN");
  const add = (name: string, description: string) =>
    tool
      .command(name)
      .description(description)
      .addOption(
        required(
          "--uri <uri>",
          "admin URI of the server, such as insecure-mca://127.0.0.1:9091/",
          "MC_URI",
        ).argParser(uriOf("admin")),
      );
  const callAdmin = async <T>(
    { uri }: { readonly uri: ServiceUri },
    call: (client: ReturnType<typeof createClient<typeof AdminAPI>>) => Promise<T>,
  ): Promise<T> => {
    using transport = adminTransport(uri, readAdminToken());
    return await call(createClient(AdminAPI, transport)).catch((cause: unknown) => {
      throw new UserError(`the request to ${uri} failed`, { cause });
    });
  };
  add("metrics", "print metrics in the Prometheus format").action(async (options) =>
    printLine(terminal, (await callAdmin(options, (client) => client.getPrometheusMetrics({}))).metrics),
  );
  add("get-info", "print the server's identity and configuration").action(async (options) => {
    const info = await callAdmin(options, (client) => client.getInfo({}));
    printLine(terminal, `Service name: ${info.name}`);
    printLine(terminal, `Service id:   ${info.id}`);
    printLine(terminal, `RUST_LOG:     ${info.rustLog}`);
    printLine(terminal, `Build info:   ${info.buildInfoJson}`);
    printLine(terminal, `Config json:  ${info.configJson}`);
  });
  add("set-rust-log", "change the server's log filter")
    .argument("<filter>", "log filter, such as info,mc_consensus=debug")
    .action(async (rustLog: string, options) => {
      await callAdmin(options, (client) => client.setRustLog({ rustLog }));
      printLine(terminal, "Done.");
    });
  add("test-log-error", "make the server log an error, to test alerts").action(async (options) => {
    await callAdmin(options, (client) => client.testLogError({}));
    printLine(terminal, "Done.");
  });
  allowOptionsBeforeSubcommand(tool, "--uri <uri>");
}
