import { mkdtempDisposableSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { readUntil, ServiceClient } from "../record-release/clients.ts";
import { createLedger } from "../record-release/ledger-vectors.ts";
import {
  startUnreportedService,
  UNREPORTED_ARCHIVE,
  UNREPORTED_EXPECTED,
  unreportedSchema,
} from "../record-release/unreported-payments.ts";
import { describeReleases, extractArchive } from "./released.ts";

const MINUTE = 60_000;
const WEEK = 7 * 24 * 60 * MINUTE;

afterEach(() => void vi.useRealTimers());

/** Starts a release's service with the date set to `elapsedMs` after the recording. */
async function restartService(released: string, elapsedMs: number) {
  await using parts = new AsyncDisposableStack();
  const { path } = parts.use(mkdtempDisposableSync(join(tmpdir(), "unreported-")));
  extractArchive(released, UNREPORTED_ARCHIVE, path);
  const expected = unreportedSchema.parse(JSON.parse(readFileSync(join(path, UNREPORTED_EXPECTED), "utf8")));
  vi.setSystemTime(expected.stoppedAt + elapsedMs);
  const ledger = createLedger(expected.blocks);
  const service = parts.use(await startUnreportedService(path, ledger));
  await readUntil(async () => service.engine.syncStatus.isSynced, Boolean);
  return Object.assign(parts.move(), expected, { ledger, client: new ServiceClient(service.url) });
}

const nameLog = (logId: string) => new RegExp(`RepeatedPayment.*check transaction log ${logId}`);

describeReleases(
  "unreported payments",
  (released) => {
    test("each payment rejects its repeat, and names its log", async () => {
      await using service = await restartService(released, MINUTE);
      for (const { request, logId } of [service.unnamed, service.named])
        await expect(service.client.pay(request)).rejects.toThrow(nameLog(logId));
      expect(service.ledger.proposed).toEqual([]);
    });

    test("until seven days have passed, only the payment that no response has named rejects its repeat", async () => {
      await using service = await restartService(released, WEEK - MINUTE);
      const { client, unnamed, named } = service;
      await expect(client.pay(unnamed.request)).rejects.toThrow(nameLog(unnamed.logId));
      expect(await client.pay(named.request)).not.toBe(named.logId);
    });

    test("after seven days, an equal request is paid", async () => {
      await using service = await restartService(released, WEEK);
      const { request, logId } = service.unnamed;
      expect(await service.client.pay(request)).not.toBe(logId);
    });
  },
  UNREPORTED_ARCHIVE,
);
