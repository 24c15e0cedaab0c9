import {
  type Collateral,
  createDevelopmentRoot,
  type DcapEvidence,
  REPORT_BODY_LENGTH,
  SimulatedQuotingEnclave,
} from "@mobilecoin-ts/attestation";
import { MetricsRegistry } from "@mobilecoin-ts/service";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { EnclaveError } from "../error.ts";
import { ReportCache } from "./report-cache.ts";

const HOUR = 3_600_000;
const NO_BYTES = new Uint8Array(0);
const collateral: Collateral = {
  pckCrlIssuerChain: [],
  rootCaCrl: NO_BYTES,
  pckCrl: NO_BYTES,
  tcbInfoIssuerChain: [],
  tcbInfo: "{}",
  qeIdentityIssuerChain: [],
  qeIdentity: "{}",
};

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Sets up a cache with a fake enclave that stores its evidence and a provider that succeeds while `up` is true. */
function parts() {
  const state = {
    up: true,
    outage: new Error("no quotes today"),
    quotes: 0,
    kept: [] as DcapEvidence[],
    pauses: [] as number[],
  };
  const contents = { nonce: new Uint8Array(16), key: new Uint8Array(32), customIdentity: NO_BYTES };
  const options = {
    enclave: {
      newReport: async () => ({ report: Uint8Array.of(1), contents }),
      cacheEvidence: async (evidence: DcapEvidence) => void state.kept.push(evidence),
    },
    provider: {
      quote: async (report: Uint8Array) => {
        state.quotes += 1;
        if (!state.up) throw state.outage;
        return { quote: Uint8Array.of(...report, state.quotes), collateral };
      },
    },
    onFailure: (_: unknown, pauseMs: number) => void state.pauses.push(pauseMs),
  };
  return { state, options };
}

test("obtains evidence at startup and renews it after 18 hours", async () => {
  const { state, options } = parts();
  await using _cache = await ReportCache.start(options);
  expect(state.kept.map(({ quote }) => quote)).toEqual([Uint8Array.of(1, 1)]);
  await vi.advanceTimersByTimeAsync(18 * HOUR);
  expect(state.quotes).toBe(1);
  await vi.advanceTimersByTimeAsync(1000);
  expect(state.kept.map(({ quote }) => quote)).toEqual([Uint8Array.of(1, 1), Uint8Array.of(1, 2)]);
  await vi.advanceTimersByTimeAsync(18 * HOUR);
  expect(state.quotes).toBe(2);
});

test("renews evidence once after a clock that was ahead is corrected", async () => {
  const { state, options } = parts();
  await using _ = await ReportCache.start(options);
  vi.setSystemTime(Date.now() - 3 * HOUR);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(state.kept).toHaveLength(2);
});

test("renews evidence on request and restarts the renewal interval", async () => {
  const { state, options } = parts();
  await using cache = await ReportCache.start(options);
  await vi.advanceTimersByTimeAsync(10 * HOUR);
  await Promise.all([cache.renewNow(), cache.renewNow()]);
  expect(state.kept.map(({ quote }) => quote?.[1])).toEqual([1, 2, 3]);
  await vi.advanceTimersByTimeAsync(10 * HOUR);
  expect(state.quotes).toBe(3);
  state.up = false;
  await expect(cache.renewNow()).rejects.toBe(state.outage);
  state.up = true;
  await cache.renewNow();
  expect(state.kept).toHaveLength(4);
});

test("fails to start if the first quote fails permanently", async () => {
  const { state, options } = parts();
  state.up = false;
  await expect(ReportCache.start(options)).rejects.toMatchObject({
    code: "Evidence",
    message: expect.stringContaining("no quotes today"),
  });
  await vi.advanceTimersByTimeAsync(20 * HOUR);
  expect(state.quotes).toBe(1);
});

