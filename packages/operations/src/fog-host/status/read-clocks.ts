import { randomInt } from "node:crypto";
import { createClient } from "@connectrpc/connect";
import { archiveFetcher, WatcherDb } from "@mobilecoin-ts/ledger-sync";
import { listDistinctArchives } from "@mobilecoin-ts/ledger-sync/internal";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { readNodeUri } from "../../chain/node-connection.ts";
import type { NetworkCheck } from "../../doctor/network-step.ts";
import { openTransport } from "../../doctor/open-transport.ts";
import { archiveUrl } from "../../user-path.ts";
import type { SiteSettings } from "../config/site-settings.ts";

const TIMEOUT_MS = 5_000;

/** A clock's time in Unix milliseconds, minus `performance.now()`. Clocks that were read at different moments can then be compared. */
export type ClockOffset = number;

/** The evidence of the correct time. */
export interface ReferenceClocks {
  /** The clocks of the nodes and archives that sent a `Date` header. */
  readonly servers: readonly ClockOffset[];
  /** The newest block's time. It is only a lower bound, because the chain may be idle. */
  readonly newestBlock: ClockOffset | undefined;
}

/** Returns the time according to a host's nodes, archives and ledger. Omits those that fail, which other checks report. */
export async function readReferenceClocks(
  { chain, files }: SiteSettings,
  check: NetworkCheck,
): Promise<ReferenceClocks> {
  const signal = AbortSignal.any([check.signal, AbortSignal.timeout(TIMEOUT_MS)]);
  const servers = await Promise.all([
    ...[...new Set(chain.peers)].map((peer) =>
      readDate(async (onResponse) => {
        using transport = openTransport({ ...check, signal }, readNodeUri(peer), "gRPC", onResponse);
        await createClient(BlockchainAPI, transport).getLastBlockInfo({});
      }),
    ),
    ...listDistinctArchives(chain.archives.map(archiveUrl)).map((url) =>
      readDate((onResponse) => requestMissingBlock(url, signal, onResponse)),
    ),
  ]);
  return {
    servers: servers.filter((offset) => offset !== undefined),
    // A host that has never run has no block times.
    newestBlock: await readNewestBlockTime(files.watcher).catch(() => undefined),
  };
}

type OnResponse = (headers: Headers) => void;

async function readDate(
  request: (onResponse: OnResponse) => Promise<unknown>,
): Promise<ClockOffset | undefined> {
  let offset = Number.NaN;
  // An error response has a date too.
  await request((headers) => {
    offset = Date.parse(headers.get("date") ?? "") - performance.now();
  }).catch(() => undefined);
  return Number.isNaN(offset) ? undefined : offset;
}

/** Requests a random block that does not exist, because a cached response would have an old date. */
function requestMissingBlock(url: string, signal: AbortSignal, onResponse: OnResponse): Promise<unknown> {
  const fetcher = archiveFetcher([url], {
    mergeBuckets: [],
    attempts: 1,
    async fetch(...request) {
      const response = await fetch(...request);
      onResponse(response.headers);
      return response;
    },
  });
  return fetcher.block(BigInt(randomInt(2 ** 40, 2 ** 47)), { signal });
}

async function readNewestBlockTime(directory: string): Promise<ClockOffset | undefined> {
  await using db = new WatcherDb(directory);
  const seconds = db.findTimeBefore(db.readTimedCount() ?? 1n);
  return seconds === undefined ? undefined : Number(seconds) * 1_000 - performance.now();
}
