import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as schemas from "@mobilecoin-ts/explorer-api/schemas";
import { expect, test } from "vitest";
import { openApiDocument } from "../../packages/node/explorer-api/src/http/openapi.ts";
import { describeReleases } from "./released.ts";

const FILE = "explorer-openapi.json";

/** Removes the prose from a document, and flattens nested `anyOf` lists, which does not change their meaning. */
function contractOf(json: string) {
  return JSON.parse(json, (name, value) => {
    if (name === "description" || name === "summary" || name === "info") return undefined;
    return name === "anyOf" ? value.flatMap((one: { anyOf?: object[] }) => one.anyOf ?? [one]) : value;
  });
}

describeReleases(
  "the explorer API",
  (directory) => {
    const released = contractOf(readFileSync(join(directory, FILE), "utf8"));

    test("the OpenAPI document has the same routes, parameters and schemas", () => {
      expect(contractOf(JSON.stringify(openApiDocument()))).toMatchObject(released);
    });

    test("an exported JSON Schema includes the components that it refers to", () => {
      const { json, parts } = contractOf(JSON.stringify(schemas.tokenSchema));
      const { Token, ActiveMinting, ActiveMintConfig, SignerSet } = released.components.schemas;
      expect(json).toEqual({ $ref: "#/components/schemas/Token" });
      expect(parts).toMatchObject({ Token, ActiveMinting, ActiveMintConfig, SignerSet });
      expect(Object.keys(parts)).toHaveLength(4);
    });
  },
  FILE,
);
