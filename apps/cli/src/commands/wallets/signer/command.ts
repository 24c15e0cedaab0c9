import { userPath } from "@mobilecoin-ts/operations";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { deviceEmulatorOption } from "../../../options/device-options.ts";
import { IgnoredOption } from "../../../options/ignored-option.ts";
import { allowOptionsBeforeSubcommand } from "../../../options/option-guards.ts";
import { addOverwriteOption, examples } from "../../../options/shared-options.ts";
import { passphraseFileOption } from "../../../options/wallet-options.ts";
import { printLine } from "../../../terminal/terminal.ts";
import type { NewSecretsOptions } from "./secrets-file.ts";
import type { SignerOptions, SignTxOptions, SyncTxosOptions } from "./signer-files.ts";

const SECRETS_FILE = "mc_secrets.json";
const FULL_SERVICE_SECRETS_FILE = "mc_account_secrets.json";

const IMPORT_HELP = `
To read the recovery phrase, or to use full-service's signer, make an unencrypted copy of a secrets file.
Standard input then holds the file, so the passphrase cannot come from a prompt.`;

const SYNC_HELP = `
Key images from another account would make spent funds look unspent, so the request's signer_account_id, or else
its account_id, must derive from the signer's keys. A wallet that chooses its own ids must add signer_account_id,
which is the id of the default address without Fog.

The output depends on the input:
  a whole JSON-RPC response     a sync_view_only_account request
  the response's result         that request's params: account_id and synced_txos
  a txo_sync_request alone      account_id and txos, as full-service's signer writes them
  a view-only wallet's request  the response for acceptKeyImages`;

const SIGN_HELP = `
A request that misstates a recipient or an amount is rejected, even with --yes. The summary shows an output as
"Keep" only if the account can spend it. It warns about funds that move to a subaddress of 100 or higher, and
about a request that omits its recipients. A Ledger device rejects such a request (the output_secrets format).

The output depends on the input:
  a whole JSON-RPC response     a submit_transaction request, which "mob submit" also reads
  the response's result         that request's params: account_id and tx_proposal
  an unsigned_tx_proposal       the tx_proposal alone
  a view-only wallet's request  the response for acceptSigned

A tx_blueprint_proposal from full-service can replace the unsigned_tx_proposal, and the signer then writes the
memos that it specifies. With --as-request, a proposal alone becomes a request without an account_id, so the
service's response has no transaction log.`;

/** Adds `mobilecoin signer`, the offline signer, which uses the reference file formats (02 section 2.20). */
export function addSignerCommands(program: Command, context: CommandContext): void {
  const files = () => import("./signer-files.ts");
  const secrets = () => import("./secrets-file.ts");
  const signer = program
    .command("signer")
    .description("sign transactions offline: keys stay on this machine, and only JSON files are exchanged")
    .addHelpText(
      "after",
      examples(
        "mobilecoin signer create --output mc_secrets.json",
        "mobilecoin signer get-account --output account.json",
        "mobilecoin signer sign-tx --input request.json --output signed.json",
        "mobilecoin signer sign-tx --ledger-device --input request.json --output signed.json",
      ),
    );

  withNewSecrets(signer.command("create"))
    .description("create an encrypted secrets file with a new recovery phrase")
    .action(async (options: NewSecretsOptions) => (await secrets()).createSecrets(context, options));

  withNewSecrets(signer.command("import [phrase...]"))
    .description(
      "create an encrypted secrets file from a recovery phrase or another secrets file (default: prompt, or read standard input)",
    )
    .addOption(new IgnoredOption("-n, --name <name>", "secrets files do not store a name"))
    .addHelpText("after", IMPORT_HELP)
    .addHelpText(
      "after",
      examples(
        "mobilecoin signer import --unencrypted --passphrase-file passphrase.txt --output plain.json < mc_secrets.json",
      ),
    )
    .action(async (words: readonly string[], options: NewSecretsOptions) =>
      (await secrets()).importSecrets(context, options, words),
    );

  withSecrets(signer.command("get-account"))
    .description("export the keys that a view-only wallet needs to find the account's outputs")
    .action(async (options: SignerOptions) => (await files()).writeAccountInfo(context, options));

  withSecrets(signer.command("sync-txos"))
    .description("compute the key images of outputs for a view-only wallet")
    .requiredOption(
      "--input <file>",
      "JSON file with a view-only wallet's request or the result of create_view_only_account_sync_request",
    )
    .option(
      "--address <address>",
      "the account's main address, needed only for a Fog account whose request has no signer_account_id",
    )
    .addHelpText("after", SYNC_HELP)
    .action(async (options: SyncTxosOptions) => (await files()).writeKeyImages(context, options));

  withSecrets(signer.command("sign-tx"))
    .description("show the recipients, amounts and fee of a view-only wallet's transaction, then sign it")
    .requiredOption(
      "--input <file>",
      "JSON file with a view-only wallet's request or the result of build_unsigned_transaction",
    )
    .option(
      "--as-request",
      "write a whole submit_transaction request, which the desktop wallet imports, even if the input is only part of a response",
    )
    .option("-y, --yes", "sign without asking for confirmation (required if no terminal is attached)")
    .option(
      "--subaddress <indices>",
      "comma-separated subaddress indices to recognize as your own, in addition to the first 10,000",
      parseSubaddresses,
    )
    .addHelpText("after", SIGN_HELP)
    .action(async (options: SignTxOptions) => {
      await (await files()).writeSignedTransaction(context, options);
      printLine(context.terminal, `The signed transaction is in ${options.output}.`);
    });

  allowOptionsBeforeSubcommand(signer, "-s, --secret-file <file>", "-a, --account-secrets-file <file>");
}

