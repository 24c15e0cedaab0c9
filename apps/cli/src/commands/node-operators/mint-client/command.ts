import { userPath } from "@mobilecoin-ts/operations";
import type { OpenNode } from "@mobilecoin-ts/operations/chain";
import { type Command, InvalidArgumentError } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { collectList, withEnvironment } from "../../../options/environment.ts";
import { rejectRepeatedOptions } from "../../../options/option-guards.ts";
import { addOverwriteOption, examples } from "../../../options/shared-options.ts";
import type {
  CheckOptions,
  ConfigOptions,
  GenerateOptions,
  GovernorsOptions,
  MintOptions,
  NodeOptions,
  ReviewOptions,
  SigningOptions,
  SignOptions,
  SubmitOptions,
  TxFileOptions,
} from "./mint-options.ts";

const ENVIRONMENT = {
  "--chain-id": "MC_CHAIN_ID",
  "--node": "MC_CONSENSUS_URI",
  "--tombstone-from-node": "MC_CONSENSUS_URI",
  "--mint-config-tx-file": "MC_MINTING_MINT_CONFIG_TX_FILE",
  "--tombstone": "MC_MINTING_TOMBSTONE",
  "--nonce": "MC_MINTING_NONCE",
  "--signing-key": "MC_MINTING_SIGNING_KEYS",
  "--signature": "MC_MINTING_SIGNATURES",
  "--recipient": "MC_MINTING_RECIPIENT",
  "--token-id": "MC_MINTING_TOKEN_ID",
  "--amount": "MC_MINTING_AMOUNT",
  "--fog-ingest-enclave-css": "MC_FOG_INGEST_ENCLAVE_CSS",
  "--out": "MC_MINTING_OUT_FILE",
  "--tx-file": "MC_MINTING_TX_FILE",
  "--tokens": "MC_MINTING_TOKENS_CONFIG",
  "--output-json": "MC_MINTING_OUTPUT_JSON",
  "--public-key": "MC_MINTING_PUBLIC_KEY",
};

/** Per-subcommand overrides of the environment variable names. */
const SUBCOMMAND_VARIABLES: Readonly<Record<string, object>> = {
  "submit-mint-config-tx": { "--tx-file": "MC_MINTING_CONFIG_TX_FILES" },
  "submit-mint-tx": { "--tx-file": "MC_MINTING_TX_FILES" },
  "sign-governors": { "--signing-key": "MC_MINTING_SIGNING_KEY" },
  "check-sig": { "--signature": "MC_MINTING_SIGNATURE", "--hash": "MC_MINTING_HASH" },
  // By default, `sign` updates its input file. It ignores the environment variable that sets the output path for
  // generated files. The recipient's variable also applies only to generated files.
  sign: { "--out": undefined, "--recipient": undefined },
  dump: { "--recipient": undefined },
};

