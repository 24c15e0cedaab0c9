import { create, type DescField, type DescMessage, toBinary } from "@bufbuild/protobuf";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { memoryStore } from "@mobilecoin-ts/sdk";
import { validate } from "@mobilecoin-ts/service/http";
import { txPrefixCodec } from "@mobilecoin-ts/transaction";
import { TxPrefixSchema } from "@mobilecoin-ts/wire/gen/external_pb";
import { expect, test } from "vitest";
import { z } from "zod";
import { ScriptedEngine } from "../testing/scripted-engine.ts";
import { METHODS_V2 } from "./json-rpc/methods-v2.ts";
import { decoded } from "./json-rpc/models/encoded.ts";
import { METHODS_V1 } from "./json-rpc/v1/methods-v1.ts";
import { parseParams } from "./json-rpc/values/parameters.ts";
import { GRPC_CALLS } from "./mobilecoind/calls/all-calls.ts";
import { GATEWAY_ROUTES } from "./mobilecoind/json/gateway.ts";
import { Mobilecoind } from "./mobilecoind/mobilecoind.ts";
import { ROUTES } from "./rest/routes.ts";
import { findOversizedList, limitSize, MAX_BLOCKS } from "./shared/request-limits.ts";

/** Returns whether each collection in a schema has a limit, by its path. */
function listCollections(node: unknown, path: string): [path: string, isLimited: boolean][] {
  if (typeof node !== "object" || node === null) return [];
  if (!(node instanceof z.ZodType))
    return Object.entries(node).flatMap(([key, member]) => listCollections(member, `${path}.${key}`));
  const children = Object.values(node.def).flatMap((child) => listCollections(child, path));
  const isOpenTuple = node instanceof z.ZodTuple && node.def.rest !== null;
  if (!isOpenTuple && !["array", "record", "map", "set", "lazy"].includes(node.def.type)) return children;
  const { maxItems, maxProperties } = node.meta() ?? {};
  return [[path, Number.isFinite(maxItems ?? maxProperties)], ...children];
}

test.for([
  ["JSON-RPC v1", METHODS_V1.map(({ name, params }) => [name, params] as const)],
  ["JSON-RPC v2", METHODS_V2.map(({ name, params }) => [name, params] as const)],
  ["the HTTP routes", ROUTES.map(({ name, request }) => [name, request] as const)],
  ["the JSON gateway", GATEWAY_ROUTES.map(({ path, body }) => [path, body] as const)],
] as const)("every list in a request of %s has a limit", ([, requests]) => {
  const collections = requests.flatMap(([name, schema]) => listCollections(schema, name));
  expect(collections.length).toBeGreaterThan(5);
  expect(collections.filter(([, isLimited]) => !isLimited)).toEqual([]);
});

test("the search finds a nested list without a limit", () => {
  const inner = z.object({ b: z.array(z.string()).transform(String).nullish() });
  expect(listCollections(z.object({ a: limitSize(z.array(inner), 1) }), "")).toEqual([
    [".a", true],
    [".a.b", false],
  ]);
});

test("a collection is counted before its items are parsed", () => {
  const list = limitSize(z.array(z.string()), 2);
  expect(validate(list, ["a", "b"])).toEqual(["a", "b"]);
  expect(() => validate(list, [1, 2, 3])).toThrow("must have at most 2 items, got 3");
  const record = limitSize(z.record(z.string(), z.string()), 1);
  expect(() => validate(record, { a: 1, b: 2 })).toThrow("must have at most 1 items, got 2");
});

/** Returns the path of fields to each list or map in a message. */
function listRepeatedFields(message: DescMessage): DescField[][] {
  return message.fields.flatMap((field) => [
    ...(field.fieldKind === "list" || field.fieldKind === "map" ? [[field]] : []),
    ...(field.message === undefined ? [] : listRepeatedFields(field.message).map((path) => [field, ...path])),
  ]);
}

/** Returns a message with `count` items at the end of a path. */
function fillMessage([field, ...rest]: readonly DescField[], count: number): Record<string, unknown> {
  if (field === undefined) return {};
  const item = field.message === undefined ? 0n : create(field.message, fillMessage(rest, count));
  const items = Array(rest.length === 0 ? count : 1).fill(item);
  const value = field.fieldKind === "list" ? items : field.fieldKind === "map" ? { ...items } : item;
  return field.oneof === undefined
    ? { [field.localName]: value }
    : { [field.oneof.localName]: { case: field.localName, value } };
}

test("every list in a gRPC request has a limit, which admits a valid transaction", () => {
  const paths = GRPC_CALLS.flatMap(({ method }) => listRepeatedFields(method.input));
  expect(paths.length).toBeGreaterThan(40);
  for (const path of paths) {
    const check = (count: number) => findOversizedList(create(path[0]!.parent, fillMessage(path, count)));
    expect(check(MAX_BLOCKS + 1), path.join()).toContain(`${path.at(-1)!.name} must have at most`);
    expect(check(32), path.join()).toBeUndefined();
  }
  expect(GRPC_CALLS.filter(({ method }) => method.methodKind !== "unary")).toEqual([]);
});

test("mobilecoind rejects a long list or a large sample before it uses the engine", async () => {
  const { client } = new Mobilecoind({ engine: new ScriptedEngine(memoryStore()).engine, chainId: "local" });
  await expect(client.getMembershipProofs({ indices: Array(2_001).fill(1n) })).rejects.toThrow(
    "[invalid_argument] indices must have at most 2000 items, got 2001",
  );
  await expect(client.getMixins({ numMixins: 1_001n })).rejects.toThrow("must be at most 1000, got 1001");
  const tx = { prefix: { inputs: [{ ring: Array(33).fill({}) }] } };
  await expect(client.submitTx({ txProposal: { tx } })).rejects.toThrow(
    "tx_proposal.tx.prefix.inputs[0].ring must have at most 32 items, got 33",
  );
});

test("the lists in a hex-encoded message have limits", () => {
  const parse = (count: number) => {
    const prefix = create(TxPrefixSchema, { inputs: Array(count).fill({}) });
    return parseParams(decoded(txPrefixCodec, 1024), bytesToHex(toBinary(TxPrefixSchema, prefix)));
  };
  expect(parse(32).inputs).toHaveLength(32);
  expect(() => parse(33)).toThrow("inputs must have at most 32 items, got 33");
});
