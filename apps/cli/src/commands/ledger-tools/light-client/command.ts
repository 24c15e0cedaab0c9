import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { decodeText } from "@mobilecoin-ts/documents";
import {
  type BlockData,
  blockDataCodec,
  blockMetadataCodec,
  decodeArchiveBlocks,
  encodeArchiveBlocks,
  formatLightClientConfig,
  LightClientVerifier,
} from "@mobilecoin-ts/ledger";
import { UserError, userPath } from "@mobilecoin-ts/operations";
import { type TxOut, txOutCodec } from "@mobilecoin-ts/transaction";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { interruptible } from "../../../core/interruptible.ts";
import { requireFreeOutput, writeOutput } from "../../../files/output-file.ts";
import { collectList, logOption, withEnvironment } from "../../../options/environment.ts";
import {
  addJsonOption,
  addOverwriteOption,
  examples,
  parseBlockIndex,
} from "../../../options/shared-options.ts";
import { adminOption, runServer } from "../../../server/server-options.ts";
import { printJson, printLine, type Terminal } from "../../../terminal/terminal.ts";
import type { SourceOptions } from "./fetch-block.ts";
import { type RelayedBlock, relayBurns } from "./relay.ts";

const ENVIRONMENT = {
  "--node": "MC_NODES",
  "--known-valid-block-id": "MC_KNOWN_VALID_BLOCK_IDS",
  "--tx-source-url": "MC_TX_SOURCE_URLS",
  "--block-index": "MC_BLOCK_INDEX",
  "--out-file": "MC_OUT_FILE",
  "--light-client-verifier-config": "MC_LIGHT_CLIENT_VERIFIER_CONFIG",
};

/**
 * Adds `mobilecoin light-client`, which verifies blocks without a ledger by checking that a quorum signed them (03
 * section 2.15).
 */
export function addLightClientCommands(program: Command, { terminal }: CommandContext): void {
  const lightClient = program
    .command("light-client")
    .description("verify blocks and outputs against the signatures of a validator quorum, without a ledger")
    .addHelpText(
      "after",
      examples(
        "mobilecoin light-client generate-config --node mc://node1.example:443/ --node mc://node2.example:443/ > validators.json",
        "mobilecoin light-client verify-block --light-client-verifier-config validators.json --block-index 7 \\\n      --tx-source-url https://archive1.example/ --tx-source-url https://archive2.example/",
      ),
    );
  addGenerateConfig(lightClient, terminal);
  addFetchBlocks(lightClient, terminal);
  addVerifyBlock(lightClient, terminal);
  addVerifyTxOut(lightClient, terminal);
  addRelay(lightClient, terminal);
}

function addGenerateConfig(lightClient: Command, terminal: Terminal): void {
  addOverwriteOption(withEnvironment(lightClient.command("generate-config"), ENVIRONMENT))
    .description(
      "fetch the nodes' keys and write a configuration that requires the signatures of a quorum (2 of 3 nodes, otherwise more than two thirds), starting at the latest block. Before you use it, check the keys against those that the operators publish",
    )
    .requiredOption(
      "--node <uri...>",
      "consensus node, such as mc://node1.example:443/; may be repeated",
      collectList(),
    )
    .option("--known-valid-block-id <hex...>", "id of a block to accept without signatures", parseBlockIds)
    .option(
      "--start-block <n>",
      "first block for which the nodes are trusted (default: the latest block)",
      parseBlockIndex,
    )
    .option("--out-file <file>", "output file, or - for standard output", outputPath, "-")
    .addHelpText(
      "after",
      examples("mobilecoin light-client generate-config --node insecure-mc://localhost:3200/"),
    )
    .action(
      async (options: {
        readonly node: readonly string[];
        readonly knownValidBlockId?: readonly Uint8Array[];
        readonly startBlock?: bigint;
        readonly outFile: string;
        readonly overwrite?: boolean;
      }) => {
        const { NOTHING_CHANGED } = await import("./fetch-block.ts");
        const { configOfNodes, isGeneratedConfig } = await import("./generate-config.ts");
        const rule = { isOwn: isGeneratedConfig, overwrite: options.overwrite };
        const isForTerminal = options.outFile === "-";
        if (!isForTerminal) requireFreeOutput(options.outFile, rule);
        const config = await interruptible(NOTHING_CHANGED, (signal) => configOfNodes(options, signal));
        const text = `${formatLightClientConfig(config)}\n`;
        if (isForTerminal) return void terminal.out.write(text);
        writeOutput(options.outFile, text, rule);
        printLine(
          terminal,
          `${config.trustedValidatorSet.members.length} validators written to ${options.outFile}.`,
        );
      },
    );
}

