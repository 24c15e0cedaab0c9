import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { UserError } from "@mobilecoin-ts/operations";
import { DEFAULT_LIMITS, type LimitOptions } from "@mobilecoin-ts/operations/defaults";
import type { TlsFiles } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { collectList, logOption, withEnvironment } from "../../../options/environment.ts";
import { uriOf } from "../../../options/service-options.ts";
import { examples, parseWholeNumber } from "../../../options/shared-options.ts";
import { adminOption, numberOptions, runServer } from "../../../server/server-options.ts";
import { printLine, type Terminal } from "../../../terminal/terminal.ts";

interface GatewayCommandOptions extends LimitOptions {
  readonly network: string;
  readonly reportServer: readonly string[];
  readonly forwardFogCredentials?: boolean;
  readonly pages?: string;
  readonly listenHost: string;
  readonly listenPort: number;
  readonly tlsChain?: string;
  readonly tlsKey?: string;
  readonly trustedProxies: number;
  readonly adminListenUri?: ServiceUri;
  readonly log: string;
}

/** The web wallet, which is built together with the other web apps. */
const PAGES = fileURLToPath(new URL("../../../generated/pages/wallet", import.meta.url));
const LOOPBACK = /^(?:localhost|127\.[\d.]+|::1)$/;

/** Adds `mobilecoin gateway`, which serves the web wallet and relays its calls to a network. */
export function addGatewayCommand(program: Command, { terminal }: CommandContext): void {
  const limit = numberOptions(1);
  withEnvironment(program.command("gateway"), {
    "--network": "MC_GATEWAY_NETWORK",
    "--report-server": "MC_GATEWAY_REPORT_SERVER",
    "--forward-fog-credentials": "MC_GATEWAY_FORWARD_FOG_CREDENTIALS",
    "--pages": "MC_GATEWAY_PAGES",
    "--listen-host": "MC_LISTEN_HOST",
    "--listen-port": "MC_LISTEN_PORT",
    "--tls-chain": "MC_GATEWAY_TLS_CHAIN",
    "--tls-key": "MC_GATEWAY_TLS_KEY",
    "--trusted-proxies": "MC_GATEWAY_TRUSTED_PROXIES",
  })
    .description("serve the web wallet, and relay its calls to a network that browsers cannot reach directly")
    .requiredOption("--network <name>", "mainnet, testnet, local, the URL of a devnet, or a network file")
    .option(
      "--report-server <uri...>",
      "Fog report server of recipients to relay to, in addition to the network's own; may be repeated",
      collectList((text) => uriOf("fogReport")(text).href),
      [],
    )
    .option(
      "--forward-fog-credentials",
      "forward each client's Authorization header to the Fog view and ledger servers whose URIs have no credentials",
    )
    .option("--pages <folder>", "directory of the built web wallet (default: the bundled wallet)")
    .option("--listen-host <host>", "address to listen on", "127.0.0.1")
    .option("--listen-port <port>", "port to listen on, 0 for a free one", parseWholeNumber(0, 65_535), 9070)
    .option(
      "--tls-chain <file>",
      "PEM certificate chain for HTTPS, which is reloaded when it changes (default: plain HTTP)",
    )
    .option("--tls-key <file>", "PEM private key for HTTPS")
    .option(
      "--trusted-proxies <n>",
      "number of reverse proxies in front of the gateway whose X-Forwarded-For entries are trusted",
      parseWholeNumber(0, 10),
      0,
    )
    .addOption(
      limit(
        "--client-rate-limit <n>",
        "requests per minute from one client",
        "MC_GATEWAY_CLIENT_RATE_LIMIT",
        DEFAULT_LIMITS.clientRateLimit,
      ),
    )
    .addOption(
      limit(
        "--rate-limit <n>",
        "requests per minute from all clients",
        "MC_GATEWAY_RATE_LIMIT",
        DEFAULT_LIMITS.rateLimit,
      ),
    )
    .addOption(
      limit(
        "--client-handshake-limit <n>",
        "consensus node handshakes per minute from one client",
        "MC_GATEWAY_CLIENT_HANDSHAKE_LIMIT",
        DEFAULT_LIMITS.clientHandshakeLimit,
      ),
    )
    .addOption(
      limit(
        "--client-max-calls <n>",
        "concurrent relayed calls from one client",
        "MC_GATEWAY_CLIENT_MAX_CALLS",
        DEFAULT_LIMITS.clientMaxCalls,
      ),
    )
    .addOption(
      limit(
        "--max-calls <n>",
        "concurrent relayed calls from all clients",
        "MC_GATEWAY_MAX_CALLS",
        DEFAULT_LIMITS.maxCalls,
      ),
    )
    .addOption(
      limit(
        "--server-max-calls <n>",
        "concurrent relayed calls to one upstream server; keep it well below --max-calls, so that a server that hangs cannot block the others",
        "MC_GATEWAY_SERVER_MAX_CALLS",
        DEFAULT_LIMITS.serverMaxCalls,
      ),
    )
    .addOption(adminOption("MC_GATEWAY_ADMIN_LISTEN_URI"))
    .addOption(logOption())
    .addHelpText(
      "after",
      `${examples(
        "mobilecoin gateway --network local",
        "mobilecoin gateway --network mainnet --trusted-proxies 1",
        "mobilecoin gateway --network testnet --listen-host 0.0.0.0 --tls-chain chain.pem --tls-key key.pem",
      )}
The same port serves /health, which does not contact the network. Metrics reveal
when users pay, so they are served only at /metrics on --admin-listen-uri.

A proxy must preserve the Host header, or browsers that do not send Sec-Fetch-Site
get status 403. When it stops, the gateway gives running calls five seconds to finish.

A client is an IPv4 address or an IPv6 /64 network, and each gateway process has
its own limits. A request that exceeds one gets status 429 with Retry-After.
Requests that wait for the next block count toward the rate limits, but not
toward the limits on concurrent calls.

URIs in a network file may have credentials, ca-bundle and tls-hostname. The
description that wallets get omits credentials, bundle paths and archives whose
URLs may contain a secret. A wallet cannot reach servers that you remove from the
file, and it bypasses the gateway if its user selects another network.

The wallet does not work at an IPv6 literal such as http://[::1]/, which a content
security policy cannot express.
`,
    )
    .action((options: GatewayCommandOptions) => run(options, terminal));
}

