import {
  accountKeyOfKeyFile,
  formatB58PubFile,
  type KeyFile,
  parseKeyFile,
  shortAddressHash,
} from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { readPhraseOrKeyFile } from "../../../terminal/phrase-input.ts";
import { printLine, type Terminal } from "../../../terminal/terminal.ts";

/** Adds `keyfile-view`, which shows the account in a key file without revealing its secrets. */
export function addKeyfileViewCommand(program: Command, { terminal }: CommandContext): void {
  program
    .command("keyfile-view")
    .description(
      "show the account in each key file without revealing secrets (default: read a key file from standard input)",
    )
    .argument("[files...]", "key files written by keygen")
    .action(async (files: readonly string[]) => {
      for (const file of files) show(parseKeyFile(readTextFile(file)), terminal);
      if (files.length === 0) show(parseKeyFile(await readPhraseOrKeyFile(terminal, "Key file")), terminal);
    });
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