type OutFileFormat = "archive-blocks-protobuf" | "json-block-data-bytes-array";

function addFetchBlocks(lightClient: Command, terminal: Terminal): void {
  const command = addOverwriteOption(withEnvironment(lightClient.command("fetch-blocks"), ENVIRONMENT))
    .description("fetch one block from each of several archives and write the copies to a file")
    .requiredOption("--out-file <file>", "output file, or - for standard output", outputPath)
    .addOption(
      new Option("--out-file-format <format>", "protobuf, or a JSON array of byte arrays")
        .env("MC_OUT_FILE_FORMAT")
        .choices(["archive-blocks-protobuf", "json-block-data-bytes-array"] satisfies OutFileFormat[])
        .makeOptionMandatory(),
    )
    .option(
      "--light-client-verifier-config <file>",
      "trusted validator configuration; if set, the file is written only if these validators signed the block",
    );
  addBlockOptions(command)
    .addHelpText(
      "after",
      examples(
        "mobilecoin light-client fetch-blocks --block-index 7 --tx-source-url https://archive1.example/ \\\n      --out-file block7.pb --out-file-format archive-blocks-protobuf",
      ),
    )
    .action(
      async (
        options: Omit<SourceOptions, "lightClientVerifierConfig"> & {
          readonly outFile: string;
          readonly outFileFormat: OutFileFormat;
          readonly lightClientVerifierConfig?: string;
          readonly overwrite?: boolean;
        },
      ) => {
        const { fetchFromAll } = await import("./fetch-block.ts");
        const { readConfig, verifyAll } = await import("./verify-block.ts");
        const { lightClientVerifierConfig: config, outFile, outFileFormat, overwrite } = options;
        const rule = { inputs: [config], isOwn: isFetchedBlock, overwrite };
        if (outFile !== "-") requireFreeOutput(outFile, rule);
        const verifier = config === undefined ? undefined : new LightClientVerifier(readConfig(config));
        const blocks = await fetchFromAll(options, terminal);
        if (verifier !== undefined) verifyAll(verifier, blocks);
        const list = blocks.map(({ data }) => data);
        const content =
          outFileFormat === "archive-blocks-protobuf"
            ? encodeArchiveBlocks(list)
            : JSON.stringify(list.map((data) => [...blockDataCodec.encode(data)]));
        if (outFile === "-") return void terminal.out.write(content);
        writeOutput(outFile, content, rule);
        const verified = verifier === undefined ? "not verified against validators" : "verified";
        printLine(
          terminal,
          `Block ${options.blockIndex} from ${list.length} archives written to ${outFile}, ${verified}.`,
        );
      },
    );
}

/**
 * Returns whether a file contains a list of copies of one block, which is the format that `fetch-blocks` writes.
 * Returns false for archive files, which contain either a range of blocks or a single block that is not wrapped in a
 * list.
 */
function isFetchedBlock(content: Uint8Array): boolean {
  const isJson = content[0] === "[".charCodeAt(0);
  const blocks: readonly BlockData[] = isJson
    ? JSON.parse(decodeText(content)).map((bytes: number[]) => blockDataCodec.decode(Uint8Array.from(bytes)))
    : decodeArchiveBlocks(content);
  return blocks.every(({ block }) => block.index === blocks[0]?.block.index);
}