async function run(options: GatewayCommandOptions, terminal: Terminal): Promise<void> {
  const { networkNamed } = await import("../../../network/named-network.ts");
  const { startGateway } = await import("@mobilecoin-ts/operations/gateway");
  const { pages = PAGES, listenHost: host, listenPort: port, trustedProxies } = options;
  const tls = tlsFilesOf(options);
  if (!existsSync(join(pages, "index.html"))) {
    throw new UserError(`${pages} does not contain the web wallet`, {
      advice: "build it with npm run apps, and pass the directory that contains index.html with --pages",
    });
  }
  const network = await networkNamed(options.network);
  if (tls === undefined && trustedProxies === 0 && !LOOPBACK.test(host)) {
    terminal.err.write(
      "warning: on other devices, the wallet works only over HTTPS; pass --tls-chain and --tls-key, or use a TLS proxy with --trusted-proxies\n",
    );
  }
  await runServer({
    logName: "mc_gateway",
    name: "Wallet Gateway",
    id: network.name,
    options,
    config: { network: network.name, chain_id: network.chainId, pages, trusted_proxies: trustedProxies },
    async start({ keep, logger, metrics }) {
      const gateway = keep(
        await startGateway({
          ...{ network, pages, host, port, tls, trustedProxies, logger, metrics },
          reportServers: options.reportServer,
          forwardsCredentials: options.forwardFogCredentials === true,
          limits: options,
        }),
      );
      printLine(terminal, `Wallet for ${network.name} at ${gateway.url}/wallet/ (Ctrl-C to stop)`);
      return undefined;
    },
  });
}

function tlsFilesOf({ tlsChain: chainFile, tlsKey: keyFile }: GatewayCommandOptions): TlsFiles | undefined {
  if (chainFile !== undefined && keyFile !== undefined) return { chainFile, keyFile };
  if (chainFile === undefined && keyFile === undefined) return undefined;
  throw new UserError("HTTPS requires both a certificate chain and a private key", {
    advice: "pass --tls-chain and --tls-key together",
  });
}
