import { readTextFile } from "@mobilecoin-ts/documents/files";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { required } from "../../../options/service-options.ts";
import { examples } from "../../../options/shared-options.ts";
import { addDatabaseOptions, type DatabaseOptions, openDatabase } from "../../../server/database-options.ts";
import { addServerOptions, runServer, type ServerOptions } from "../../../server/server-options.ts";
import { printLine } from "../../../terminal/terminal.ts";

interface ReportServerOptions extends ServerOptions, DatabaseOptions {
  readonly signingChain: string;
  readonly signingKey: string;
}

/**
 * Adds `mobilecoin fog-report-server`, which publishes the key that senders use to encrypt Fog hints (07 section 2.3).
 * It has no option to authenticate clients, because every sender needs its reports.
 */
export function addFogReportServerCommand(program: Command, { terminal }: CommandContext): void {
  const command = addServerOptions(program.command("fog-report-server"), "fogReport")
    .description("publish signed reports with the ingress key that senders use to encrypt Fog hints")
    .addOption(
      required(
        "--signing-chain <file>",
        "PEM certificate chain: the leaf, any intermediates, and the root, whose key each Fog address signs",
        "MC_SIGNING_CHAIN",
      ),
    )
    .addOption(
      required(
        "--signing-key <file>",
        "Ed25519 key of the leaf certificate, as PKCS #8 PEM",
        "MC_SIGNING_KEY",
      ),
    );
  addDatabaseOptions(command)
    .addHelpText(
      "after",
      examples(
        "mobilecoin fog-report-server --chain-id local --client-listen-uri insecure-fog://0.0.0.0:3222/ \\\n" +
          "      --signing-chain chain.pem --signing-key key.pem --database-url postgres://fog@localhost/recovery",
      ),
    )
    .action(async (options: ReportServerOptions) => {
      const { parseReportSigner, startReportServer } = await import("@mobilecoin-ts/fog-report");
      const signer = { chainFile: options.signingChain, keyFile: options.signingKey };
      // Reject invalid files before opening any port or database connection.
      parseReportSigner(readTextFile(signer.chainFile), readTextFile(signer.keyFile), new Date());
      const { chainId, clientListenUri: listen, corsOrigins } = options;
      const cors = corsOrigins === undefined ? {} : { cors: corsOrigins };
      await runServer({
        logName: "mc_fog_report",
        name: "Fog Report",
        program: "report_server",
        id: listen.href,
        options,
        config: { chain_id: chainId, client_listen_uri: listen.href, signing_chain: options.signingChain },
        async start({ keep, logger, metrics }) {
          const database = await openDatabase(options, "read", { keep, logger, metrics });
          const server = keep(
            await startReportServer({ listen, database, signer, chainId, logger, metrics, ...cors }),
          );
          printLine(terminal, `Fog report server at ${server.uri.href} (Ctrl-C to stop)`);
        },
      });
    });
}
