import type { Command } from "commander";
import { required } from "../../../options/service-options.ts";
import { addOverwriteOption, examples, parseWholeNumber } from "../../../options/shared-options.ts";
import { printClientToken } from "../../../server/client-token.ts";
import type { Terminal } from "../../../terminal/terminal.ts";

/** The help text that explains the format of a network description. */
const DESCRIPTION_HELP = `
Description format (TOML; paths are relative to its directory):
  threshold = 2                             other nodes that must agree with a node (default: two thirds)
  [[nodes]]                                 one per node, each with its own name, address and key
  name = "node1"                            directory name for the node's network.toml
  peer_uri = "mcp://node1.example:8443/"    URI that the other nodes connect to
  public_key = "node1.pem.pub"              message signing key: a PEM file or 64 hex digits
  archive = "https://archive1.example/"     URL or directory where the node publishes blocks
  [[tokens]]                                one per token other than MOB (optional)
  token_id = 1
  minimum_fee = 1024                        in smallest units
  governors = ["governor.pem.pub"]          keys that authorize the token's minters
  threshold = 1                             governor signatures required (default: all)
`;

import type { ConfigureOptions } from "./network-generator.ts";

const MAX_OUTPUTS = 10_000;
const MIN_DEFAULT_OUTPUTS = 16;

/** The official Swift SDK draws mixins from a window of 177 outputs, and fails if the ledger is smaller. */
const MIN_DEFAULT_TOTAL = 200;

interface OriginOptions {
  readonly pay: readonly string[];
  readonly outputs?: number;
}

/** Returns the default number of outputs per account. */
function chooseOutputs(accountCount: number): number {
  return Math.max(MIN_DEFAULT_OUTPUTS, Math.ceil(MIN_DEFAULT_TOTAL / accountCount));
}

/** Adds the `mobilecoin network` subcommands that create the files for a new network. */
export function addNewNetworkCommands(network: Command, terminal: Terminal): void {
  const load = async () => new (await import("./network-generator.ts")).NetworkGenerator(terminal);

  network
    .command("new-key <files...>")
    .description(
      "generate signing keys for node messages, governors or the minting trust root; prints each public key and writes it to FILE.pub",
    )
    .addHelpText(
      "after",
      examples(
        "mobilecoin network new-key node1/messages.pem governor.pem trust-root.pem",
        "mobilecoin consensus-node --msg-signer-key node1/messages.pem --minting-trust-root trust-root.pem.pub ...",
      ),
    )
    .action(async (files: readonly string[]) => {
      const maker = await load();
      for (const file of files) maker.makeKey(file);
    });

  network
    .command("new-origin <ledger>")
    .description(
      "create a network's initial ledger: one origin block that splits all MOB evenly among the accounts",
    )
    .requiredOption("--pay <address...>", "address codes, or .pub files")
    .option(
      "--outputs <n>",
      `number of outputs per account (default: at least ${MIN_DEFAULT_OUTPUTS}, and ${MIN_DEFAULT_TOTAL} in total, because iOS apps need 177 to pay)`,
      parseWholeNumber(1, MAX_OUTPUTS),
    )
    .addHelpText(
      "after",
      examples('mobilecoin network new-origin origin --pay "$(mobilecoin account address treasury)"'),
    )
    .action(async (ledger: string, { pay, outputs = chooseOutputs(pay.length) }: OriginOptions) =>
      (await load()).makeOrigin(ledger, pay, outputs),
    );

  addOverwriteOption(
    network
      .command("configure <file>")
      .description("write NAME/network.toml for each node of a new network, and a shared tokens.json")
      .option("--output <folder>", "output directory", "."),
  )
    .addHelpText("after", `${examples("mobilecoin network configure description.toml")}${DESCRIPTION_HELP}`)
    .action(async (file: string, options: ConfigureOptions) => (await load()).configure(file, options));

  network
    .command("client-token <user>")
    .description("generate a client password for servers that use --client-auth-token-secret")
    .addOption(
      required(
        "--client-auth-token-secret <hex>",
        "the servers' shared secret, 64 hex digits",
        "MC_CLIENT_AUTH_TOKEN_SECRET",
      ),
    )
    .addHelpText(
      "after",
      examples(
        "export MC_CLIENT_AUTH_TOKEN_SECRET=$(openssl rand -hex 32)",
        "mobilecoin network client-token alice",
      ),
    )
    .action((user: string, { clientAuthTokenSecret }: { readonly clientAuthTokenSecret: string }) =>
      printClientToken(terminal, clientAuthTokenSecret.trim(), user),
    );
}
