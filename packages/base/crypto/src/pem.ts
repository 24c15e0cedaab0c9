import { CryptoError } from "./error.ts";

/** The supported PEM labels. `SIGNATURE` holds the 76-byte DER encoding of an Ed25519 signature. */
export type PemLabel = "PUBLIC KEY" | "PRIVATE KEY" | "SIGNATURE" | "CERTIFICATE";

const LINE_LENGTH = 64;

/** Encodes a DER object as PEM, with 64-column lines and a trailing newline. */
export function encodePem(label: PemLabel, der: Uint8Array): string {
  const base64 = btoa(String.fromCharCode(...der));
  const lines = base64.match(new RegExp(`.{1,${LINE_LENGTH}}`, "g")) ?? [];
  return `-----BEGIN ${label}-----\n${lines.join("\n")}\n-----END ${label}-----\n`;
}

/**
 * Returns the contents (usually DER) of the single PEM block in `text` that has the given label. If `label` is
 * undefined, `text` must contain exactly one block. Other blocks, surrounding text and whitespace are ignored. Throws
 * `InvalidPem`.
 */
export function decodePem(label: PemLabel | undefined, text: string): Uint8Array {
  const [block, another] = decodePemBlocks(label, text);
  if (another !== undefined)
    throw invalidPem(`found several PEM blocks${labelled(label)}: remove all but the one you want to use`);
  return block!;
}

/**
 * Returns the contents of every PEM block with the given label, in order. Throws `InvalidPem` if there is no such block
 * or if any of them is invalid.
 */
export function decodePemBlocks(label: PemLabel | undefined, text: string): Uint8Array[] {
  const blocks = [
    ...text
      .replace(/\p{Zs}/gu, " ")
      .matchAll(/-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END ([A-Z0-9 ]+)-----/g),
  ].filter(([, begin, , end]) => begin === end && (label === undefined || begin === label));
  if (blocks.length === 0) throw invalidPem(`expected a PEM block${labelled(label)}, ${describeOther(text)}`);
  return blocks.map(([, , body]) => decodeBody(label, body!));
}

function decodeBody(label: PemLabel | undefined, body: string): Uint8Array {
  // In JSON and environment variables, line breaks are often written as literal `\n` escapes.
  const base64 = body.replace(/\s+|\\r|\\n/g, "");
  try {
    return Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
  } catch {
    throw invalidPem(
      `the body of the PEM block${labelled(label)} is not base64: it may be truncated or modified`,
    );
  }
}

function labelled(label: PemLabel | undefined): string {
  return label === undefined ? "" : ` labelled ${label}`;
}

function describeOther(text: string): string {
  const found = /-----BEGIN ([A-Z0-9 ]+)-----/.exec(text)?.[1];
  if (found === "ENCRYPTED PRIVATE KEY")
    return "but this one is encrypted; decrypt it with: openssl pkey -in FILE";
  if (found !== undefined) return `but the first block found is ${found}`;
  return "which starts with five hyphens, BEGIN and the label";
}

function invalidPem(message: string): CryptoError {
  return new CryptoError("InvalidPem", message);
}
