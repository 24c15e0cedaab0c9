import type {
  InitOptions,
  JoinOptions,
  PrepareOptions,
  RenewOptions,
} from "@mobilecoin-ts/operations/fog-host/setup";
import { type Command, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { examples } from "../../../options/shared-options.ts";
import { printLine } from "../../../terminal/terminal.ts";
import { directoryOption } from "./directory-option.ts";
import type { NetworkOptions } from "./find-network.ts";

const INIT_HELP = `
Fog lets phone wallets find their payments without downloading the ledger. This command writes the configuration
(fog.toml), the certificates, and the description that wallets need (wallets.json). It never overwrites a key.

For a trial, start mobilecoin devnet --no-fog in the same directory, and run the first example. The main and test
networks need PostgreSQL, SGX hardware and three signed manifests (see docs/operators/fog-go-live.md).

The command checks the settings as fog run does, including the TLS files and the manifests, so repeat it to check an
edited fog.toml. Only fog run can check the ports, the archives and the memory. If the network gets a new validator or
consensus enclave, repeat it on every host with the new description. It then updates network.json and wallets.json.`;

const JOIN_HELP = `
The new host copies its configuration and certificates from the database, and options override the copied settings.
TLS files and Gramine manifests are not copied, so install them first. Ports that another host on this machine uses
are avoided. To replace a dead host, pass its address as --peer-address.`;

const PREPARE_HELP = `
Run it with the new release's command, which install.sh --no-switch prints, while the host keeps running. It adds that
release's enclaves to wallets.json. Once wallets have that file, switch the release, restart one host at a time, and
run fog rotate (see Upgrade in docs/operators/fog-maintenance.md).`;

const RENEW_HELP = `
Senders check the report certificate before they pay your users. It is valid for one year, and is not the TLS
certificate. Renew it on one running host; the other hosts adopt it, and none needs a restart.

The report key stays the same. To keep the root key off the server, run this command on an offline copy of the
directory, which needs only certificates/, and copy certificates/report-chain.pem back.`;

export function addInitCommand(fog: Command, { terminal }: CommandContext): void {
  const init = fog
    .command("init")
    .description("create the directory of a new Fog's first host; safe to interrupt and repeat")
    .requiredOption("--network <name>", "local (a devnet), testnet, mainnet, or a network description file")
    .requiredOption(
      "--url <url>",
      "public URL, which becomes a permanent part of your users' addresses: fog://HOST, or insecure-fog://HOST:PORT without TLS",
    )
    .option(
      "--database-file <file>",
      "file with the URL of an empty PostgreSQL database, as postgres://user:password@host/name (default: an embedded database, for a trial with one host)",
    )
    .addOption(databaseOption())
    .addOption(directoryOption());
  addHostOptions(init)
    .optionsGroup("Existing authority (default: create one):")
    .option("--root-certificate <file>", "root certificate that your users' addresses endorse, in PEM or DER")
    .option("--root-key <file>", "private key of --root-certificate; it signs once and is not copied")
    .option(
      "--report-chain <file>",
      "existing report certificate chain in PEM, with the root last; needs no root key",
    )
    .option("--report-key <file>", "Ed25519 private key of --report-chain")
    .option(
      "--new",
      "confirm that no Fog at this URL has used the authority, so that no payments need to be restored; without it, Fog creates no ingress key until you run fog restore",
    )
    .optionsGroup("Access:")
    .option("--cors-origins <origins...>", "web origins that may call the public port (default: all)")
    .option(
      "--client-secret-file <file>",
      "require wallets to present tokens derived from a secret in this file (one or two lines of 64 hex digits)",
    )
    .optionsGroup("Networks with simulated enclaves:")
    .option("--data-dir <folder>", "directory of the devnet (default: $MOBILECOIN_DATA_DIR or ./devnet-data)")
    .option(
      "--development-root <folder>",
      "directory of the network's development authority (default: the devnet's)",
    )
    .addHelpText("after", INIT_HELP)
    .addHelpText(
      "after",
      examples(
        "mobilecoin fog init --network local --url insecure-fog://localhost:8600",
        "mobilecoin fog init --network local --url fog://fog.example.com --database-file database.url",
      ),
    )
    .action(async (options: InitOptions & NetworkOptions) => {
      const { findAuthorityDirectory, findNetwork } = await import("./find-network.ts");
      const { initSite, describeSetup } = await import("@mobilecoin-ts/operations/fog-host/setup");
      const result = await initSite(options, {
        findNetwork: () => findNetwork(options),
        findAuthorityDirectory: () => findAuthorityDirectory(options),
      });
      printLine(terminal, await describeSetup(result));
    });
}

export function addJoinCommand(fog: Command, { terminal }: CommandContext): void {
  const join = fog
    .command("join")
    .description("create the directory of another host, so that either host can fail")
    .option("--database-file <file>", "file with the PostgreSQL URL of the first host's database")
    .addOption(databaseOption())
    .option(
      "--token-file <file>",
      "copy of the file named token in the first host's directory (default: the token in $MC_FOG_TOKEN)",
    )
    .addOption(directoryOption());
  addHostOptions(join)
    .addHelpText("after", JOIN_HELP)
    .addHelpText(
      "after",
      examples("mobilecoin fog join --dir fog2 --database-file database.url --token-file fog/token"),
    )
    .action(async (options: JoinOptions) => {
      const { joinSite, describeSetup } = await import("@mobilecoin-ts/operations/fog-host/setup");
      printLine(terminal, await describeSetup(await joinSite(options)));
    });
}

export function addPrepareCommand(fog: Command, { terminal }: CommandContext): void {
  fog
    .command("prepare-upgrade")
    .description(
      "let wallets trust a new release's enclaves before a host runs them; safe to interrupt and repeat",
    )
    .option("--network <name>", "the network's new description, if it has changed (default: the host's)")
    .option("--ingest-manifest <file>", "new Gramine manifest of fog-ingest (default: the one in fog.toml)")
    .option("--view-manifest <file>", "new Gramine manifest of fog-view (default: the one in fog.toml)")
    .option("--ledger-manifest <file>", "new Gramine manifest of fog-ledger (default: the one in fog.toml)")
    .addOption(directoryOption())
    .addHelpText("after", PREPARE_HELP)
    .addHelpText("after", examples("mobilecoin fog prepare-upgrade --dir /var/lib/mobilecoin-fog"))
    .action(async ({ network, ...options }: PrepareOptions & { readonly network?: string }) => {
      const { findNetwork } = await import("./find-network.ts");
      const { prepareUpgrade } = await import("@mobilecoin-ts/operations/fog-host/setup");
      const found = network === undefined ? undefined : await findNetwork({ network });
      printLine(terminal, await prepareUpgrade(options, found?.network));
    });
}

export function addRenewCommand(fog: Command, { terminal }: CommandContext): void {
  fog
    .command("renew")
    .description("renew the report certificate for one year while Fog keeps running")
    .option(
      "--root-key <file>",
      "root key, which is not copied (default: certificates/root.key in the directory)",
    )
    .addOption(directoryOption())
    .addHelpText("after", RENEW_HELP)
    .addHelpText("after", examples("mobilecoin fog renew --root-key /media/offline/root.key"))
    .action(async (options: RenewOptions) => {
      const { renewCertificate } = await import("@mobilecoin-ts/operations/fog-host/setup");
      printLine(terminal, renewCertificate(options));
    });
}

function databaseOption(): Option {
  return new Option(
    "--database <url>",
    "PostgreSQL URL in place of --database-file; other users of this machine can read a password in it",
  ).conflicts("databaseFile");
}

/** Adds the options that may differ between the hosts of one Fog. */
function addHostOptions(command: Command): Command {
  return command
    .option("--archives <archives...>", "URLs or directories of block archives (default: the network's)")
    .optionsGroup("Ports and TLS:")
    .option(
      "--tls-certificate <file>",
      "TLS certificate chain in PEM; without it, a fog:// URL needs a proxy such as Caddy",
    )
    .option("--tls-key <file>", "private key of --tls-certificate")
    .option("--listen <host:port>", "public port (default: the URL's port, or 127.0.0.1:3225 behind a proxy)")
    .option("--admin <host:port>", "private port for metrics and health checks (default: 127.0.0.1:8800)")
    .option(
      "--peer-address <host:port>",
      "address at which other hosts reach this one (default: this machine's private IPv4 address, port 8090)",
    )
    .optionsGroup("Enclaves:")
    .option(
      "--enclave-mode <mode>",
      "gramine for SGX, or process, worker or gramine-direct to simulate it (default: gramine if the network needs SGX, otherwise process)",
    )
    .option(
      "--ingest-manifest <file>",
      "Gramine manifest of fog-ingest (see: mobilecoin enclave manifest --help)",
    )
    .option("--view-manifest <file>", "Gramine manifest of fog-view")
    .option(
      "--ledger-manifest <file>",
      "Gramine manifest of fog-ledger, which hides ring members only if generated with a capacity for --oblivious-outputs",
    )
    .option("--pccs-url <url>", "PCCS that provides collateral for SGX quotes (default: Intel's service)")
    .option("--pccs-ca <file>", "PEM file of the private CA that signed the PCCS certificate");
}
