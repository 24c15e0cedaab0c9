import { readdirSync } from "node:fs";
import { join } from "node:path";
import {
  type AccountKey,
  accountKeyOfKeyFile,
  compareKeyFileNames,
  parseKeyFile,
} from "@mobilecoin-ts/account";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { UserError } from "@mobilecoin-ts/operations";

export function readAccount(file: string): AccountKey {
  return accountKeyOfKeyFile(parseKeyFile(readTextFile(file)));
}

/** Reads the accounts in a directory, ordered by file name. @throws UserError if there are fewer than `min` */
export function readAccounts(directory: string, min = 1): readonly AccountKey[] {
  const names = readdirSync(directory).filter((name) => name.endsWith(".json"));
  if (names.length < min) {
    throw new UserError(`expected at least ${min} key files in ${directory}, found ${names.length}`, {
      advice: "generate them with: mobilecoin sample-keys",
    });
  }
  return names.sort(compareKeyFileNames).map((name) => readAccount(join(directory, name)));
}