/** Adds `mobilecoin mint-client`, which configures minters and mints tokens (04 section 2.16). */
export function addMintClientCommands(program: Command, context: CommandContext, open?: OpenNode): void {
  const load = async () => new (await import("./mint-tool.ts")).MintTool(context, open);
  const mint = program
    .command("mint-client")
    .description("create, sign and submit mint transactions and mint configurations, and sign governor lists")
    .addHelpText(
      "after",
      examples(
        "mobilecoin mint-client generate-and-submit-mint-config-tx --node insecure-mc://localhost:3200 --mint-config-tx-file config.json --signing-key governor.pem",
        "mobilecoin mint-client generate-and-submit-mint-tx --node insecure-mc://localhost:3200 --recipient <address> --token-id 1 --amount 1000000 --signing-key minter.pem",
        "mobilecoin mint-client sign-governors --tokens tokens.json --signing-key trust-root.pem --output-json signed-tokens.json",
      ),
    );
  const add = (name: string): Command =>
    withEnvironment(mint.command(name), { ...ENVIRONMENT, ...SUBCOMMAND_VARIABLES[name] });

  withNode(withSigning(withConfigFile(add("generate-and-submit-mint-config-tx"))))
    .description("create, sign and submit a transaction that replaces a token's mint configurations")
    .action(async (options: ConfigOptions & SigningOptions & NodeOptions) => {
      const tool = await load();
      await tool.generateAndSubmit(tool.configRequest(options), options);
    });

  withGenerating(withConfigFile(add("generate-mint-config-tx")))
    .description("write a mint configuration transaction to a file, for others to sign")
    .action(async (options: ConfigOptions & GenerateOptions) => {
      const tool = await load();
      await tool.generate("mintConfigTx", tool.configRequest(options), options, [options.mintConfigTxFile]);
    });

  withConfigFile(add("hash-mint-config-tx"))
    .description("print the nonce and hash of a mint configuration for external signing")
    .action(async (options: ConfigOptions) => {
      const tool = await load();
      tool.printHash(tool.configRequest(options).make());
    });

  withNode(withTxFiles(add("submit-mint-config-tx")))
    .description("submit a mint configuration transaction, merging the signatures from all files")
    .action(async (options: SubmitOptions) => (await load()).submitFiles(options, "mintConfigTx"));

  withNode(withSigning(withFog(withMint(add("generate-and-submit-mint-tx")))))
    .description(
      "create, sign and submit a mint transaction; without --nonce, resume an equal one that was interrupted on this machine",
    )
    .action(async (options: MintOptions & SigningOptions & NodeOptions) => {
      const tool = await load();
      await tool.generateAndSubmit(await tool.mintRequest(options), options);
    });

  withGenerating(withFog(withMint(add("generate-mint-tx"))))
    .description("write a mint transaction to a file, for others to sign")
    .action(async (options: MintOptions & GenerateOptions) => {
      const tool = await load();
      await tool.generate("mintTx", await tool.mintRequest(options), options);
    });

  withMint(add("hash-mint-tx"))
    .description("print the nonce and hash of a mint transaction for external signing")
    .action(async (options: MintOptions) => {
      const tool = await load();
      tool.printHash((await tool.mintRequest(options)).make());
    });

  withNode(withTxFiles(add("submit-mint-tx")))
    .description("submit a mint transaction, merging the signatures from all files")
    .action(async (options: SubmitOptions) => (await load()).submitFiles(options, "mintTx"));

  withTxFile(add("hash-tx-file"))
    .description("print the hash to sign for a transaction file")
    .action(async ({ txFile }: TxFileOptions) => (await load()).printFileHash(txFile));

  addOverwriteOption(
    add("sign-governors")
      .description("sign the governors in tokens.json with the private key of the minting trust root")
      .requiredOption("--tokens <file>", "tokens.json")
      .requiredOption("--signing-key <file>", "private key of the trust root, PEM")
      .option(
        "--output-json <file>",
        "write the signed tokens.json to this file, which may be the input file",
      ),
  ).action(async (options: GovernorsOptions) => (await load()).signGovernors(options));

  withReview(add("dump"))
    .description("print a transaction file as JSON, and summarize its recipient, token, amount and expiry")
    .action(async (options: ReviewOptions) => (await load()).dump(options));

  addOverwriteOption(
    withSigning(withReview(add("sign")))
      .description("show a transaction file's summary, and add signatures to it")
      .option("-y, --yes", "sign without asking for confirmation (required if no terminal is attached)")
      .option("--out <file>", "file to write (default: the transaction file itself)"),
  ).action(async (options: SignOptions) => (await load()).sign(options));

  add("check-sig")
    .description(
      "check which keys have signed a transaction file, or verify one signature over a hash; fails unless every key has signed",
    )
    .option("--tx-file <file>", "transaction file, JSON")
    .option("--hash <hex>", "signed hash as 64 hex digits, instead of a transaction file", readHash)
    .option(
      "--signature <signature>",
      "signature to verify with --hash: 128 hex digits, a PEM string, or a file in either format",
    )
    .requiredOption("--public-key <key...>", "public keys: 64 hex digits or PEM files")
    .action(async (options: CheckOptions) => (await load()).check(options));
}

