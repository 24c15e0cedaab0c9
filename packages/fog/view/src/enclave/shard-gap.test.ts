import { SEARCH_CODES, viewAnswerCodec } from "@mobilecoin-ts/fog";
import { expect, test } from "vitest";
import { packRecords } from "./packed-records.ts";
import { ViewService } from "./view-service.ts";

const { found, notFound } = SEARCH_CODES;
const createRecord = (byte: number) => ({
  searchKey: new Uint8Array(16).fill(byte),
  payload: new Uint8Array(237),
});
const [early, late] = [createRecord(1), createRecord(2)];
const query = { lastEventId: 0n, searchKeys: [early.searchKey, late.searchKey] };

async function queryStore(blockCount: bigint, records: readonly (typeof early)[]) {
  const store = new ViewService();
  await store.makeRoom(64);
  await store.addPacked(packRecords(records));
  store.publish({ blockCount, blockTimestamp: 0n, knownBlockCount: 15n, knownTxOutCount: 0n, events: [] });
  return store.answer(query);
}

// The Android SDK advances its search keys once per record, so a gap makes it skip one output and repeat another.
test("returns a shard's records only if all earlier shards are complete", async () => {
  const second = { blocks: { startBlock: 10n, endBlock: 20n }, part: await queryStore(15n, [late]) };
  const collateWith = (part: typeof second.part | undefined) => {
    const first = { blocks: { startBlock: 0n, endBlock: 10n }, part };
    const response = new ViewService().collate(query, [second, first]);
    return viewAnswerCodec.decode(response, { form: "wire" }).formerResults.map(({ code }) => code);
  };
  expect(collateWith(undefined)).toEqual([notFound, notFound]);
  expect(collateWith(await queryStore(9n, []))).toEqual([notFound, notFound]);
  expect(collateWith(await queryStore(10n, [early]))).toEqual([found, found]);
});
