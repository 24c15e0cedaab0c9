import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import {
  accountKeyOfKeyFile,
  type FogInfo,
  formatB58PubFile,
  formatKeyFile,
  formatPubFile,
  type KeyFile,
  parseKeyFile,
  parsePubFile,
  type SampleKey,
  sampleKeys,
  shortAddressHash,
} from "@mobilecoin-ts/account";
import { parseCertificate } from "@mobilecoin-ts/attestation";
import { bytesToHex, decodePem, equalBytes, hexToBytes, utf8 } from "@mobilecoin-ts/crypto";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { type Command, InvalidArgumentError } from "commander";
import { CliError } from "../cli-error.ts";
import type { CommandContext } from "../command-context.ts";
import { parseWholeNumber } from "../commands/shared-options.ts";
import { withEnvironment } from "../environment.ts";
import { writeOutput } from "../output-file.ts";
import { printLine, type Terminal } from "../terminal.ts";
import { readSecret } from "../wallet/secret-input.ts";

const MAX_KEYS = 1_000_000;

interface KeyOptions {
  readonly fogReportUrl?: string;
  readonly fogReportId: string;
  readonly fogAuthorityRoot?: string;
  readonly fogAuthoritySpki?: string;
  readonly outputDir?: string;
  readonly seed: Uint8Array;
}

/** Adds `keygen`, which derives the key files of one account from a seed (01 section 2.12.4). */
export function addKeygenCommand(program: Command, { terminal }: CommandContext): void {
  addKeyOptions(program, "keygen")
    .description(
      "write an account's recovery phrase and address to NAME.json, NAME.pub and NAME.b58pub; anyone who knows the seed controls the account",
    )
    .argument("<name>", "base name of the files")
    .action((name: string, { outputDir = ".", ...options }: KeyOptions) => {
      printLine(terminal, `Writing to ${JSON.stringify(outputDir)}`);
      for (const { file } of sampleKeys(1, fogOf(options), options.seed))
        writeKeyFiles(outputDir, { name, file });
    });
}

/** Adds `sample-keys`, which generates accounts for test networks. */
export function addSampleKeysCommand(program: Command, { terminal }: CommandContext): void {
  const command = addKeyOptions(program, "sample-keys");
  command
    .description(
      "write the key files of test accounts, starting with account_keys_0; the default recovery phrases are public",
    )
    .addOption(
      command
        .createOption("-n, --num <n>", "number of accounts")
        .default(10)
        .argParser(parseWholeNumber(0, MAX_KEYS)),
    )
    .action(({ outputDir = "keys", num, ...options }: KeyOptions & { readonly num: number }) => {
      printLine(terminal, `Writing ${num} keys to ${JSON.stringify(outputDir)}`);
      for (const key of sampleKeys(num, fogOf(options), options.seed)) writeKeyFiles(outputDir, key);
    });
}

function addKeyOptions(program: Command, name: string): Command {
  return withEnvironment(program.command(name), {
    "--fog-report-url": "MC_FOG_REPORT_URL",
    "--fog-report-id": "MC_FOG_REPORT_ID",
    "--fog-authority-root": "MC_FOG_AUTHORITY_ROOT",
    "--fog-authority-spki": "MC_FOG_AUTHORITY_SPKI",
    "--output-dir": "MC_OUTPUT_DIR",
    "--seed": "MC_SEED",
    "--num": "MC_NUM",
  })
    .option("--fog-report-url <uri>", "Fog report server for the accounts")
    .option("--fog-report-id <id>", "Fog report id for the accounts", "")
    .option(
      "--fog-authority-root <file>",
      "PEM certificate of the Fog authority, whose key the addresses sign",
    )
    .option(
      "--fog-authority-spki <base64>",
      "Fog authority key as a SubjectPublicKeyInfo, instead of a certificate",
    )
    .option("--output-dir <folder>", "output directory")
    .option(
      "-s, --seed <hex>",
      "seed for the recovery phrases, 64 hex digits",
      parseSeed,
      parseSeed("01".repeat(32)),
    );
}

export function parseSeed(text: string): Uint8Array {
  if (!/^[0-9a-f]{64}$/i.test(text)) throw new InvalidArgumentError("Expected 64 hex digits.");
  return hexToBytes(text);
}

