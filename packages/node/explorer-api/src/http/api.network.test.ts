import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { burnAddress } from "@mobilecoin-ts/account";
import { decodeArchiveBlock } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import Ajv from "ajv/dist/2020.js";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type * as Api from "../api-types.ts";
import { Explorer } from "../explorer.ts";
import { FEE_VIEW_KEY, NODE, SampleNode, TOKEN } from "../testing/sample-chain.ts";
import { type Served, serve } from "../testing/serve.ts";
import { openApiDocument } from "./openapi.ts";

let directory: string;
let store: LedgerStore;
let explorer: Explorer;
let served: Served;
let node: SampleNode;
let root: string;

/** Blocks: 0 origin, 1 payment, 2 configuration, 3 mints, 4 burn, 5 mint for the burn address, 6 payment. */
beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "explorer-"));
  store = LedgerStore.open(join(directory, "ledger"), { create: true });
  node = await SampleNode.begin(store);
  node.pay({ fee: 11n });
  node.configure(1000n);
  node.mint(300n);
  node.burn({ value: 20n, tokenId: TOKEN }, "for order 7");
  node.mint(5n, [burnAddress()]);
  node.pay({ fee: 2n ** 63n });
  explorer = await Explorer.open({
    ledger: () => store,
    folder: join(directory, "index"),
    feeViewKey: FEE_VIEW_KEY,
    chainId: "test",
    pollIntervalMs: 5,
    nodes: async () => [
      { responderId: NODE, name: "node0", isReachable: true, blockCount: 7n, phase: "commit" },
    ],
    live: { maxListeners: 1, keepAliveMs: 20 },
  });
  served = await serve(explorer.handle);
  root = served.root;
});

afterAll(async () => {
  await served.close();
  await explorer.close();
  await store.close();
  rmSync(directory, { recursive: true, force: true });
});

const ask = <T>(path: string) => served.ask<T>(path);

test("every response matches the OpenAPI document, with no extra members", async () => {
  const document = JSON.parse(JSON.stringify(openApiDocument()), (_, value) =>
    value?.type === "object" ? { ...value, additionalProperties: false } : value,
  );
  const ajv = new Ajv.default({ strict: true, allErrors: true });
  ajv.addKeyword("components");
  ajv.addSchema({ $id: "api", components: document.components });
  const paths = {
    "/status": ["/status"],
    "/blocks": ["/blocks", "/blocks?limit=2&before=5"],
    "/blocks/{index}": [0, 1, 2, 3, 4, 5, 6].map((index) => `/blocks/${index}`),
    "/search": ["/search?q=3", "/search?q=nothing", `/search?q=${"00".repeat(32)}`],
    "/tokens": ["/tokens"],
    "/tokens/{id}": ["/tokens/0", "/tokens/1"],
    "/tokens/{id}/history": ["/tokens/0/history", "/tokens/1/history"],
    "/tokens/{id}/series": ["/tokens/0/series", "/tokens/1/series?points=2"],
    "/series": ["/series", "/series?points=2&from=1&to=3"],
    "/block-versions": ["/block-versions"],
    "/network": ["/network"],
    "/network/signatures": ["/network/signatures"],
  };
  const described = Object.entries<{ get: { responses: { 200: { content: Record<string, object> } } } }>(
    document.paths,
  ).filter(([, { get }]) => "application/json" in get.responses[200].content);
  expect(described.map(([path]) => path).sort()).toEqual(Object.keys(paths).sort());
  for (const [path, { get }] of described) {
    const { schema } = get.responses[200].content["application/json"] as { schema: object };
    const inApi = JSON.parse(JSON.stringify(schema).replaceAll("#/components", "api#/components"));
    const validate = ajv.compile(inApi);
    for (const example of paths[path as keyof typeof paths]) {
      validate(await ask(example));
      expect(validate.errors, example).toBeNull();
    }
  }
});

test("returns a complete block, and its archive file verifies", async () => {
  const block = await ask<Api.Block>("/blocks/4");
  expect(block.burns).toMatchObject([
    { amount: { tokenId: "1", value: "20" }, memo: { kind: "burnRedemption", text: "for order 7" } },
  ]);
  expect(block.fees).toEqual([{ tokenId: "0", value: "7" }]);
  expect(block.outputs.map(({ purpose }) => purpose)).toEqual([null, "fee", "burn"]);
  expect(block.signatures).toMatchObject([{ source: "ledger", isValid: true, node: NODE }]);
  expect(block.metadata).toMatchObject([{ node: NODE, isValid: true, evidence: { kind: "dcap" } }]);
  const archive = await fetch(`${root}/blocks/4/archive`);
  const data = decodeArchiveBlock(new Uint8Array(await archive.arrayBuffer()));
  expect(data).toEqual(store.blockData(4n));
});

test("a mint identifies its output, including a mint to the burn address", async () => {
  const { mints, outputs } = await ask<Api.Block>("/blocks/5");
  expect(mints[0]?.outputPublicKey).toBe(outputs[0]?.publicKey);
  expect(outputs[0]?.purpose).toBe("burn");
});

test("tokens report their supply and remaining mint limit", async () => {
  expect(await ask("/tokens/1")).toMatchObject({
    ...{ symbol: "eUSD", minted: "305", burned: "25", supply: "280", mintCount: "2", burnCount: "2" },
    minting: { sinceBlock: "2", minted: "305", left: "1695", configs: [{ minted: "305", left: "695" }] },
  });
  const { events, next } = await ask<Api.TokenHistory>("/tokens/1/history?limit=3");
  expect(events.map(({ kind, blockIndex }) => `${kind} ${blockIndex}`)).toEqual([
    "burn 5",
    "mint 5",
    "burn 4",
  ]);
  expect(next).toBe("2");
  const { points } = await ask<Api.TokenSeries>("/tokens/1/series?points=3");
  expect(points.map(({ supply }) => supply)).toEqual(["0", "280", "280"]);
});