function withConfigFile(command: Command): Command {
  return withNonceAndTombstone(
    command.requiredOption(
      "--mint-config-tx-file <file>",
      "JSON: token_id, configs [{mint_limit, minters}], total_mint_limit; optional nonce, tombstone_block, signer_identities",
    ),
  );
}

/**
 * Adds `--nonce` and `--tombstone`. For a mint configuration, these options override the values in the configuration
 * file.
 */
function withNonceAndTombstone(command: Command): Command {
  return command
    .option(
      "--nonce <hex>",
      "unique nonce, 128 hex digits; to resume, pass the printed one, and NonceAlreadyUsed then means that the first run succeeded (default: random)",
      readNonce,
    )
    .option(
      "--tombstone <block>",
      "index of the first block in which the transaction is no longer valid",
      readU64,
    );
}

function withMint(command: Command): Command {
  return rejectRepeatedOptions(
    withNonceAndTombstone(
      command
        .requiredOption("--recipient <code>", "address code of the recipient")
        .requiredOption("--token-id <n>", "token to mint", readU64)
        .requiredOption("--amount <n>", "amount in the token's smallest unit", readU64),
    ),
  );
}

function withFog(command: Command): Command {
  return command
    .option(
      "--fog-ingest-enclave-css <file>",
      "for Fog recipients: SIGSTRUCT of the ingest enclave whose key encrypts the hint",
    )
    .option(
      "--attestation-root <file>",
      "root certificate to trust for that enclave instead of Intel's, in PEM or DER (development only)",
    );
}

function withSigning(command: Command): Command {
  return command
    .addOption(
      command
        .createOption("--signing-key <file...>", "private keys to sign with, PEM")
        .argParser(collectList(userPath))
        .default([], "none"),
    )
    .addOption(
      command
        .createOption(
          "--signature <signature...>",
          "external signatures: 128 hex digits, PEM strings, or files in either format",
        )
        .argParser(collectList())
        .default([], "none"),
    );
}

function withNode(command: Command): Command {
  return withChainId(command.requiredOption("--node <uri>", "consensus node, mc://… or insecure-mc://…"));
}

function withChainId(command: Command): Command {
  return command.option("--chain-id <id>", "reject nodes with a different chain id", "");
}

function withGenerating(command: Command): Command {
  return addOverwriteOption(
    withChainId(
      withSigning(command)
        .requiredOption("--out <file>", "transaction file to write, JSON")
        .option(
          "--tombstone-from-node <uri>",
          "if no tombstone block is specified, derive it from this node's last block",
        ),
    ),
  );
}

function withTxFile(command: Command): Command {
  return command.requiredOption("--tx-file <file>", "transaction file, JSON");
}

function withReview(command: Command): Command {
  return withTxFile(command).option(
    "--recipient <code>",
    "fail unless the transaction mints to this address",
  );
}

function withTxFiles(command: Command): Command {
  return command.requiredOption(
    "--tx-file <file...>",
    "files that contain signed copies of the same transaction",
    collectList(userPath),
  );
}

function readU64(text: string): bigint {
  if (!/^\d{1,20}$/.test(text) || BigInt(text) > 0xffff_ffff_ffff_ffffn) {
    throw new InvalidArgumentError("Expected a whole number from 0 to 2^64-1.");
  }
  return BigInt(text);
}

function readHash(text: string): string {
  if (!/^[0-9a-f]{64}$/i.test(text)) throw new InvalidArgumentError("Expected 32 bytes in hex.");
  return text;
}

function readNonce(text: string): string {
  if (!/^[0-9a-f]{128}$/i.test(text)) throw new InvalidArgumentError("Expected 64 bytes in hex.");
  return text;
}
