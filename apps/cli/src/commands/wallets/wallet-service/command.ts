import { userPath } from "@mobilecoin-ts/operations";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { DEFAULT_QUORUM_HELP } from "../../../network/quorum-help.ts";
import { pinEnclavesOption } from "../../../network/trusted-network.ts";
import { deviceEmulatorOption } from "../../../options/device-options.ts";
import {
  collectList,
  ignoreBlankVariables,
  logOption,
  withEnvironment,
} from "../../../options/environment.ts";
import { noApiKeyOption, optOutOption } from "../../../options/opt-out-option.ts";
import { proxyOption } from "../../../options/proxy-option.ts";
import { requireOptionIf } from "../../../options/required-options.ts";
import { uriOf } from "../../../options/service-options.ts";
import { examples, NETWORK_NAMES, parseSeconds, parseWholeNumber } from "../../../options/shared-options.ts";
import { allowedHostOption, allowedOriginOption } from "../../../server/allowed-callers.ts";
import { addWalletServiceKeyCommands } from "./api-keys.ts";
import { addApprovalCommands } from "./approvals.ts";
import { findLedgerOnlyConflict, isSpecified } from "./ledger-only.ts";
import { addMaintenanceCommands } from "./maintenance.ts";
import { temporaryDirectoryOption } from "./migration-source.ts";
import { networkInEnvironment } from "./network-in-environment.ts";
import type { WalletServiceOptions } from "./run-service.ts";
import { impliedNetwork } from "./service-network.ts";
import { databaseUrlOption, requireOneStore } from "./store-location.ts";
import { addWebhookCommands } from "./webhooks.ts";

type MergingLimits = NonNullable<WalletServiceOptions["merge"]>;

type PoolSizes = NonNullable<WalletServiceOptions["outputPool"]>;

const MAX_POOL_OUTPUTS = 1_000n;

const MOBILECOIND_URI = "insecure-mobilecoind://127.0.0.1:4444/";

const SERVICE_HELP = `
The service needs an API key, unless you pass --ledger-only or --no-api-key. MC_API_KEY sets the key that has all scopes.
For restricted keys, see: mobilecoin wallet-service new-key --help

The network is the first of these that is set: --network, MC_NETWORK (unless it names a consensus node's peer file),
a --chain-id of main, test or local, or a --peer in the domain of a public network's nodes.

MC_VERIFY_BLOCKS=false does not make the service trust Fog. Only --no-verify-blocks or its own variable does.

If one of mobilecoind's default ports is in use, the service runs without that API until it restarts. It stops instead if
you specified the port, or if the wallet has monitors, whose clients would reach another wallet.

--merge and --output-pool skip accounts that require a spend subaddress. The pool also skips view-only accounts. It pays its
splits to the main address, so it moves funds out of other subaddresses, unless a monitor covers them.
To merge once without --merge, pay the account itself, and name its 16 largest outputs in input_txo_ids.

full-service's options and variables work here, except for --validator. Unlike in full-service, --wallet-db is a directory,
--ledger-db is optional, --poll-interval defaults to 1 instead of 5, and .env is not loaded. To convert its ledger, pass that
as --ledger-db-bootstrap. An empty MC_PASSWORD runs without a passphrase. If both MC_PASSWORD and MC_CHANGED_PASSWORD have
a value, the passphrase is changed at startup, and both may stay set.
`;

const networkOf = (parsed: WalletServiceOptions) =>
  parsed.network ?? networkInEnvironment() ?? impliedNetwork(parsed);
const lacksNetwork = (parsed: WalletServiceOptions) =>
  networkOf(parsed) === undefined && parsed.offline !== true;

/**
 * Adds `mobilecoin wallet-service`, a replacement for full-service and mobilecoind. It accepts full-service's options
 * and environment variables.
 */
