import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { openApiDocument } from "../../../packages/node/explorer-api/src/http/openapi.ts";
import { findOpenApiBreaks } from "../../../scripts/release/openapi-comparison.ts";
import { PREVIOUS_RELEASE } from "./released.ts";

const FILE = "explorer-openapi.json";

/** The prose, and the lists that may grow, which `findOpenApiBreaks` compares. */
const OMITTED = ["description", "summary", "info", "required", "enum"];

/** Returns the parts of a document that must not change, in a form that does not depend on order or nesting. */
function contractOf(json: string) {
  return JSON.parse(json, (name, value) => {
    if (OMITTED.includes(name)) return undefined;
    if (name === "parameters")
      return Object.fromEntries(value.map((one: { name: string }) => [one.name, one]));
    return name === "anyOf" ? value.flatMap((one: { anyOf?: object[] }) => one.anyOf ?? [one]) : value;
  });
}

describe("the explorer API of the previous release", () => {
  const document = readFileSync(join(PREVIOUS_RELEASE, FILE), "utf8");
  const released = contractOf(document);

  test("the OpenAPI document is compatible", () => {
    const breaks = findOpenApiBreaks(JSON.parse(document), openApiDocument());
    expect(breaks, "see docs/releases.md#http-compatibility").toEqual([]);
  });

  test("the OpenAPI document keeps its component names, patterns and limits", () => {
    expect(contractOf(JSON.stringify(openApiDocument()))).toMatchObject(released);
  });
});
