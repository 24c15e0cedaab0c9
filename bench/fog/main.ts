/** `npm run bench:fog`: measures Fog's maps, services and enclaves in isolation. */
import { parseArgs } from "node:util";
import { type Figure, printFigures } from "./figure.ts";
import { ingestFigure } from "./ingest-figures.ts";
import { ingestAccessFigure, mapFigures } from "./map-figures.ts";
import { paymentFigures } from "./payment-figures.ts";
import { viewFigures } from "./view-figures.ts";

const USAGE = `usage: npm run -s bench:fog -- [--only PREFIX] [--quick] [--json]

Measures oblivious map lookups and inserts, Fog view queries, ingest throughput, and the delay from a block to the updated
balance. Run it on an idle machine.
  --only PREFIX  run only the benchmarks whose names start with PREFIX, such as map.
  --quick        use small maps and few payments, for a rough result
  --json         print one JSON object
`;

const { values: options } = parseArgs({
  options: {
    only: { type: "string", default: "" },
    quick: { type: "boolean", default: false },
    json: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  },
});
if (options.help) {
  process.stdout.write(USAGE);
  process.exit(0);
}

const seconds = options.quick ? 1 : 5;
const sizes = options.quick ? [16] : [16, 20, 22];

/** The benchmarks, each with the prefix that selects it. */
const parts: readonly (readonly [string, () => Figure[] | Promise<Figure[]>])[] = [
  ...sizes.map((size) => [`map.${size}`, () => mapFigures(size, seconds)] as const),
  ...sizes.map((size) => [`ingest.access.${size}`, () => [ingestAccessFigure(size, seconds)]] as const),
  ["view.", () => viewFigures(options.quick ? 5_000 : 100_000, seconds)],
  ...[1, 100, 10_000].map(
    (users) => [`ingest.blocks.${users}`, async () => [await ingestFigure(users)]] as const,
  ),
  ["payment.", () => paymentFigures(options.quick ? 10 : 100)],
];

const results: Figure[] = [];
for (const [name, measure] of parts) {
  if (!name.startsWith(options.only) && !options.only.startsWith(name)) continue;
  process.stderr.write(`measuring ${name} ...\n`);
  results.push(...(await measure()));
}
if (options.json) process.stdout.write(`${JSON.stringify({ results })}\n`);
else printFigures(results);
process.exit(0);
