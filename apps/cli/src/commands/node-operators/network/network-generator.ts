import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { type PublicAddress, parsePubFile, readPrintable } from "@mobilecoin-ts/account";
import {
  formatNetworkConfig,
  formatTokensConfig,
  type NetworkConfig,
  parseNetworkConfig,
  parseTokensConfig,
  peerOf,
  resolveNetworkConfig,
  type TokensConfig,
} from "@mobilecoin-ts/consensus";
import {
  bytesToHex,
  ed25519PublicKey,
  encodeEd25519PrivateDer,
  encodeEd25519PublicDer,
  encodePem,
  equalBytes,
  type SignerSet,
} from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import { decodeText } from "@mobilecoin-ts/documents";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { newOriginBlock } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { UserError, userPath } from "@mobilecoin-ts/operations";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { pathExists } from "@mobilecoin-ts/runtime/files";
import { DEFAULT_FEE_MAP, governorsMapDigest } from "@mobilecoin-ts/transaction";
import { createSecretFile, writeOutput } from "../../../files/output-file.ts";
import { printLine, type Terminal } from "../../../terminal/terminal.ts";
import { type DescribedNode, type NetworkDescription, readDescription } from "./description.ts";
import { requireDistinctNodes } from "./distinct-nodes.ts";
import { describeFaultTolerance } from "./fault-tolerance.ts";

export interface ConfigureOptions {
  readonly output: string;
  readonly overwrite?: boolean;
}

/** Implements the `mobilecoin network` subcommands that set up a new network. */
export class NetworkGenerator {
  readonly #terminal: Terminal;

  constructor(terminal: Terminal) {
    this.#terminal = terminal;
  }

  /**
   * Generates an Ed25519 key pair. Writes the private key to a file that only its owner can read, and writes the public
   * key to a second file in the same directory.
   */
  makeKey(file: string): void {
    const seed = systemRandom(32);
    const publicKey = ed25519PublicKey(seed);
    mkdirSync(dirname(file), { recursive: true });
    createSecretFile(file, encodePem("PRIVATE KEY", encodeEd25519PrivateDer(seed)));
    try {
      writeOutput(`${file}.pub`, encodePem("PUBLIC KEY", encodeEd25519PublicDer(publicKey)), {});
    } catch (error) {
      // The key has not been used yet, and would block a retry.
      rmSync(file);
      throw error;
    }
    printLine(this.#terminal, `${bytesToHex(publicKey)}  ${file}.pub`);
  }

  /** Creates a ledger that contains only an origin block. */
  async makeOrigin(ledger: string, recipients: readonly string[], outputs: number): Promise<void> {
    const addresses = recipients.map(readAddress);
    await using store = LedgerStore.open(ledger, { create: true });
    if (store.blockCount() > 0n) {
      throw new UserError(`${ledger} already contains a ledger`, {
        advice: "choose another directory; nothing was changed",
      });
    }
    const origin = newOriginBlock(addresses, outputs);
    store.appendBlock(origin);
    await store.flush();
    printLine(
      this.#terminal,
      `The origin block has ${outputs * addresses.length} outputs, ${outputs} per account.`,
    );
    printLine(this.#terminal, `Its id is ${bytesToHex(origin.block.id)}`);
  }

  /** Writes each node's `network.toml` and the shared `tokens.json`, and prints how many nodes may fail. */
  configure(file: string, { output, overwrite }: ConfigureOptions): void {
    const description = readDescription(file);
    requireDistinctNodes(file, description.nodes);
    const networks = description.nodes.map((node) => {
      const config = networkOf(node, description);
      // Before writing any files, check that a node would accept this configuration.
      resolveNetworkConfig(config, node.peerUri.address);
      return { path: join(output, node.name, "network.toml"), content: formatNetworkConfig(config, "toml") };
    });
    const tokensFile = join(output, "tokens.json");
    const tokens = keepSignature(tokensFile, tokensOf(description));
    const rule = { inputs: [file], overwrite };
    for (const { path, content } of networks) {
      mkdirSync(dirname(path), { recursive: true });
      writeOutput(path, content, {
        ...rule,
        isOwn: (old) => parseNetworkConfig(decodeText(old), "toml") !== undefined,
      });
      printLine(this.#terminal, path);
    }
    writeOutput(tokensFile, formatTokensConfig(tokens), {
      ...rule,
      isOwn: (old) => parseTokensConfig(decodeText(old)) !== undefined,
    });
    printLine(this.#terminal, tokensFile);
    for (const line of describeFaultTolerance(description)) this.#terminal.err.write(`${line}\n`);
    if (tokens.governors.size === 0 || tokens.governorsSignature !== undefined) return;
    this.#terminal.err.write(
      `Next, sign the governors with the minting trust root: mobilecoin mint-client sign-governors --tokens ${tokensFile} --signing-key KEY --output-json ${tokensFile}\n`,
    );
  }
}

/** Returns a node's configuration in a full mesh, where every node trusts all the others equally. */
function networkOf(node: DescribedNode, { nodes, threshold }: NetworkDescription): NetworkConfig {
  const others = nodes.filter((other) => other !== node);
  return {
    broadcastPeers: others.map(({ peerUri, publicKey }) => peerOf(`${peerUri}`, publicKey)),
    knownPeers: [],
    txSourceUrls: others.map(({ archive }) => archive),
    quorumSet: {
      threshold,
      members: others.map(({ peerUri }) => ({ kind: "node", responderId: peerUri.address })),
    },
  };
}

function tokensOf({ tokens }: NetworkDescription): TokensConfig {
  const signerSets = tokens.map(
    ({ tokenId, governors, threshold = governors.length }): [bigint, SignerSet] => [
      tokenId,
      { individualSigners: governors, multiSigners: [], threshold },
    ],
  );
  const fees = new Map([
    ...DEFAULT_FEE_MAP,
    ...tokens.map(({ tokenId, minimumFee }) => [tokenId, minimumFee] as const),
  ]);
  const config = { fees, governors: new Map(signerSets), governorsSignature: undefined };
  return parseTokensConfig(formatTokensConfig(config), { name: "the description's tokens" });
}

/** Carries over the signature from an existing tokens file if its governors are unchanged. */
function keepSignature(file: string, tokens: TokensConfig): TokensConfig {
  if (!pathExists(file)) return tokens;
  const text = readTextFile(file);
  try {
    const { governors, governorsSignature } = parseTokensConfig(text);
    const isSame = equalBytes(governorsMapDigest(governors), governorsMapDigest(tokens.governors));
    return isSame ? { ...tokens, governorsSignature } : tokens;
  } catch {
    return tokens;
  }
}

/** Reads an address from an address code or a `.pub` file. */
function readAddress(text: string): PublicAddress {
  const path = userPath(text);
  try {
    if (existsSync(path)) return parsePubFile(new Uint8Array(readFileSync(path)));
    const content = readPrintable(text);
    if (content.kind === "publicAddress") return content.address;
  } catch (cause) {
    throw new UserError(`${text} is not a valid address: ${reasonOf(cause)}`, { advice: ADDRESS_ADVICE });
  }
  throw new UserError(`${text} is not an address`, { advice: ADDRESS_ADVICE });
}

const ADDRESS_ADVICE =
  "pass an address code, as printed by mobilecoin account address, or a .pub file; nothing was changed";
