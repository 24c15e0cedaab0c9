import { readAdminToken, requireAdminToken } from "@mobilecoin-ts/service/internal";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { type Command, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { logOption } from "../../../options/environment.ts";
import { required, uriOf } from "../../../options/service-options.ts";
import { examples, parseWholeNumber } from "../../../options/shared-options.ts";
import { addDatabaseOptions, type DatabaseOptions, openDatabase } from "../../../server/database-options.ts";
import { ADMIN_TOKEN_HELP, runServer } from "../../../server/server-options.ts";
import { printLine } from "../../../terminal/terminal.ts";

interface OverseerOptions extends DatabaseOptions {
  readonly overseerListenHost: string;
  readonly overseerListenPort: number;
  readonly ingestClusterUris: readonly ServiceUri[];
  readonly log: string;
}

const HELP = `
Prefer fog-ingest-server --automatic-failover. The overseer does nothing while any server is unreachable, because that
server might still be scanning or hold the key's only copy.

In a new cluster, enable the overseer last, so that it does not activate a server during the setup.

Run exactly one overseer for a cluster. It stores nothing, and starts disabled after every restart. Control it with
POST /enable, POST /disable and GET /status. The overseer and both POST routes need the token in $MC_ADMIN_TOKEN.

It checks the cluster every 5 seconds. If no server is active, it activates one that holds the current key. If none
holds it, it reports the key as lost and activates a new one. It disables itself instead if several keys have unscanned
blocks, or if it has never seen the key, which a second cluster may be using.`;

/**
 * Adds `mobilecoin fog-overseer`, which ensures that one of a cluster's ingest servers is always active (06 section
 * 2.12).
 */
export function addFogOverseerCommand(program: Command, { terminal }: CommandContext): void {
  const command = program
    .command("fog-overseer")
    .description(
      "keep one Fog ingest server in a cluster active; does nothing until you enable it with POST /enable",
    )
    .addOption(
      new Option("--overseer-listen-host <host>", `address to listen on for operators; ${ADMIN_TOKEN_HELP}`)
        .env("MC_OVERSEER_LISTEN_HOST")
        .default("127.0.0.1"),
    )
    .addOption(
      new Option("--overseer-listen-port <port>", "listen port for the operator API")
        .env("MC_OVERSEER_LISTEN_PORT")
        .default(4266)
        .argParser(parseWholeNumber(0, 65_535)),
    )
    .addOption(
      required(
        "--ingest-cluster-uris <uri...>",
        "all ingest servers in the cluster; comma-separated or repeated",
        "MC_INGEST_CLUSTER_URIS",
      ).argParser((text, before: readonly ServiceUri[] = []) => [
        ...before,
        ...text.split(",").map((part) => uriOf("fogIngest")(part.trim())),
      ]),
    )
    .addOption(logOption());
  addDatabaseOptions(command)
    .addHelpText("after", HELP)
    .addHelpText(
      "after",
      examples(
        "export MC_ADMIN_TOKEN=$(cat admin-token)",
        "mobilecoin fog-overseer --ingest-cluster-uris insecure-fog-ingest://ingest1:3226/,insecure-fog-ingest://ingest2:3226/ \\\n" +
          "      --database-url postgres://fog@localhost/recovery",
        'echo "Authorization: Bearer $MC_ADMIN_TOKEN" | curl -X POST -H @- http://127.0.0.1:4266/enable',
      ),
    )
    .action(async (options: OverseerOptions) => {
      const { startOverseer } = await import("@mobilecoin-ts/fog-ingest");
      const { overseerListenHost: host, overseerListenPort: port, ingestClusterUris } = options;
      const adminToken = readAdminToken();
      requireAdminToken(adminToken, [host, ...ingestClusterUris.map((uri) => uri.host)]);
      await runServer({
        logName: "mc_fog_overseer",
        name: "Fog Overseer",
        id: `${host}:${port}`,
        options,
        config: {},
        async start({ keep, logger, metrics }) {
          const database = await openDatabase(options, "write", { keep, logger, metrics });
          const overseer = keep(
            await startOverseer({ host, port, ingestClusterUris, adminToken, database, logger, metrics }),
          );
          printLine(terminal, `Fog overseer at ${overseer.url}, disabled (Ctrl-C to stop)`);
          return undefined;
        },
      });
    });
}
