import { ed25519PublicKey, ed25519Sign, utf8 } from "@mobilecoin-ts/crypto";
import { type Clock, systemClock } from "@mobilecoin-ts/runtime";
import { expect, test, vi } from "vitest";
import type { NetworkFacts } from "./service-facts.ts";
import { createTokenMetadataReader } from "./token-metadata.ts";

const SEED = new Uint8Array(32).fill(1);
const SIGNATURE = new Uint8Array(ed25519Sign(SEED, utf8("{}")));
const SIGNED = async (url: string) => new Response(url.endsWith(".sig") ? SIGNATURE : "{}");

function createReader(respond: typeof SIGNED, facts: Partial<NetworkFacts> = {}, sleep?: Clock["sleep"]) {
  const clock = { time: 0, now: () => clock.time, sleep: sleep ?? systemClock.sleep };
  const fetch = vi.fn(respond);
  const network = { chainId: "main", peers: [], txSources: [], ...facts };
  return {
    clock,
    fetch,
    read: createTokenMetadataReader(network, { fetch, clock, signer: ed25519PublicKey(SEED) }),
  };
}

test.for([{ chainId: "local" }, { chainId: "" }, { offline: true }])(
  "fetches nothing for %o",
  async (facts) => {
    const { read, fetch } = createReader(SIGNED, facts);
    await expect(read()).rejects.toMatchObject({ code: "Unavailable", retryable: false });
    expect(fetch).not.toHaveBeenCalled();
  },
);

test.for(["main", "test"])("the calls of one hour share a fetch on the chain %s", async (chainId) => {
  const { read, fetch, clock } = createReader(SIGNED, { chainId });
  expect(await Promise.all([read(), read()])).toEqual(Array(2).fill({ verified: true, metadata: "{}" }));
  clock.time = 3_599_999;
  await read();
  expect(fetch).toHaveBeenCalledTimes(2);
  clock.time++;
  await Promise.all([read(), read()]);
  expect(fetch).toHaveBeenCalledTimes(4);
});

test.for([
  ["HTTP status 503", () => new Response("", { status: 503 })],
  ["more than 1048576 bytes", () => new Response(new Uint8Array(1024 * 1024 + 1))],
] as const)("caches the failure %s for a minute", async ([reason, respond]) => {
  const { read, fetch, clock } = createReader(async () => respond());
  await expect(read()).rejects.toThrow(reason);
  fetch.mockImplementation(SIGNED);
  clock.time = 59_999;
  await expect(read()).rejects.toMatchObject({ code: "Unavailable", retryable: true });
  expect(fetch).toHaveBeenCalledTimes(1);
  clock.time++;
  expect((await read()).verified).toBe(true);
});

test("caches a document with an invalid signature for only a minute", async () => {
  const { read, fetch, clock } = createReader(async () => new Response("{}"));
  expect((await read()).verified).toBe(false);
  fetch.mockImplementation(SIGNED);
  expect((await read()).verified).toBe(false);
  clock.time = 60_000;
  expect((await read()).verified).toBe(true);
});

test("stops waiting for a publisher that does not respond", async () => {
  const skip = async (ms: number) => {
    reader.clock.time += ms;
  };
  const reader = createReader(() => new Promise(() => {}), {}, skip);
  await expect(reader.read()).rejects.toThrow("no response within 10 s");
});