export function addWalletServiceCommand(program: Command, { terminal }: CommandContext): void {
  const command = withEnvironment(program.command("wallet-service"), {
    "--network": "MC_WALLET_NETWORK",
    "--wallet-db": "MC_WALLET_DB",
    "--lease-seconds": "MC_WALLET_LEASE_SECONDS",
    "--passphrase-file": "MC_PASSPHRASE_FILE",
    "--ledger-db": "MC_LEDGER_DB",
    "--ledger-only": "MC_LEDGER_ONLY",
    "--tx-source-url": "MC_TX_SOURCE_URL",
    "--sync-ledger": "MC_SYNC_LEDGER",
    "--verify-blocks": "MC_VERIFY_BLOCKS",
    "--peer": "MC_PEER",
    "--quorum-set": "MC_QUORUM_SET",
    "--poll-interval": "MC_POLL_INTERVAL",
    "--listen-host": "MC_LISTEN_HOST",
    "--listen-port": "MC_LISTEN_PORT",
    "--chain-id": "MC_CHAIN_ID",
    "--offline": "MC_OFFLINE",
    "--ledger-db-bootstrap": "MC_LEDGER_DB_BOOTSTRAP",
    "--watcher-db": "MC_WATCHER_DB",
    "--fog-ingest-enclave-css": "MC_FOG_INGEST_ENCLAVE_CSS",
    "--validator": "MC_VALIDATOR",
    "--move-invoice-funds": "MC_MOVE_INVOICE_FUNDS",
    "--move-invoice-funds-after": "MC_MOVE_INVOICE_FUNDS_AFTER",
    "--checkout-wallet-url": "MC_CHECKOUT_WALLET_URL",
    "--t3-api-key": "T3_API_KEY",
    "--deposits-webhook-url": "MC_DEPOSITS_WEBHOOK_URL",
  })
    .description(
      "run a wallet service for an exchange, merchant or bot, with the full-service and mobilecoind APIs, a deposit feed and payout limits",
    )
    .option("--network <name>", `${NETWORK_NAMES} (default: inferred from --chain-id or --peer)`)
    .option("--chain-id <id>", "the network's chain id, such as main or test", (text: string) => text.trim())
    .option("--wallet-db <folder>", "directory of the encrypted wallet store", "wallet-service")
    .addOption(databaseUrlOption())
    .option(
      "--lease-seconds <seconds>",
      "with --wallet-database-url, the time after which a standby takes over from an unresponsive service",
      parseWholeNumber(3, 3_600),
      15,
    )
    .option(
      "--passphrase-file <file>",
      "read the passphrase from this file (default: $MC_PASSWORD, or prompt)",
    )
    .option(
      "--standby",
      "wait until no other service uses the wallet directory or database, then start; a directory can be shared only on one machine",
      false,
    )
    .option(
      "--take-over <path>",
      "migrate accounts, history and pending payments from full-service's database file or mobilecoind's directory (password: $MC_TAKE_OVER_PASSWORD)",
    )
    .addOption(temporaryDirectoryOption())
    .option(
      "--tx-source-url <archive...>",
      "sync a local ledger from this block archive, which need not be trusted; may be repeated",
      collectList(userPath),
      [],
    )
    .option(
      "--ledger-db <folder>",
      "directory of the ledger; without --sync-ledger or --tx-source-url, another process must sync it",
    )
    .option(
      "--ledger-only",
      "serve only the ledger in --ledger-db, without a wallet or passphrase, as a public block explorer needs",
    )
    .option(
      "--ledger-db-bootstrap <folder>",
      "if the ledger is empty, initialize it with a copy of the ledger at this path",
    )
    .option(
      "--sync-ledger",
      "sync a local ledger from the network's published archives, by default in the wallet directory",
    )
    .option(
      "--verify-blocks",
      "scan blocks that a quorum of nodes confirms, without storing them, even with --tx-source-url (default: on without a ledger)",
    )
    .addOption(
      optOutOption(
        "--no-verify-blocks",
        "without a ledger, trust Fog's records, so that its operator can invent deposits",
        "MC_NO_VERIFY_BLOCKS",
      ),
    )
    .option("--watcher-db <folder>", "record the block signatures of each archive in this directory")
    .option(
      "--offline",
      "run without a network: read the local ledger and build transactions, but submit none and send no webhooks",
    )
    .option(
      "--peer <uri...>",
      "consensus node to use instead of the network's defaults; may be repeated",
      collectList(),
      [],
    )
    .option(
      "--quorum-set <json>",
      `the nodes that must agree on a block, as for ledger-sync (${DEFAULT_QUORUM_HELP})`,
    )
    .option("--validator <uri>", "not supported; use --ledger-db with mobilecoin ledger-sync")
    .option(
      "--fog-ingest-enclave-css <file>",
      "SIGSTRUCT of the Fog ingest enclave to trust (default: the network's)",
    )
    .addOption(pinEnclavesOption())
    .option("--poll-interval <seconds>", "time between checks for new blocks", parseSeconds, 1)
    .addOption(noApiKeyOption())
    .option("--listen-host <host>", "address to listen on", "127.0.0.1")
    .option(
      "--listen-port <port>",
      "port to listen on (0 picks a free port)",
      parseWholeNumber(0, 65_535),
      9090,
    )
    .option(
      "--checkout-port <port>",
      "serve the checkout pages of invoices on this port, without an API key (default: not served)",
      parseWholeNumber(0, 65_535),
    )
    .option("--checkout-host <host>", "address on which --checkout-port listens", "127.0.0.1")
    .option(
      "--checkout-url <url>",
      "public base URL of the checkout pages, such as https://shop.example/pay, whose path the reverse proxy must remove (default: the address of --checkout-port)",
    )
    .option("--checkout-name <name>", "shop name at the top of the checkout pages")
    .option(
      "--checkout-wallet-url <url>",
      "web wallet that the checkout pages link to, which must use the same network",
    )
    .addOption(allowedHostOption())
    .addOption(allowedOriginOption())
    .option(
      "--deposits-webhook-url <url>",
      "URL to notify when accounts receive funds, in full-service's format; failed messages are retried",
    )
    .addOption(
      new Option("--t3-uri <uri>", "report received payments to this T3 server")
        .env("T3_URI")
        .argParser(uriOf("t3")),
    )
    .option("--t3-api-key <key>", "API key for the T3 server")
    .addOption(
      new Option("--mobilecoind-listen-uri <uri>", "where to serve mobilecoind's gRPC API")
        .env("MC_LISTEN_URI")
        .default(new ServiceUri("mobilecoind", MOBILECOIND_URI), MOBILECOIND_URI)
        .argParser(uriOf("mobilecoind")),
    )
    .option(
      "--mobilecoind-json-port <port>",
      "port for mobilecoind's JSON API, which listens on --listen-host",
      parseWholeNumber(0, 65_535),
      4445,
    )
    .option("--no-mobilecoind", "do not serve mobilecoind's APIs")
    .option(
      "--merge <token:payable:fees...>",
      "merge small outputs, within a daily fee budget, until the given amount can be paid in one transaction; values are in smallest units (for example, 0:500000000000000:8000000000)",
      mergingLimit,
    )
    .option(
      "--output-pool <token:count:value...>",
      "split outputs until each account has this many of at least this value, so that concurrent payments can share a block; the value is in smallest units (for example, 0:64:100000000000000)",
      parsePoolSize,
    )
    .option(
      "--move-invoice-funds <token:fees...>",
      "the tokens whose invoice funds are moved to where the recovery phrase finds them, each with a daily fee budget in smallest units, such as 0:80000000000 (default: 200 minimum fees for every token, but no moves with --no-verify-blocks)",
      parseFeeBudgets,
    )
    .addOption(
      optOutOption(
        "--no-move-invoice-funds",
        "never move invoice funds, even if a budget is set; use it while another service may have the same accounts",
        "MC_NO_MOVE_INVOICE_FUNDS",
      ),
    )
    .option(
      "--move-invoice-funds-after <seconds>",
      "time for which an invoice payment waits for others to share the fee of its move (default: 600)",
      parseWholeNumber(0, 604_800),
    )
    .addOption(deviceEmulatorOption())
    .addOption(proxyOption())
    .addOption(logOption())
    .addHelpText(
      "after",
      examples(
        "mobilecoin wallet-service --network testnet --sync-ledger",
        "mobilecoin wallet-service --network local --ledger-db devnet-data/nodes/node0/ledger",
      ) + SERVICE_HELP,
    )
    .action(async (parsed: WalletServiceOptions) => {
      const { conflictOf, runWalletService, warnAboutEnvFile } = await import("./run-service.ts");
      warnAboutEnvFile(terminal);
      const conflict =
        (parsed.ledgerOnly ? findLedgerOnlyConflict(command) : undefined) ?? conflictOf(parsed);
      if (conflict !== undefined) command.error(`error: ${conflict}`);
      await requireOneStore(command);
      const network = networkOf(parsed);
      if (lacksNetwork(parsed)) {
        command.error(
          "error: required option '--network <name>' not specified, and --chain-id is not main, test or local",
        );
      }
      const optionalApis = {
        grpc: !isSpecified(command, "mobilecoindListenUri"),
        json: !isSpecified(command, "mobilecoindJsonPort"),
      };
      return runWalletService(
        { ...parsed, ...(network !== undefined && { network }), optionalApis },
        terminal,
      );
    });
  requireOptionIf(command, "--network", () => lacksNetwork(command.opts()));
  // Treat blank variables as unset, except for those listed here. If a blank path fell back to its default, the service
  // would silently open a different wallet or ledger. A blank proxy would silently allow direct connections.
  ignoreBlankVariables(command, [
    "MC_WALLET_DB",
    "MC_WALLET_DATABASE_URL",
    "MC_LEDGER_DB",
    "MC_PASSPHRASE_FILE",
    "MC_PROXY",
  ]);
  addMaintenanceCommands(command, terminal);
  addWalletServiceKeyCommands(command, terminal);
  addApprovalCommands(command, terminal);
  addWebhookCommands(command, terminal);
}

