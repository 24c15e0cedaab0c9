/**
 * `npm run bench -- explorer`: checks whether the explorer responds as quickly on a long chain as on a short one.
 *
 * It writes both chains directly into the stores, alternates the same requests between them with a different block each
 * time, and prints the medians. Each request is sent twice and only the second is timed, so the results exclude
 * uncached disk reads.
 */
import { mkdtempSync, rmSync, statSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Explorer } from "@mobilecoin-ts/explorer-api";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { median } from "../../test/testkit/runs/median.ts";
import { keyOf, writeChain } from "./synthetic-chain.ts";

const USAGE = `usage: npm run -s bench -- explorer [--blocks N] [--json]

Alternates the same explorer API requests between a chain of 1000 blocks and one of N blocks (default: 1000000), and prints the
median times and their ratio. A million blocks use about 1 GB in the temporary directory, which is freed on exit.
`;

const SHORT = 1_000;
const ROUNDS = 100;

const { values: options } = parseArgs({
  options: {
    blocks: { type: "string", default: "1000000" },
    json: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  },
});
const long = Number(options.blocks);
if (options.help || !Number.isSafeInteger(long) || long < SHORT) {
  process.stdout.write(USAGE);
  process.exit(options.help ? 0 : 2);
}

/** The requests to time. Each round uses a different block. */
const questions: Readonly<Record<string, (block: number, blockCount: number) => string>> = {
  "first page": () => "/blocks",
  status: () => "/status",
  "page in the middle": (block) => `/blocks?before=${block + 1}`,
  "one block": (block) => `/blocks/${block}`,
  "search by block id": (block) => `/search?q=${bytesToHex(keyOf("id", block))}`,
  "search by public key": (block) => `/search?q=${bytesToHex(keyOf("publicKey", block))}`,
  "search by target key": (block) => `/search?q=${bytesToHex(keyOf("targetKey", block))}`,
  "search by key image": (block) => `/search?q=${bytesToHex(keyOf("keyImage", block))}`,
  "search in vain": (block, blockCount) => `/search?q=${bytesToHex(keyOf("id", block + blockCount))}`,
  "chain series": () => "/series",
  "token series": () => "/tokens/1/series",
  "token history": () => "/tokens/1/history",
};

/** Generates a chain of `blockCount` blocks and starts an explorer on it. */
async function explorerOf(directory: string, blockCount: number) {
  process.stderr.write(`generating a chain of ${blockCount} blocks ...\n`);
  const paths = {
    ledger: join(directory, `ledger-${blockCount}`),
    index: join(directory, `index-${blockCount}`),
  };
  await writeChain(paths, blockCount);
  const ledger = LedgerStore.open(paths.ledger, { readOnly: true });
  const explorer = await Explorer.open({ ledger: () => ledger, folder: paths.index, maxKeptAnswers: 0 });
  const server = createServer((request, response) => void explorer.handle(request, response));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const root = `http://127.0.0.1:${(server.address() as AddressInfo).port}/api/v1`;
  const bytes = Object.values(paths).reduce((sum, path) => sum + statSync(join(path, "data.mdb")).size, 0);
  return {
    blockCount,
    bytes,
    /** Returns the time until the full response has arrived, in milliseconds. */
    async time(question: string): Promise<number> {
      const start = performance.now();
      const response = await fetch(root + question);
      await response.arrayBuffer();
      if (!response.ok) throw new Error(`request ${question} failed with status ${response.status}`);
      return performance.now() - start;
    },
    async close() {
      server.closeAllConnections();
      server.close();
      await explorer.close();
      await ledger.close();
    },
  };
}

const directory = mkdtempSync(join(tmpdir(), "bench-explorer-"));
try {
  const explorers = [await explorerOf(directory, SHORT), await explorerOf(directory, long)];
  const results = [];
  for (const [name, question] of Object.entries(questions)) {
    process.stderr.write(`measuring ${name} ...\n`);
    const times = explorers.map((): number[] => []);
    for (let round = 0; round < ROUNDS; round++) {
      for (const [i, { blockCount, time }] of explorers.entries()) {
        const block = Math.floor(Math.random() * blockCount);
        const request = question(block, blockCount);
        // The first request is not counted, because it may have to read from disk.
        await time(request);
        times[i]!.push(await time(request));
      }
    }
    const [short = 0, longer = 0] = times.map(median);
    results.push({ name, shortMs: short, longMs: longer, ratio: longer / short });
  }
  const { bytes } = explorers[1]!;
  await Promise.all(explorers.map((explorer) => explorer.close()));
  if (options.json) process.stdout.write(`${JSON.stringify({ blocks: long, bytes, results })}\n`);
  else {
    process.stdout.write(
      `${"".padEnd(22)}${`${SHORT} blocks`.padStart(14)}${`${long} blocks`.padStart(18)}   ratio\n`,
    );
    for (const { name, shortMs, longMs, ratio } of results) {
      const times = `${`${shortMs.toFixed(2)} ms`.padStart(14)}${`${longMs.toFixed(2)} ms`.padStart(18)}`;
      process.stdout.write(`${name.padEnd(22)}${times}   ${ratio.toFixed(2)}\n`);
    }
  }
} finally {
  rmSync(directory, { recursive: true, force: true });
}