function addVerifyBlock(lightClient: Command, terminal: Terminal): void {
  addVerifierOptions(
    withEnvironment(lightClient.command("verify-block"), ENVIRONMENT).description(
      "verify that a quorum of validators signed a block and that the contents match its header",
    ),
  ).action(async (options: SourceOptions) => {
    const { fetchAndVerify } = await import("./verify-block.ts");
    const { data, signers } = await fetchAndVerify(options, terminal);
    if (options.json) return printJson(terminal, { ...describe(data), signers });
    printLine(terminal, `Block ${data.block.index} is valid.`);
    printLine(terminal, `  id ${bytesToHex(data.block.id)}`);
    printLine(
      terminal,
      `  ${data.contents.outputs.length} outputs, ${data.contents.keyImages.length} key images`,
    );
    printLine(
      terminal,
      `  signed by ${signers.length === 0 ? "no validator: its id is configured as valid" : signers.join(", ")}`,
    );
  });
}

function addVerifyTxOut(lightClient: Command, terminal: Terminal): void {
  addVerifierOptions(
    withEnvironment(lightClient.command("verify-tx-out"), ENVIRONMENT)
      .description("verify that an output is in a block signed by a quorum of validators")
      .requiredOption("--public-key <hex>", "public key of the output, 64 hex digits", parseKey),
  ).action(async (options: SourceOptions & { readonly publicKey: Uint8Array }) => {
    const { metadataOf } = await import("./fetch-block.ts");
    const { fetchAndVerify } = await import("./verify-block.ts");
    const { data, signers, verifier, blocks } = await fetchAndVerify(options, terminal);
    const publicKeyHex = bytesToHex(options.publicKey);
    const txOut = data.contents.outputs.find(({ publicKey }) => bytesToHex(publicKey) === publicKeyHex);
    if (txOut === undefined) {
      throw new UserError(`block ${data.block.index} is valid, but contains no output with this public key`, {
        advice: "check the key and the block index: each output appears in exactly one block",
      });
    }
    verifier.verifyTxOutsInBlock([txOut], data.block, data.contents, metadataOf(blocks));
    if (options.json) return printJson(terminal, { ...describe(data), signers, txOut: describeTxOut(txOut) });
    printLine(terminal, `The output is in block ${data.block.index}, which is valid.`);
    for (const [name, value] of Object.entries(describeTxOut(txOut)))
      printLine(terminal, `  ${name} ${value}`);
    printLine(
      terminal,
      `  signed by ${signers.length === 0 ? "no validator: its id is configured as valid" : signers.join(", ")}`,
    );
  });
}

interface RelayCommandOptions {
  readonly ledgerDb: string;
  readonly watcherDb: string;
  readonly startBlockIndex: bigint;
  readonly verifierConfig: string;
  readonly adminListenUri?: ServiceUri;
  readonly log: string;
}