function parseSubaddresses(text: string, earlier: readonly bigint[] = []): readonly bigint[] {
  const indices = text.split(",").map((index) => {
    if (/^\d{1,20}$/.test(index) && BigInt(index) < 1n << 64n) return BigInt(index);
    throw new InvalidArgumentError("Expected subaddress indices, such as 25000 or 25000,25001.");
  });
  return [...earlier, ...indices];
}

/**
 * Determines which secrets file to use. For compatibility with full-service's signer, also accepts
 * `--account-secrets-file` and that signer's default file name.
 */
async function resolveSecretsFile(command: Command): Promise<void> {
  const { secretFile, accountSecretsFile } = command.opts<{
    secretFile: string;
    accountSecretsFile?: string;
  }>();
  if (command.getOptionValueSource("secretFile") !== "default") {
    if (accountSecretsFile === undefined || accountSecretsFile === secretFile) return;
    command.error("error: --secret-file and --account-secrets-file name different files");
  }
  const { pathExists } = await import("@mobilecoin-ts/runtime/files");
  const usesOtherDefault = !pathExists(SECRETS_FILE) && pathExists(FULL_SERVICE_SECRETS_FILE);
  const file = accountSecretsFile ?? (usesOtherDefault ? userPath(FULL_SERVICE_SECRETS_FILE) : secretFile);
  command.setOptionValue("secretFile", file);
}

function withNewSecrets(command: Command): Command {
  return command
    .requiredOption("-o, --output <file>", "file to write, .json; never overwritten")
    .addOption(passphraseFileOption())
    .option(
      "--unencrypted",
      "store the recovery phrase in the clear, so that full-service's signer can read it",
    );
}

function withSecrets(command: Command): Command {
  return addOverwriteOption(
    command
      .option(
        "-s, --secret-file <file>",
        `file with the recovery phrase; if the default file does not exist, ${FULL_SERVICE_SECRETS_FILE} is used`,
        SECRETS_FILE,
      )
      .option("-a, --account-secrets-file <file>", "full-service's name for --secret-file")
      .addOption(passphraseFileOption())
      .addOption(
        new Option("--ledger-device", "use a Ledger hardware wallet instead of a secrets file").conflicts([
          "secretFile",
          "accountSecretsFile",
          "passphraseFile",
        ]),
      )
      .addOption(deviceEmulatorOption())
      .hook("preAction", resolveSecretsFile)
      .option("--account <n>", "account index within the recovery phrase", "0")
      .requiredOption("--output <file>", "file to write, .json"),
  );
}
