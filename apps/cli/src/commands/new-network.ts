import type { Command } from "commander";
import { printClientToken } from "../client-token.ts";
import { DESCRIPTION_HELP } from "../new-network/description.ts";
import type { ConfigureOptions } from "../new-network/network-maker.ts";
import { addOverwriteOption } from "../output-file.ts";
import type { Terminal } from "../terminal.ts";
import { required } from "./service-options.ts";
import { examples, parseWholeNumber } from "./shared-options.ts";

const MAX_OUTPUTS = 10_000;

/** Those of `mobilecoin network` that make what a new network of nodes needs. */
export function addNewNetworkCommands(network: Command, terminal: Terminal): void {
  const load = async () => new (await import("../new-network/network-maker.ts")).NetworkMaker(terminal);

  network
    .command("new-key <files...>")
    .description(
      "make keys that sign: a node's messages, as a governor, or as minting trust root; each public key goes to FILE.pub and is printed",
    )
    .addHelpText(
      "after",
      `${examples(
        "mobilecoin network new-key node1/messages.pem governor.pem trust-root.pem",
        'mobilecoin consensus-node --msg-signer-key "$(sed -n 2p node1/messages.pem)" ...',
      )}
The second line of the file is the key as consensus-node takes it.
`,
    )
    .action(async (files: readonly string[]) => {
      const maker = await load();
      for (const file of files) maker.makeKey(file);
    });

  network
    .command("new-origin <ledger>")
    .description(
      "make the ledger that a network begins with: one block, which gives all MOB to accounts, evenly",
    )
    .requiredOption("--pay <address...>", "address codes, or .pub files")
    .option("--outputs <n>", "outputs for each account", parseWholeNumber(1, MAX_OUTPUTS), 16)
    .addHelpText(
      "after",
      examples('mobilecoin network new-origin origin --pay "$(mobilecoin account address treasury)"'),
    )
    .action(
      async (
        ledger: string,
        { pay, outputs }: { readonly pay: readonly string[]; readonly outputs: number },
      ) => (await load()).makeOrigin(ledger, pay, outputs),
    );

  addOverwriteOption(
    network
      .command("configure <file>")
      .description("write NAME/network.toml for each node of a new network, and tokens.json for all")
      .option("--output <folder>", "where to write them", "."),
  )
    .addHelpText("after", `${examples("mobilecoin network configure description.toml")}${DESCRIPTION_HELP}`)
    .action(async (file: string, options: ConfigureOptions) => (await load()).configure(file, options));

  network
    .command("client-token <user>")
    .description("make the password of a client, for servers with --client-auth-token-secret")
    .addOption(
      required(
        "--client-auth-token-secret <hex>",
        "the servers' secret, 64 hex digits",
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
