import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { PostgresServer } from "@mobilecoin-ts/service/postgres";
import { afterAll, beforeAll, expect, test } from "vitest";
import { RecoveryDatabase, RecoveryError } from "./index.ts";

const SERVER = process.env.MOBILECOIN_TEST_POSTGRES;
const WRITERS = 4;
const BLOCKS = 120;
const BATCH = 3;

/** The percentage of packets that end their connection. */
const CUT_PERCENT = 4;

/** A database proxy that drops connections at random, including between a commit and its response. */
async function badLine(to: URL) {
  const sockets = new Set<Socket>();
  const line = { isBad: true, cuts: 0 };
  const server = createServer((client) => {
    const upstream = connect(Number(to.port), to.hostname);
    const end = (): void => {
      client.destroy();
      upstream.destroy();
    };
    let isAnswerLost = false;
    for (const [from, other] of [
      [client, upstream],
      [upstream, client],
    ] as const) {
      sockets.add(from);
      from.on("error", end).on("close", end);
      from.on("data", (chunk) => {
        const isCut = line.isBad && Math.random() * 100 < CUT_PERCENT;
        // The request may still arrive, but its response and all later data are dropped.
        if (from === upstream) isAnswerLost ||= isCut;
        if (from === client || !isAnswerLost) other.write(chunk);
        if (!isCut) return;
        line.cuts++;
        setTimeout(end, Math.random() * 3);
      });
    }
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const url = new URL(to);
  url.hostname = "127.0.0.1";
  url.port = String((server.address() as AddressInfo).port);
  return {
    line,
    url: url.href,
    close: () => {
      for (const socket of sockets) socket.destroy();
      server.close();
    },
  };
}

const name = `lost_${randomBytes(6).toString("hex")}`;

async function onServer(statement: string): Promise<void> {
  await using session = await new PostgresServer(SERVER ?? "").connect();
  await session.query(statement);
}

beforeAll(async () => {
  if (SERVER !== undefined) await onServer(`CREATE DATABASE ${name}`);
});
afterAll(async () => {
  if (SERVER !== undefined) await onServer(`DROP DATABASE ${name} WITH (FORCE)`);
});

/** Retries until the operation succeeds, as the servers do. */
async function insist<T>(work: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await work();
    } catch (error) {
      if (!(error instanceof RecoveryError) || !error.retryable) throw error;
    }
  }
}

test.skipIf(SERVER === undefined)(
  "loses and duplicates nothing when connections drop mid-operation",
  async () => {
    const direct = Object.assign(new URL(SERVER!), { pathname: name });
    await using database = RecoveryDatabase.onServer({ url: direct.href });
    await database.migrate();
    const line = await badLine(direct);
    const keys = await Promise.all(
      Array.from({ length: WRITERS }, async () => {
        await using writer = RecoveryDatabase.onServer({ url: line.url, retryMillis: 1 });
        const ingressPublicKey = new Uint8Array(randomBytes(32));
        await database.newIngressKey(ingressPublicKey, 0n);
        const first = {
          ingressPublicKey,
          egressPublicKey: new Uint8Array(randomBytes(32)),
          rngVersion: 0,
          startBlock: 0n,
        };
        let invocation: Parameters<typeof writer.addBlock>[0] = first;
        for (let start = 0; start < BLOCKS; start += BATCH) {
          const blocks = Array.from({ length: BATCH }, (_, i) => ({
            blockIndex: BigInt(start + i),
            cumulativeTxoCount: BigInt(start + i + 1),
            signatureTimestamp: 1n,
            records: [{ searchKey: new Uint8Array(16).fill(start + i), payload: Uint8Array.of(1) }],
          }));
          const added = await insist(() => writer.addBlocks(invocation, blocks));
          if (added.kind !== "added") throw new Error("no other server should scan with this key");
          invocation = added.invocation;
        }
        return ingressPublicKey;
      }),
    );
    line.close();
    expect(line.line.cuts).toBeGreaterThan(10);
    for (const key of keys) {
      const blocks = await database.blocksOfKey(key, 0n, 1000);
      expect(blocks.map(({ records }) => records[0]?.searchKey[0])).toEqual(
        Array.from({ length: BLOCKS }, (_, i) => i),
      );
    }
    const { events } = await database.userEvents(0n);
    expect(events).toHaveLength(WRITERS);
  },
);