function fogOf({
  fogReportUrl: reportUrl,
  fogReportId: reportId,
  ...options
}: KeyOptions): FogInfo | undefined {
  const { fogAuthorityRoot: root, fogAuthoritySpki: spki } = options;
  if (reportUrl === undefined) return undefined;
  if (root !== undefined) {
    return {
      reportUrl,
      reportId,
      authoritySpki: parseCertificate(decodePem("CERTIFICATE", readTextFile(root))).spki,
    };
  }
  if (spki !== undefined)
    return { reportUrl, reportId, authoritySpki: new Uint8Array(Buffer.from(spki, "base64")) };
  throw new CliError("Fog accounts require a Fog authority key", {
    advice: "pass --fog-authority-root or --fog-authority-spki",
  });
}

function writeKeyFiles(folder: string, { name, file }: SampleKey): void {
  const address = accountKeyOfKeyFile(file).defaultSubaddress;
  mkdirSync(folder, { recursive: true });
  const contents = {
    json: utf8(formatKeyFile(file)),
    pub: formatPubFile(address),
    b58pub: utf8(formatB58PubFile(address)),
  };
  for (const [suffix, content] of Object.entries(contents)) {
    writeOutput(join(folder, `${name}.${suffix}`), content, { isOwn: (old) => equalBytes(old, content) });
  }
}

/** Adds `read-pubfile`, which prints an address file as keys and as a b58 code. */
export function addReadPubfileCommand(program: Command, { terminal }: CommandContext): void {
  withEnvironment(program.command("read-pubfile"), { "--pubfile": "MC_PUBFILE", "--out-b58": "MC_OUT_B58" })
    .description("show the address in a .pub file")
    .requiredOption("--pubfile <file>", "address file to read")
    .option("--out-b58 <file>", "also write the address to this file as a b58 code")
    .action(({ pubfile, outB58 }: { readonly pubfile: string; readonly outB58?: string }) => {
      const address = parsePubFile(new Uint8Array(readFileSync(pubfile)));
      const code = formatB58PubFile(address);
      printLine(terminal, `Public address for ${JSON.stringify(pubfile)}: `);
      printLine(terminal, `\t ${code}`);
      for (const [name, key] of [
        ["View", address.viewPublicKey],
        ["Spend", address.spendPublicKey],
      ] as const) {
        printLine(terminal, `${name} Public Bytes: [${key.join(", ")}]`);
        printLine(terminal, `${name} Public Bytes (hex): "${bytesToHex(key)}"`);
      }
      if (outB58 !== undefined) writeOutput(outB58, code, { isOwn: (old) => equalBytes(old, utf8(code)) });
    });
}

/** Adds `keyfile-view`, which shows the account in a key file without revealing its secrets. */
export function addKeyfileViewCommand(program: Command, { terminal }: CommandContext): void {
  program
    .command("keyfile-view")
    .description(
      "show the account in each key file, or in one read from standard input, without revealing secrets",
    )
    .argument("[files...]", "key files written by keygen")
    .action(async (files: readonly string[]) => {
      for (const file of files) show(parseKeyFile(readTextFile(file)), terminal);
      if (files.length === 0)
        show(parseKeyFile(await readSecret("Key file: ", isKeyFile, terminal)), terminal);
    });
}

function isKeyFile(text: string): boolean {
  return text.trimEnd().endsWith("}");
}

function show(file: KeyFile, terminal: Terminal): void {
  const address = accountKeyOfKeyFile(file).defaultSubaddress;
  const from = { mnemonic: "a recovery phrase", rootEntropy: "root entropy", privateKeys: "private keys" }[
    file.kind
  ];
  printLine(terminal, `Account from ${from}`);
  if (file.kind === "mnemonic") printLine(terminal, `  account index ${file.accountIndex}`);
  printLine(terminal, `  address ${formatB58PubFile(address)}`);
  printLine(terminal, `  address hash ${bytesToHex(shortAddressHash(address))}`);
  if (address.fogReportUrl !== "")
    printLine(terminal, `  Fog ${address.fogReportUrl} ${address.fogReportId}`.trimEnd());
}
