import type { FogTrust, FogUris } from "@mobilecoin-ts/devnet/access";
import { readIdentities, readRoot } from "@mobilecoin-ts/operations/trust";
import { createLogger, gracefulRun, startServer } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { type Command, Option } from "commander";
import { type CommandContext, dataDirFor } from "../../../context/command-context.ts";
import { fogUrisOf } from "../../../network/fog-uris.ts";
import { logOption } from "../../../options/environment.ts";
import { uriOf } from "../../../options/service-options.ts";
import {
  addDataDirOption,
  addFogUriOptions,
  examples,
  type FogUriOptions,
} from "../../../options/shared-options.ts";
import { printLine } from "../../../terminal/terminal.ts";
import { RemoteWalletService } from "./remote-wallet-service.ts";

const DEFAULT_URI = "insecure-remote-wallet://127.0.0.1:9090/";

interface RemoteWalletOptions extends FogUriOptions {
  readonly dataDir?: string;
  readonly listenUri: ServiceUri;
  readonly identities?: string;
  readonly attestationRoot?: string;
  readonly log: string;
}

/** Adds `mobilecoin remote-wallet`, which lets an external test check the balances that Fog wallets report. */
export function addRemoteWalletCommand(program: Command, context: CommandContext): void {
  addFogUriOptions(addDataDirOption(program.command("remote-wallet")))
    .description(
      "serve the reference's remote_wallet.RemoteWalletApi to a conformance test, which opens Fog wallets by recovery phrase and queries their balances",
    )
    .addOption(
      new Option("--listen-uri <uri>", "URI to listen on; callers send their recovery phrases to it")
        .env("MC_LISTEN_URI")
        .default(new ServiceUri("remoteWallet", DEFAULT_URI), DEFAULT_URI)
        .argParser(uriOf("remoteWallet")),
    )
    .option(
      "--identities <file>",
      "JSON file of trusted fog-view and fog-ledger identities (default: the local network's)",
    )
    .option(
      "--attestation-root <file>",
      "with --identities: root certificate to trust instead of Intel's, in PEM or DER (development only)",
    )
    .addOption(logOption())
    .addHelpText(
      "after",
      examples(
        "mobilecoin remote-wallet",
        "mobilecoin remote-wallet --fog-view http://localhost:5200 --fog-ledger http://localhost:7200",
      ),
    )
    .action(async (options: RemoteWalletOptions) => {
      const { openFog } = await import("@mobilecoin-ts/devnet/access");
      // Validate the options at startup, so that a mistake is reported to the operator instead of the first client.
      urisOf("fog://localhost/", options);
      const trust = await trustOf(context, options);
      const service = new RemoteWalletService((fogUri, chainId) =>
        openFog(urisOf(fogUri, options), trust, chainId),
      );
      const logger = createLogger({ name: "mc_remote_wallet", level: options.log });
      await gracefulRun(
        async (keep) => {
          keep(service);
          const { uri } = keep(
            await startServer({ listen: options.listenUri, routes: service.routes, logger }),
          );
          printLine(context.terminal, `Remote wallets at ${uri.href} (Ctrl-C to stop)`);
        },
        { logger },
      );
    });
}

async function trustOf(
  context: CommandContext,
  { dataDir, identities, attestationRoot }: RemoteWalletOptions,
): Promise<FogTrust> {
  const { readFogTrust } = await import("@mobilecoin-ts/devnet/access");
  if (identities === undefined) return readFogTrust(dataDirFor(context, dataDir));
  return {
    view: readIdentities(identities, "fog-view"),
    ledger: readIdentities(identities, "fog-ledger"),
    root: await readRoot(attestationRoot),
  };
}

/**
 * Derives the view and ledger URIs from the single Fog URI that tests pass, unless the options override them.
 *
 * @throws WireError; UserError
 */
function urisOf(fogUri: string, options: FogUriOptions): FogUris {
  const { href } = new ServiceUri("fogReport", fogUri);
  const behind = (scheme: string) => href.replace(/^(insecure-)?fog:/, `$1${scheme}:`);
  return fogUrisOf(options, { fogView: behind("fog-view"), fogLedger: behind("fog-ledger") })!;
}
