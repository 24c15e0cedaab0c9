import { expect, test } from "vitest";
import { IngestStatus } from "./ingest-status.ts";

test("an ingest server is ready once it has caught up, and reports later lag only in its position", async () => {
  const state = { isActive: false, isReady: true, keyToResume: undefined, nextBlock: 8n };
  const ledger = { blockCount: 8n, sourceBlocks: 500n, isStalled: false };
  const status = new IngestStatus(state, ledger);
  const check = () => {
    status.update();
    return status.notReadyReason;
  };
  expect([check(), status.chainStatus]).toEqual(["firstSync", undefined]);
  state.isActive = true;
  expect(status.chainStatus?.waitingFor).toBe("ledger");
  ledger.blockCount = 500n;
  expect(check()).toBe("loading");
  state.nextBlock = 500n;
  expect(check()).toBeUndefined();

  Object.assign(ledger, { blockCount: 900n, sourceBlocks: 900n });
  status.awaitsTimestamp = true;
  expect(status.chainStatus).toEqual({ servedBlocks: 500n, sourceBlocks: 900n, waitingFor: "watcher" });
  status.awaitsTimestamp = false;
  await expect(status.database.track(() => Promise.reject(new Error("down")))).rejects.toThrow("down");
  expect(status.chainStatus?.waitingFor).toBe("database");
  state.isReady = false;
  expect(check()).toBe("noOutstandingKey");
});
