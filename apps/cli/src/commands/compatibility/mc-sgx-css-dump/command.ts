import { readFileSync } from "node:fs";
import { text } from "node:stream/consumers";
import { parseSigStruct, SIGSTRUCT_LENGTH } from "@mobilecoin-ts/attestation";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { writeOutput } from "../../../files/output-file.ts";

/** Adds `mc-sgx-css-dump`, which prints the fields of an enclave's SIGSTRUCT (05 section 2.13). */
export function addCssDumpCommand(program: Command, { terminal }: CommandContext): void {
  program
    .command("mc-sgx-css-dump")
    .description(`show the fields of a SIGSTRUCT, a .css file of ${SIGSTRUCT_LENGTH} bytes`)
    .argument("[file]", "SIGSTRUCT file (default: standard input)")
    .argument("[output-file]", "output file (default: standard output)")
    .action(async (file: string | undefined, output: string | undefined) => {
      const content =
        file === undefined
          ? Buffer.from(await text(process.stdin.setEncoding("latin1")), "latin1")
          : readFileSync(file);
      const css = parseSigStruct(new Uint8Array(content));
      const hex = (bytes: Uint8Array) => `0x${bytesToHex(bytes)}`;
      const fields = {
        header: hex(css.header),
        vendor: hex(css.vendor),
        date: css.date,
        MRSIGNER: hex(css.mrSigner),
        signature: hex(css.signature),
        miscselect: css.miscSelect,
        attributes: css.attributesFlags,
        MRENCLAVE: hex(css.mrEnclave),
        isvprodid: css.isvProdId,
        isvsvn: css.isvSvn,
      };
      const lines = Object.entries(fields).map(([name, value]) => `    ${name}: ${value}, \n`);
      const description = `Signature {\n${lines.join("")}}\n`;
      if (output === undefined) terminal.out.write(description);
      else writeOutput(output, description, { inputs: [file] });
    });
}
