import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { type Document, formatJson } from "@mobilecoin-ts/documents";
import type { IngestClient } from "@mobilecoin-ts/fog-ingest/client";
import { UserError } from "@mobilecoin-ts/operations";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { IngestControllerMode, type IngestSummary } from "@mobilecoin-ts/wire/gen/ingest_common_pb";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { VariableArgument } from "../../../options/environment.ts";
import { uriOf } from "../../../options/service-options.ts";
import { examples, parseBlockIndex, parseSeconds } from "../../../options/shared-options.ts";
import type { Terminal } from "../../../terminal/terminal.ts";

interface ConnectionOptions {
  readonly uri?: ServiceUri;
  readonly retrySeconds?: number;
}

interface RecordOptions extends ConnectionOptions {
  readonly startBlockAtLeast: bigint;
  readonly includeLost?: boolean;
  readonly includeRetired?: boolean;
}

/**
 * Adds `mobilecoin fog-ingest-client`. Its commands, options and output match the reference implementation (06 section
 * 2.7.9).
 */
export function addFogIngestClientCommands(program: Command, { terminal }: CommandContext): void {
  // Accept the server URI before or after the subcommand name. Scripts written for the reference implementation put it
  // first, but users tend to put it last.
  const tool = program
    .command("fog-ingest-client")
    .description(
      "control a Fog ingest server and print its responses as JSON; sends the token in $MC_ADMIN_TOKEN",
    )
    .addOption(uriOption())
    .addOption(retryOption("-r, --retry-seconds <s>"))
    .addHelpText(
      "after",
      `
A server that starts without a state file creates an unpublished key, which you can discard. activate publishes it,
but cannot detect every lag of the ledger, so wait for the first sync. If a failed activation has left the key in the
database, activate it again, because reporting it as lost makes wallets scan the missed blocks.

With --automatic-failover, activating a backup needs no response from its peers, and fails if the active server still
sends heartbeats. It also replaces a stopped server that had no lease.`,
    )
    .addHelpText(
      "after",
      examples(
        "mobilecoin fog-ingest-client --uri insecure-fog-ingest://localhost:3226/ get-status",
        "MC_URI=insecure-fog-ingest://localhost:3226/ mobilecoin fog-ingest-client activate",
      ),
    );
  const add = (name: string, description: string): Command =>
    tool
      .command(name)
      .description(description)
      .addOption(uriOption().env("MC_URI"))
      .addOption(retryOption("--retry-seconds <s>").env("MC_RETRY_SECONDS").default(10));
  const summaryOf = async (command: Command, call: (client: IngestClient) => Promise<IngestSummary>) => {
    const summary = await callIngestServer(tool, command, call);
    print(terminal, describeSummary(summary));
  };

  add("get-status", "print the server's status and public keys").action(
    (_: ConnectionOptions, command: Command) => summaryOf(command, (client) => client.status()),
  );
  add("new-keys", "replace all keys of an idle server").action((_: ConnectionOptions, command: Command) =>
    summaryOf(command, (client) => client.newKeys()),
  );
  add("set-peers", "replace the server's peer list, which must include the server itself")
    .argument("[uris...]", "peer URIs, such as insecure-igp://ingest1:8090/")
    .action((uris: string[], _: ConnectionOptions, command: Command) =>
      summaryOf(command, (client) => client.setPeers(uris)),
    );
  add(
    "set-pubkey-expiry-window",
    "set how many blocks a report stays valid; the window can only be reduced while the server is idle",
  )
    .addArgument(
      new VariableArgument("<blocks>", "number of blocks", "MC_PUBKEY_EXPIRY_WINDOW").argParser(parseBlocks),
    )
    .action((blocks: bigint, _: ConnectionOptions, command: Command) =>
      summaryOf(command, (client) => client.setPubkeyExpiryWindow(blocks)),
    );
  add(
    "activate",
    "start scanning blocks on an idle server; for a new key or without leases, all of its peers must be reachable",
  ).action((_: ConnectionOptions, command: Command) => summaryOf(command, (client) => client.activate()));
  add(
    "retire",
    "stop publishing reports for the server's key; the server becomes idle when the last report expires",
  ).action((_: ConnectionOptions, command: Command) => summaryOf(command, (client) => client.retire()));
  add("unretire", "undo retire; if the server is already idle, you must also activate it").action(
    (_: ConnectionOptions, command: Command) => summaryOf(command, (client) => client.unretire()),
  );
  add(
    "report-lost-ingress-key",
    "report an ingress key as lost if no server has it anymore; this cannot be undone",
  )
    .addOption(
      new Option("-k, --key <hex>", "the ingress public key, 64 hex digits")
        .env("MC_KEY")
        .argParser(parseKey)
        .makeOptionMandatory(),
    )
    .action(async ({ key }: { readonly key: Uint8Array }, command: Command) => {
      const added = await callIngestServer(tool, command, async (client) => {
        const earlier = await client.missedBlockRanges();
        await client.reportLostIngressKey(key);
        return (await client.missedBlockRanges()).slice(earlier.length);
      });
      if (added.length === 0) return;
      const { describeEffects } = await import("@mobilecoin-ts/fog-ingest/internal");
      const list = added.map(({ startBlock, endBlock }) => `${startBlock} to ${endBlock - 1n}`).join(", ");
      terminal.err.write(`Blocks ${list} are marked as missed.\n${describeEffects(added).join("\n")}\n`);
    });
  add("get-missed-block-ranges", "print the block ranges that wallets must scan themselves").action(
    async (_: ConnectionOptions, command: Command) => {
      const ranges = await callIngestServer(tool, command, (client) => client.missedBlockRanges());
      print(
        terminal,
        ranges.map(({ startBlock, endBlock }) => sorted({ start_block: startBlock, end_block: endBlock })),
      );
    },
  );
  add("sync-keys-from-remote", "copy a peer's ingress key to an idle server")
    .addArgument(
      new VariableArgument("<peer>", "peer URI, such as insecure-igp://ingest1:8090/", "MC_PEER_URI"),
    )
    .action((peer: string, _: ConnectionOptions, command: Command) =>
      summaryOf(command, (client) => client.syncKeysFromRemote(peer)),
    );
  add("get-ingress-public-key-records", "print the ingress keys of all servers")
    .addOption(
      new Option("-s, --start-block-at-least <n>", "list only keys whose start block is at least this index")
        .env("MC_START_BLOCK_AT_LEAST")
        .default(0n, "0")
        .argParser(parseBlockIndex),
    )
    .addOption(
      new Option("-l, --include-lost", "include keys that were reported lost").env("MC_INCLUDE_LOST"),
    )
    .addOption(new Option("-r, --include-retired", "include retired keys").env("MC_INCLUDE_RETIRED"))
    .action(async (filter: RecordOptions, command: Command) => {
      const records = await callIngestServer(tool, command, (client) => client.ingressKeyRecords(filter));
      const described = records.map((record) =>
        sorted({
          ingress_public_key: hexOf(record.ingressPublicKey?.data),
          start_block: record.startBlock,
          pubkey_expiry: record.pubkeyExpiry,
          retired: record.retired,
          lost: record.lost,
          last_scanned_block: record.lastScannedBlock,
        }),
      );
      print(terminal, described);
    });
}

