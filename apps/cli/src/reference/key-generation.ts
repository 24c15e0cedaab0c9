import { mkdirSync } from "node:fs";
import { join } from "node:path";
import {
  accountKeyOfKeyFile,
  type FogInfo,
  formatB58PubFile,
  formatKeyFile,
  formatPubFile,
  type SampleKey,
} from "@mobilecoin-ts/account";
import { equalBytes, hexToBytes, utf8 } from "@mobilecoin-ts/crypto";
import { UserError } from "@mobilecoin-ts/operations";
import { readAuthoritySpki } from "@mobilecoin-ts/operations/trust";
import { type Command, InvalidArgumentError, Option } from "commander";
import { writeOutput } from "../files/output-file.ts";
import { withEnvironment } from "../options/environment.ts";

export interface KeyOptions {
  readonly fogReportUrl?: string;
  readonly fogReportId: string;
  readonly fogAuthorityRoot?: string;
  readonly fogAuthoritySpki?: string;
  readonly outputDir?: string;
  readonly seed: Uint8Array;
}

const DEFAULT_SEED = "01".repeat(32);

export function addKeyOptions(program: Command, name: string): Command {
  return withEnvironment(program.command(name), {
    "--fog-report-url": "MC_FOG_REPORT_URL",
    "--fog-report-id": "MC_FOG_REPORT_ID",
    "--fog-authority-root": "MC_FOG_AUTHORITY_ROOT",
    "--fog-authority-spki": "MC_FOG_AUTHORITY_SPKI",
    "--output-dir": "MC_OUTPUT_DIR",
    "--num": "MC_NUM",
  })
    .option("--fog-report-url <uri>", "Fog report server for the accounts")
    .option("--fog-report-id <id>", "Fog report id for the accounts", "")
    .option(
      "--fog-authority-root <file>",
      "self-signed certificate of the Fog authority, in PEM or DER; each address includes a signature over its key",
    )
    .option(
      "--fog-authority-spki <base64>",
      "Fog authority key as a SubjectPublicKeyInfo, instead of a certificate",
    )
    .option("--output-dir <folder>", "output directory")
    .addOption(
      new Option("-s, --seed <hex>", "seed for the recovery phrases, 64 hex digits")
        .env("MC_SEED")
        .argParser(parseSeed)
        .default(parseSeed(DEFAULT_SEED), DEFAULT_SEED),
    );
}

export function parseSeed(text: string): Uint8Array {
  if (!/^[0-9a-f]{64}$/i.test(text)) throw new InvalidArgumentError("Expected 64 hex digits.");
  return hexToBytes(text);
}

export function fogOf({
  fogReportUrl: reportUrl,
  fogReportId: reportId,
  ...options
}: KeyOptions): FogInfo | undefined {
  const { fogAuthorityRoot: root, fogAuthoritySpki: spki } = options;
  if (reportUrl === undefined) return undefined;
  if (root !== undefined) return { reportUrl, reportId, authoritySpki: readAuthoritySpki(root) };
  if (spki !== undefined)
    return { reportUrl, reportId, authoritySpki: new Uint8Array(Buffer.from(spki, "base64")) };
  throw new UserError("Fog accounts require a Fog authority key", {
    advice: "pass --fog-authority-root or --fog-authority-spki",
  });
}

export function writeKeyFiles(directory: string, { name, file }: SampleKey): void {
  const address = accountKeyOfKeyFile(file).defaultSubaddress;
  mkdirSync(directory, { recursive: true });
  const contents = {
    json: utf8(formatKeyFile(file)),
    pub: formatPubFile(address),
    b58pub: utf8(formatB58PubFile(address)),
  };
  for (const [suffix, content] of Object.entries(contents)) {
    writeOutput(join(directory, `${name}.${suffix}`), content, {
      isOwn: (old) => equalBytes(old, content),
      secret: suffix === "json",
    });
  }
}
