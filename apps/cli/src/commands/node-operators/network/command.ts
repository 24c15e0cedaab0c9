import type { Token } from "@mobilecoin-ts/sdk";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import type { SignNetworkFileOptions } from "../../../files/network-files.ts";
import { withEnvironment } from "../../../options/environment.ts";
import { addOverwriteOption, examples, parseWholeNumber } from "../../../options/shared-options.ts";
import type { DescribeOptions } from "./describe-network.ts";
import { addNewNetworkCommands } from "./new-network.ts";

const MOB: Token = { id: 0n, symbol: "MOB", decimals: 12 };

/** Adds `mobilecoin network`, which sets up new networks and manages the network descriptions that wallets use. */
export function addNetworkCommands(program: Command, { terminal }: CommandContext): void {
  const files = () => import("../../../files/network-files.ts");
  const network = program
    .command("network")
    .description("set up a new network, and show or sign network descriptions for wallets")
    .addHelpText(
      "after",
      examples(
        "mobilecoin network configure description.toml",
        "mobilecoin network show main > network.json",
        "mobilecoin network sign --input network.json --signing-key key.pem --expires 2027-12-31 --output signed.json",
        "mobilecoin network show signed.json",
      ),
    );

  addNewNetworkCommands(network, terminal);

  withEnvironment(network.command("describe"), { "--chain-id": "MC_CHAIN_ID" })
    .description("print the description file that wallets need to connect to a new network")
    .requiredOption("--name <name>", "display name of the network")
    .requiredOption("--chain-id <id>", "chain id that the network's servers use")
    .requiredOption("--node <uri...>", "consensus nodes, such as mc://node1.example")
    .option("--archives <url...>", "block archives, which wallets need to sync the ledger or verify blocks")
    .option(
      "--quorum-threshold <count>",
      "number of nodes that must agree on a block before a wallet accepts it; more than half (default: the default quorum of the nodes)",
      parseWholeNumber(1, 1_000),
    )
    .option(
      "--quorum-nodes <uri...>",
      "nodes that count towards --quorum-threshold (default: those of --node)",
    )
    .option("--fog-view <uri...>", "Fog view servers, where Fog accounts find their outputs", [])
    .option("--fog-ledger <uri...>", "Fog ledger servers, where Fog accounts check for spent outputs", [])
    .option(
      "--fog-report <uri>",
      "report server for new addresses, such as fog://fog.example; iOS senders need port 443",
    )
    .option(
      "--fog-authority <file>",
      "self-signed root certificate of the report server, or a chain that includes it, in PEM or DER",
    )
    .addOption(
      new Option("--token <id:symbol:decimals...>", "tokens with their display symbol and decimal places")
        .argParser(collectTokens)
        .default([MOB], "0:MOB:12"),
    )
    .requiredOption("--trusted-identities <file>", "trusted identities file (see: mobilecoin enclave trust)")
    .option(
      "--development-root <file>",
      "PEM root certificate for verifying evidence from simulated enclaves",
    )
    .addHelpText(
      "after",
      examples(
        "mobilecoin network describe --name Example --chain-id example --node mc://node1.example --trusted-identities trusted.json > wallets.json",
      ),
    )
    .action(async (options: DescribeOptions) =>
      (await import("./describe-network.ts")).describeNetwork(terminal, options),
    );

  network
    .command("show")
    .description(
      "print a network's endpoints, tokens and trusted enclaves as JSON, and the signers of a signed file",
    )
    .argument("<network>", "main, test, or a signed or unsigned description file")
    .action(async (name: string) => (await files()).showNetwork(terminal, name));

  addOverwriteOption(
    network
      .command("sign")
      .description(
        "sign a network description, so that apps that pin the key accept it as an update for the same chain",
      )
      .requiredOption(
        "--input <file>",
        "network description in JSON; its as_of date must be later than the one in the apps' current description",
      )
      .requiredOption(
        "--signing-key <file...>",
        "Ed25519 private keys in PEM; apps accept only signatures from keys that they have pinned",
      )
      .requiredOption("--expires <day>", "last day on which apps accept the description, such as 2027-12-31")
      .requiredOption("--output <file>", "file to write"),
  ).action(async (options: SignNetworkFileOptions) => (await files()).signNetworkFile(terminal, options));
}

/** Collects `--token` values. The first one replaces the default list, which contains only MOB. */
function collectTokens(text: string, before: readonly Token[]): readonly Token[] {
  const [, id, symbol, decimals] = /^(\d{1,20}):([^:]+):(\d{1,2})$/.exec(text) ?? [];
  if (id === undefined || symbol === undefined) {
    throw new InvalidArgumentError("Expected a token in the format 0:MOB:12.");
  }
  const token = { id: BigInt(id), symbol, decimals: Number(decimals) };
  return before[0] === MOB ? [token] : [...before, token];
}
