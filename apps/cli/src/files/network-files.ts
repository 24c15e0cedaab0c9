import { bytesToHex, ed25519PublicKey } from "@mobilecoin-ts/crypto";
import { decodeText, parseJson } from "@mobilecoin-ts/documents";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { userPath } from "@mobilecoin-ts/operations";
import { readSigningKey } from "@mobilecoin-ts/operations/trust";
import {
  formatNetwork,
  mainnet,
  type Network,
  parseNetwork,
  readSignedNetwork,
  type SignedNetwork,
  signNetwork,
  testnet,
} from "@mobilecoin-ts/sdk";
import { escapeStream } from "../terminal/escape-controls.ts";
import { printLine, type Terminal } from "../terminal/terminal.ts";
import { requireFreeOutput, writeOutput } from "./output-file.ts";

const PUBLIC_NETWORKS: ReadonlyMap<string, Network> = new Map([
  ["main", mainnet],
  ["mainnet", mainnet],
  ["test", testnet],
  ["testnet", testnet],
]);

export interface SignNetworkFileOptions {
  readonly input: string;
  readonly signingKey: readonly string[];
  readonly expires: string;
  readonly output: string;
  readonly overwrite?: boolean;
}

/** Prints a network description. @param name `main`, `test` or the path of a file. */
export function showNetwork(terminal: Terminal, name: string): void {
  terminal.out.write(formatNetwork(PUBLIC_NETWORKS.get(name) ?? readNetwork(terminal, userPath(name))));
}

/** Reads a network description, along with its signers if it is signed. It warns on `err` about unknown keys. */
export function readNetworkFile(
  path: string,
  err: Terminal["err"] = escapeStream(process.stderr),
): Pick<SignedNetwork, "network"> & Partial<SignedNetwork> {
  const json = readTextFile(path);
  const document = parseJson(json, { name: path });
  if (document instanceof Map && document.has("signed")) return readSignedNetwork(json, { name: path });
  const onWarning = (warning: string) => void err.write(`warning: ${warning}\n`);
  return { network: parseNetwork(json, { name: path, onWarning }) };
}

function readNetwork(terminal: Terminal, path: string): Network {
  const { network, expires, signers } = readNetworkFile(path, terminal.err);
  if (signers === undefined) return network;
  const keys = signers.map(bytesToHex).join(", ") || "no valid key";
  // Print the signers to standard error. Standard output contains only the description, so that it can be edited and
  // signed again.
  terminal.err.write(`Signed by ${keys}; apps accept it until ${expires}.\n`);
  return network;
}

export function signNetworkFile(terminal: Terminal, options: SignNetworkFileOptions): void {
  const { input, signingKey, expires, output, overwrite } = options;
  const rule = {
    inputs: [input, ...signingKey],
    isOwn: (content: Uint8Array) => readSignedNetwork(decodeText(content)) !== undefined,
    overwrite,
  };
  requireFreeOutput(output, rule);
  const network = parseNetwork(readTextFile(input), { name: input, strict: true });
  const privateKeys = signingKey.map(readSigningKey);
  writeOutput(output, signNetwork(network, { privateKeys, expires }), rule);
  printLine(terminal, `The signed network is in ${output}. Pin the public key in your apps:`);
  for (const key of privateKeys) printLine(terminal, bytesToHex(ed25519PublicKey(key)));
}
