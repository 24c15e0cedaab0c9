import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { findOpenApiBreaks } from "../../scripts/release/openapi-comparison.ts";
import { fetchServiceDocument } from "../../scripts/release/service-documents.ts";
import { describeReleases } from "./released.ts";

const FILE = "service-openapi.json";

describeReleases(
  "the wallet service's routes and webhooks",
  (directory) => {
    test("are compatible with the current OpenAPI document", async () => {
      const released: unknown = JSON.parse(readFileSync(join(directory, FILE), "utf8"));
      const current: unknown = JSON.parse(await fetchServiceDocument("/openapi.json"));
      expect(released).toHaveProperty(["paths", "/deposits"]);
      expect(findOpenApiBreaks(released, current), "see docs/releases.md#http-compatibility").toEqual([]);
    });
  },
  FILE,
);
