import { startFogView } from "@mobilecoin-ts/fog-view";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { TestIngest } from "../../packages/fog/view/src/testing/test-fog.ts";
import { testSite } from "../../packages/fog/view/src/testing/test-site.ts";
import { ViewWallet } from "../../packages/fog/view/src/testing/view-wallet.ts";
import { waitUntil } from "../../test/testkit/time/wait-until.ts";
import type { Figure } from "./figure.ts";

const RECORDS_A_BLOCK = 1000;

/** The number of wallets that query concurrently. */
const WALLETS = 8;

/** The number of search keys in a typical wallet query. */
const KEYS = 10;

/**
 * Measures the query throughput and latency of a single-process Fog view server, from attested request to decrypted
 * response.
 *
 * @param records The number of records in the store.
 */
export async function viewFigures(records: number, seconds: number): Promise<Figure[]> {
  await using database = await RecoveryDatabase.embedded();
  const ingest = await TestIngest.start(database);
  const keys: Uint8Array[] = [];
  for (let blocks = 0; blocks < records / RECORDS_A_BLOCK; blocks++)
    keys.push(...(await ingest.scan(RECORDS_A_BLOCK)));
  using site = await testSite();
  const listen = new ServiceUri("fogView", "insecure-fog-view://127.0.0.1:0/");
  await using view = await startFogView({ ...site, mapCapacity: 2 * records, database, listen });
  await waitUntil("the view server", () => view.isReady());

  const wallets = await Promise.all(Array.from({ length: WALLETS }, () => ViewWallet.connect(view)));
  const end = performance.now() + seconds * 1000;
  const times: number[] = [];
  await Promise.all(
    wallets.map(async (wallet, i) => {
      while (performance.now() < end) {
        const from = (times.length * KEYS + i) % (keys.length - KEYS);
        const requestedAt = performance.now();
        const { results } = await wallet.ask(keys.slice(from, from + KEYS));
        if (results.length !== KEYS) throw new Error("expected one result per search key in the response");
        times.push(performance.now() - requestedAt);
      }
    }),
  );
  for (const wallet of wallets) wallet[Symbol.dispose]();
  return [
    { name: "view.queries", value: times.length / seconds, unit: "1/s" },
    {
      name: "view.query.median",
      value: times.sort((a, b) => a - b)[times.length >> 1] ?? Number.NaN,
      unit: "ms",
    },
  ];
}