function addRelay(lightClient: Command, terminal: Terminal): void {
  withEnvironment(lightClient.command("relay"), {
    "--ledger-db": "MC_LEDGER_DB",
    "--watcher-db": "MC_WATCHER_DB",
    "--verifier-config": "MC_VERIFIER_CONFIG",
  })
    .description(
      "for cross-chain bridges: print each block that burns tokens as a line of JSON, with the signatures that prove it",
    )
    .option(
      "--ledger-db <folder>",
      "ledger directory; another process may be appending to it",
      "/tmp/ledgerdb",
    )
    .requiredOption(
      "--watcher-db <folder>",
      "database written by: mobilecoin watcher serve --store-block-data",
    )
    .addOption(
      new Option("--start-block-index <n>", "first block to scan")
        .env("MC_START_BLOCK_INDEX")
        .default(1n, "1")
        .argParser(parseBlockIndex),
    )
    .requiredOption("--verifier-config <file>", "trusted validators, as written by generate-config")
    .addOption(adminOption())
    .addOption(logOption())
    .addHelpText(
      "after",
      examples(
        "mobilecoin light-client relay --ledger-db ledger --watcher-db watcher --verifier-config validators.json",
      ),
    )
    .action(async (options: RelayCommandOptions) => {
      const { observeLedger, WatcherDb } = await import("@mobilecoin-ts/ledger-sync");
      const { openLedgerToRead } = await import("../../../terminal/kept-blocks.ts");
      const { readConfig } = await import("./verify-block.ts");
      const { ledgerDb, startBlockIndex: from } = options;
      const verifier = new LightClientVerifier(readConfig(options.verifierConfig));
      await runServer({
        logName: "mc_light_client_relayer",
        name: "Light Client Relayer",
        program: "mc_light_client_relayer",
        id: "",
        options,
        config: { ledger_db: ledgerDb, watcher_db: options.watcherDb, start_block_index: Number(from) },
        async start({ keep, stop: signal, logger, metrics, onFatal }) {
          const store = keep(openLedgerToRead(ledgerDb, logger));
          observeLedger(metrics, store);
          const watcher = keep(new WatcherDb(options.watcherDb));
          // A relayer without a reader would lose burns.
          terminal.out.once("error", (cause) =>
            onFatal(new UserError("the relayer's output is closed", { cause })),
          );
          const relay = (block: RelayedBlock) =>
            terminal.out.write(`${JSON.stringify(describeRelayed(block))}\n`);
          const relaying = relayBurns({
            store,
            watcher,
            verifier,
            from,
            relay,
            logger,
            metrics,
            signal,
          }).catch(onFatal);
          keep({ close: () => relaying });
          return undefined;
        },
      });
    });
}

/** Formats a relayed block for JSON output. Messages are base64-encoded, as in protobuf JSON. */
function describeRelayed({ index, id, burnt, metadata }: RelayedBlock): object {
  const base64 = (bytes: Uint8Array) => Buffer.from(bytes).toString("base64");
  return {
    block_index: index.toString(),
    block_id: bytesToHex(id),
    burn_tx_outs: burnt.map((txOut) => base64(txOutCodec.encode(txOut))),
    signatures: metadata.map((entry) => base64(blockMetadataCodec.encode(entry))),
  };
}

/** Parses an output path, or `-` for standard output. */
function outputPath(text: string): string {
  return text === "-" ? text : userPath(text);
}

function addBlockOptions(command: Command): Command {
  return command
    .requiredOption("--block-index <n>", "index of the block", parseBlockIndex)
    .requiredOption(
      "--tx-source-url <archive...>",
      "archive (a directory, or an http:, https: or s3: URL); repeat for each node, because an archive contains only its own node's signature",
      collectList(userPath),
    );
}

function addVerifierOptions(command: Command): Command {
  return addJsonOption(
    addBlockOptions(
      command.requiredOption(
        "--light-client-verifier-config <file>",
        "trusted validators, as written by generate-config",
      ),
    ),
  ).addHelpText(
    "after",
    examples(
      `mobilecoin light-client ${command.name()} --light-client-verifier-config validators.json --block-index 7 \\\n      --tx-source-url https://archive1.example/ --tx-source-url https://archive2.example/${command.name() === "verify-tx-out" ? " \\\n      --public-key 9a7c…" : ""}`,
    ),
  );
}

function describe({ block, contents }: BlockData): Readonly<Record<string, unknown>> {
  return {
    index: block.index,
    id: bytesToHex(block.id),
    outputs: contents.outputs.length,
    keyImages: contents.keyImages.length,
  };
}

function describeTxOut({ publicKey, targetKey, maskedAmount }: TxOut): Readonly<Record<string, string>> {
  return {
    publicKey: bytesToHex(publicKey),
    targetKey: bytesToHex(targetKey),
    commitment: maskedAmount === undefined ? "none" : bytesToHex(maskedAmount.commitment),
  };
}

function parseKey(text: string): Uint8Array {
  if (!/^[0-9a-f]{64}$/i.test(text)) throw new InvalidArgumentError("Expected 64 hex digits.");
  return hexToBytes(text);
}

function parseBlockIds(text: string, before: readonly Uint8Array[] = []): readonly Uint8Array[] {
  return [...before, ...text.split(",").map((id) => parseKey(id.trim()))];
}