test("waits out an outage at startup", async () => {
  const { state, options } = parts();
  state.up = false;
  state.outage = new EnclaveError("Collateral", "busy", { retryAfterMs: 0 });
  const starting = ReportCache.start(options);
  await vi.advanceTimersByTimeAsync(7000);
  expect(state.pauses).toEqual([1000, 2000, 4000, 8000]);
  state.up = true;
  await vi.advanceTimersByTimeAsync(8000);
  await using _cache = await starting;
  expect(state.kept.length).toBe(1);
});

test("can abort the wait for the first evidence", async () => {
  const { state, options } = parts();
  state.up = false;
  state.outage = new EnclaveError("Collateral", "busy", { retryAfterMs: HOUR });
  const stop = new AbortController();
  const starting = ReportCache.start({ ...options, signal: stop.signal });
  const ended = expect(starting).rejects.toMatchObject({ name: "AbortError" });
  await vi.advanceTimersByTimeAsync(5000);
  stop.abort();
  await ended;
  expect(state.quotes).toBe(1);
});

test("keeps the evidence and retries with backoff if a renewal fails", async () => {
  const { state, options } = parts();
  await using _cache = await ReportCache.start(options);
  state.up = false;
  await vi.advanceTimersByTimeAsync(20 * HOUR);
  expect(state.pauses.slice(0, 4)).toEqual([1000, 2000, 4000, 8000]);
  expect(state.pauses.at(-1)).toBe(300_000);
  expect(state.pauses.length).toBeLessThan(40);
  expect(state.kept.length).toBe(1);
  state.up = true;
  await vi.advanceTimersByTimeAsync(300_000);
  expect(state.kept.length).toBe(2);
  const { quotes } = state;
  await vi.advanceTimersByTimeAsync(HOUR);
  expect(state.quotes).toBe(quotes);
});

test("honors a service's retry delay, up to a limit that keeps the evidence from expiring", async () => {
  const { state, options } = parts();
  await using _cache = await ReportCache.start(options);
  state.up = false;
  state.outage = new EnclaveError("Collateral", "busy", { retryAfterMs: 90_000 });
  await vi.advanceTimersByTimeAsync(18 * HOUR + 90_000);
  expect(state.pauses).toEqual([90_000]);
  state.outage = new EnclaveError("Collateral", "busy", { retryAfterMs: 1000 * HOUR });
  await vi.advanceTimersByTimeAsync(1000);
  expect(state.pauses).toEqual([90_000, 6 * HOUR]);
});

test("sends no more requests after it is closed", async () => {
  const { state, options } = parts();
  const cache = await ReportCache.start(options);
  await cache.close();
  await vi.advanceTimersByTimeAsync(40 * HOUR);
  expect(state.quotes).toBe(1);
});

test("reports the collateral's expiry, and ignores clock steps unless the collateral is about to expire", async () => {
  const { state, options } = parts();
  const start = Date.UTC(2020, 0, 1);
  const day = 24 * HOUR;
  vi.setSystemTime(start);
  const authority = await createDevelopmentRoot({ now: new Date() });
  const quoting = new SimulatedQuotingEnclave({
    authority,
    now: () => new Date(start + state.kept.length * 30 * day),
  });
  const provider = { quote: () => quoting.quote(new Uint8Array(REPORT_BODY_LENGTH)) };
  const metrics = new MetricsRegistry({ processMetrics: true });
  const listExpiring = async (days: number) => {
    const pattern = new RegExp(`(?<=collateral",source=")\\w+(?="} ${(start + days * day) / 1000})`, "g");
    return (await metrics.text()).match(pattern)?.sort() ?? [];
  };
  const all = ["issuer_chains", "pck_chain", "pck_crl", "qe_identity", "root_ca_crl", "tcb_info"];
  await using cache = await ReportCache.start({ ...options, provider });
  expect(await listExpiring(30)).toEqual(all);
  vi.setSystemTime(start + 2 * day);
  await vi.advanceTimersByTimeAsync(HOUR / 4);
  expect(state.kept).toHaveLength(1);
  vi.setSystemTime(start + 29.5 * day);
  cache.check();
  await vi.waitFor(async () => expect(await listExpiring(60)).toEqual(all), 30_000);
  await cache.close();
  expect(await listExpiring(60)).toEqual([]);
});
