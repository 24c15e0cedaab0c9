/**
 * Reads libpq's password file (PostgreSQL manual, "The Password File"). The `pgpass` package supports neither the
 * `passfile` parameter nor Unix sockets.
 */
import { stat } from "node:fs/promises";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { isAccessibleToOthers } from "@mobilecoin-ts/runtime/permissions";
import { defaultSocketDirectory, type Host, type Settings } from "./settings.ts";

const FIELD = String.raw`((?:[^:\\]|\\.)*)`;
const ENTRY = new RegExp(`^(?!#)${Array(5).fill(FIELD).join(":")}`);

/** Returns the password for a host. Throws an error that explains why if there is none. */
export async function passwordFor(settings: Settings, host: Host): Promise<string> {
  if (settings.password !== undefined) return settings.password;
  const path = settings.passwordFile;
  const file = await stat(path).catch(() => undefined);
  if (file?.isFile()) {
    if (isAccessibleToOthers(file)) {
      throw new Error(`the password file ${path} is accessible to other users; run chmod 600 on it`);
    }
    const name = host.name === defaultSocketDirectory() ? "localhost" : host.name;
    const wanted = [name, String(host.port), settings.database, settings.user];
    const password = readTextFile(path)
      .split(/\r?\n/)
      .map((line) => ENTRY.exec(line)?.slice(1) ?? [])
      .find((fields) => wanted.every((value, i) => fields[i] === "*" || unescaped(fields[i]) === value))?.[4];
    if (password) return unescaped(password);
  }
  throw new Error(`the server requires a password; put it in the URL, in PGPASSWORD or in ${path}`);
}

function unescaped(field = ""): string {
  return field.replace(/\\(.)/g, "$1");
}
