import { readdirSync } from "node:fs";
import { join } from "node:path";
import {
  type AccountKey,
  accountKeyOfKeyFile,
  compareKeyFileNames,
  parseKeyFile,
} from "@mobilecoin-ts/account";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { CliError } from "../core/cli-error.ts";

export function readAccount(file: string): AccountKey {
  return accountKeyOfKeyFile(parseKeyFile(readTextFile(file)));
}

/** Reads the accounts in a directory, ordered by file name. @throws CliError if there are fewer than `least` */
export function readAccounts(folder: string, least = 1): readonly AccountKey[] {
  const names = readdirSync(folder).filter((name) => name.endsWith(".json"));
  if (names.length < least) {
    throw new CliError(`expected at least ${least} key files in ${folder}, found ${names.length}`, {
      advice: "generate them with: mobilecoin sample-keys",
    });
  }
  return names.sort(compareKeyFileNames).map((name) => readAccount(join(folder, name)));
}
