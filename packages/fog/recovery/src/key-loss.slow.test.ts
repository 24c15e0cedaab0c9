import { expect, test } from "vitest";
import { RecoveryDatabase } from "./recovery-database.ts";

const createKey = (id: number, startBlock: bigint, publicKeyExpiry: bigint) => ({
  ingressPublicKey: new Uint8Array(32).fill(id),
  startBlock,
  publicKeyExpiry,
  retired: false,
  lost: false,
});

test("no way of losing a key adds a missed range that overlaps another", async () => {
  await using database = await RecoveryDatabase.embedded();
  const change = (kind: "cover" | "writeBack", ...keys: ReturnType<typeof createKey>[]) =>
    database.coordination.changeKeys(keys.map((key) => ({ ...key, kind })));
  await change("cover", createKey(1, 10n, 20n), createKey(2, 12n, 18n));
  const reported = createKey(3, 5n, 25n);
  await change("writeBack", reported);
  await database.reportLostIngressKey(reported.ingressPublicKey);
  await change("writeBack", { ...reported, publicKeyExpiry: 30n, lost: true });
  await change("cover", createKey(1, 10n, 33n), createKey(4, 28n, 40n));
  const ranges = await database.missedBlockRanges();
  expect(ranges.map(({ startBlock, endBlock }) => `${startBlock}-${endBlock}`)).toEqual([
    "10-20",
    "5-10",
    "20-25",
    "25-30",
    "30-33",
    "33-40",
  ]);
});
