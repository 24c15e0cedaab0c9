import { existsSync } from "node:fs";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { UserError } from "../../user-error.ts";

export interface DatabaseOptions {
  readonly database?: string | undefined;
  readonly databaseFile?: string;
}

/** Returns the connection string of `--database` or `--database-file`. @throws UserError; DocumentError */
export function readDatabaseOption({ database, databaseFile }: DatabaseOptions): string | undefined {
  if (databaseFile === undefined) return database;
  if (!existsSync(databaseFile)) {
    // The URL may have been pasted in place of its file's name.
    const name = /[@=]|:\/\//.test(databaseFile) ? "the file" : databaseFile;
    throw new UserError(`--database-file must name an existing file, but ${name} was not found`, {
      advice: "save the database's URL in a file with mode 600, and pass that file's path",
      exitCode: 2,
    });
  }

  const text = readTextFile(databaseFile).trim();
  // A second line would become part of the database's name or of the last parameter.
  if (/^\w+:\/\/.*[\r\n]/.test(text))
    throw new UserError(`--database-file must contain only the URL, but ${databaseFile} has several lines`, {
      exitCode: 2,
    });
  return text;
}