test("a series sums to the chain's totals for any number of points", async () => {
  for (const points of [2, 3, 100]) {
    const { spans } = await ask<Api.ChainSeries>(`/series?points=${points}`);
    expect(spans.length).toBe(Math.min(points, 7));
    const outputs = spans.reduce((sum, { outputCount }) => sum + Number(outputCount), 0);
    expect(`${outputs}`).toBe((await ask<Api.Status>("/status")).outputCount);
    const fees = spans.flatMap((span) => span.fees ?? []).reduce((sum, { value }) => sum + BigInt(value), 0n);
    expect(fees).toBe(11n + 7n + 2n ** 63n);
  }
});

describe("search", () => {
  const found = async (query: string) =>
    (await ask<Api.SearchAnswer>(`/search?q=${encodeURIComponent(query)}`)).results.map(
      ({ by, blockIndex }) => `${by} ${blockIndex}`,
    );

  test("finds blocks, outputs and key images by any identifier", async () => {
    const { header, outputs, keyImages } = await ask<Api.Block>("/blocks/1");
    expect(await found(header.id)).toEqual(["id 1"]);
    expect(await found(header.contentsHash)).toEqual(["contentsHash 1"]);
    expect(await found(outputs[1]!.publicKey)).toEqual(["publicKey 1"]);
    expect(await found(outputs[1]!.targetKey)).toEqual(["targetKey 1"]);
    expect(await found(keyImages[0]!)).toEqual(["keyImage 1"]);
    expect(await found("6")).toEqual(["index 6"]);
    expect(await found("7")).toEqual([]);
  });

  test("finds keys as the wallet service and the offline signer encode them", async () => {
    const { outputs, keyImages } = await ask<Api.Block>("/blocks/1");
    const { publicKey, targetKey } = outputs[1]!;
    for (const [by, key] of Object.entries({ publicKey, targetKey, keyImage: keyImages[0]! })) {
      const bytes = [...Buffer.from(key, "hex")];
      for (const text of [
        `0a20${key}`,
        Buffer.from(`0a20${key}`, "hex").toString("base64"),
        `[${bytes.join(", ")}]`,
      ])
        expect(await found(text), text).toEqual([`${by} 1`]);
      for (const text of [`0b20${key}`, `0a2000${key}`, `[${bytes.map((byte) => byte + 256)}]`])
        expect(await found(text), text).toEqual([]);
    }
  });

  test("accepts commonly pasted formats", async () => {
    const { id } = (await ask<Api.Block>("/blocks/3")).header;
    const bytes = Buffer.from(id, "hex");
    const groups = id.match(/.{4}/g)!.join(" ");
    for (const text of [
      id.toUpperCase(),
      `0x${id}`,
      ` ${groups}\n`,
      `"${id}"`,
      bytes.toString("base64"),
      bytes.toString("base64url"),
    ]) {
      expect(await found(text), text).toEqual(["id 3"]);
    }
    expect(await found("#3")).toEqual(["index 3"]);
  });
});

describe("over HTTP", () => {
  test("final responses are cacheable forever, and others must be revalidated", async () => {
    const final = await fetch(`${root}/blocks/3`);
    expect(final.headers.get("cache-control")).toContain("immutable");
    const fresh = await fetch(`${root}/status`);
    expect(fresh.headers.get("cache-control")).toBe("no-cache");
    const revalidated = await fetch(`${root}/status`, {
      headers: { "if-none-match": fresh.headers.get("etag")! },
    });
    expect(revalidated.status).toBe(304);
  });

  test.each([
    ["/blocks/99", 404, { code: "NotFound" }],
    ["/blocks/x", 400, { code: "InvalidParameter", parameter: "index" }],
    ["/blocks?limit=201", 400, { parameter: "limit" }],
    ["/blocks?limt=20", 400, { parameter: "limt" }],
    ["/tokens/5", 404, { code: "NotFound" }],
    ["/blocks/1/archive?source=nobody", 404, {}],
    [`/search?q=${"a".repeat(257)}`, 400, { parameter: "q" }],
    ["/nothing", 404, {}],
  ])("%s is rejected with the reason", async (path, status, error) => {
    const response = await fetch(root + path);
    expect(response.status).toBe(status);
    expect(await response.json()).toMatchObject({ error: { message: expect.any(String), ...error } });
  });

  test("rejects writes, and leaves other paths to other handlers", async () => {
    expect((await fetch(`${root}/status`, { method: "POST", body: "{}" })).status).toBe(405);
    expect((await fetch(root.replace("/api/v1", "/index.html"))).status).toBe(410);
  });
});

test("streams new blocks, resuming after the last one seen", async () => {
  const controller = new AbortController();
  const { signal } = controller;
  const response = await fetch(`${root}/events`, { headers: { "last-event-id": "4" }, signal });
  const events = response.body!.pipeThrough(new TextDecoderStream()).getReader();
  let text = "";
  const readUntil = async (expected: string) => {
    while (!text.includes(expected)) {
      const { done, value } = await events.read();
      if (done) throw new Error(`the stream ended before ${JSON.stringify(expected)}`);
      text += value;
    }
  };
  await readUntil("id: 6\n");
  expect(text).toContain("id: 5\n");
  expect(text).not.toContain("id: 4\n");
  await readUntil("\n:\n");
  node.pay();
  await readUntil("id: 7\n");
  const second = await fetch(`${root}/events`);
  expect(second.status).toBe(503);
  expect(await second.json()).toMatchObject({ error: { code: "TooManyListeners" } });
  controller.abort();
});
