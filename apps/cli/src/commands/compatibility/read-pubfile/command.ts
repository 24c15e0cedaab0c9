import { readFileSync } from "node:fs";
import { formatB58PubFile, parsePubFile } from "@mobilecoin-ts/account";
import { bytesToHex, equalBytes, utf8 } from "@mobilecoin-ts/crypto";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { writeOutput } from "../../../files/output-file.ts";
import { withEnvironment } from "../../../options/environment.ts";
import { printLine } from "../../../terminal/terminal.ts";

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
