import { hexToBytes } from "@mobilecoin-ts/crypto";
import { UserError } from "@mobilecoin-ts/operations";
import { authToken } from "@mobilecoin-ts/wire";
import { printLine, type Terminal } from "../terminal/terminal.ts";

/**
 * Prints a client's username and password, valid from the current time (04 section 2.9.3).
 *
 * @param secret The servers' shared secret, in hex.
 */
export function printClientToken(terminal: Terminal, secret: string, username: string): void {
  if (!/^[0-9a-f]{64}$/i.test(secret)) {
    throw new UserError("the secret must be 64 hex digits", {
      advice: "generate one with: openssl rand -hex 32",
    });
  }
  const password = authToken(hexToBytes(secret), username, BigInt(Math.floor(Date.now() / 1000)));
  printLine(terminal, `Username: ${username}`);
  printLine(terminal, `Password: ${password}`);
  printLine(terminal, `Password (percent-encoded): ${percentEncoded(password)}`);
}

/** Percent-encodes every character except letters and digits. */
function percentEncoded(text: string): string {
  return Buffer.from(text)
    .toString("latin1")
    .replace(
      /[^a-z0-9]/gi,
      (character) => `%${Buffer.from(character, "latin1").toString("hex").toUpperCase()}`,
    );
}