function mergingLimit(text: string, before: MergingLimits = new Map()): MergingLimits {
  if (!/^\d{1,20}:\d{1,20}:\d{1,20}$/.test(text)) {
    throw new InvalidArgumentError(
      "Expected a token id, a payable amount and a daily fee budget, separated by colons.",
    );
  }
  const [tokenId = 0n, payable = 0n, dailyFees = 0n] = text.split(":").map(BigInt);
  return new Map([...before, [tokenId, { payable, dailyFees }]]);
}

function parseFeeBudgets(text: string, before?: ReadonlyMap<bigint, bigint>): ReadonlyMap<bigint, bigint> {
  const budgets = new Map(before);
  for (const part of text.trim().split(/[\s,]+/)) {
    const [tokenId = 0n, dailyFees = 0n] = /^\d{1,20}:\d{1,20}$/.test(part)
      ? part.split(":").map(BigInt)
      : [];
    if (dailyFees === 0n) {
      throw new InvalidArgumentError(
        "Expected a token id and a daily fee budget above 0 in smallest units, such as 0:80000000000.",
      );
    }
    budgets.set(tokenId, dailyFees);
  }
  return budgets;
}

function parsePoolSize(text: string, before: PoolSizes = new Map()): PoolSizes {
  const [tokenId = 0n, outputs = 0n, minValue = 0n] = /^\d{1,20}:\d{1,20}:\d{1,20}$/.test(text)
    ? text.split(":").map(BigInt)
    : [];
  if (outputs < 2n || outputs > MAX_POOL_OUTPUTS || minValue === 0n) {
    throw new InvalidArgumentError(
      `Expected a token id, a count from 2 to ${MAX_POOL_OUTPUTS} and a value above 0, separated by colons.`,
    );
  }
  return new Map([...before, [tokenId, { outputs: Number(outputs), minValue }]]);
}