function uriOption(): Option {
  return new Option(
    "--uri <uri>",
    "URI of the ingest server, such as insecure-fog-ingest://localhost:3226/",
  ).argParser(uriOf("fogIngest"));
}

function retryOption(flags: string): Option {
  return new Option(flags, "how long to retry failed or rejected requests, in seconds").argParser(
    parseSeconds,
  );
}

/** Calls the ingest server. Its URI may be an option of either the parent command or the subcommand. */
async function callIngestServer<T>(
  tool: Command,
  command: Command,
  call: (client: IngestClient) => Promise<T>,
): Promise<T> {
  const { IngestClient } = await import("@mobilecoin-ts/fog-ingest/client");
  const { readAdminToken } = await import("@mobilecoin-ts/service/internal");
  const { uri, retrySeconds = 10 }: ConnectionOptions = { ...command.opts(), ...tool.opts() };
  if (uri === undefined) {
    throw new UserError("no ingest server was specified", {
      advice: "pass --uri or set MC_URI, for example to insecure-fog-ingest://localhost:3226/",
    });
  }
  using client = new IngestClient(uri, { retrySeconds, adminToken: readAdminToken() });
  try {
    return await call(client);
  } catch (cause) {
    throw new UserError(`the request to the ingest server at ${uri} failed`, { cause });
  }
}

function print(terminal: Terminal, document: Document): void {
  terminal.out.write(formatJson(document));
}

function describeSummary(summary: IngestSummary): Document {
  return sorted({
    mode: summary.mode === IngestControllerMode.Active ? "Active" : "Idle",
    next_block_index: summary.nextBlockIndex,
    pubkey_expiry_window: summary.pubkeyExpiryWindow,
    ingress_pubkey: hexOf(summary.ingressPubkey?.data),
    egress_pubkey: hexOf(summary.egressPubkey),
    kex_rng_version: summary.kexRngVersion,
    peers: summary.peers,
    ingest_invocation_id: summary.ingestInvocationId,
  });
}

/** Sorts the fields alphabetically to match the reference program's output. */
function sorted(fields: Readonly<Record<string, Document>>): Document {
  return new Map(Object.entries(fields).sort(([a], [b]) => (a < b ? -1 : 1)));
}

function hexOf(bytes: Uint8Array | undefined): string {
  return bytesToHex(bytes ?? new Uint8Array(0));
}

function parseKey(text: string): Uint8Array {
  if (!/^[0-9a-fA-F]{64}$/.test(text)) throw new InvalidArgumentError("Expected 64 hex digits.");
  return hexToBytes(text);
}

function parseBlocks(text: string): bigint {
  if (!/^\d{1,20}$/.test(text) || BigInt(text) >= 2n ** 64n) {
    throw new InvalidArgumentError("Expected a number of blocks.");
  }
  return BigInt(text);
}
