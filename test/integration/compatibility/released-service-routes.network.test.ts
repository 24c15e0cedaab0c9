import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { findOpenApiBreaks } from "../../../scripts/release/openapi-comparison.ts";
import { fetchServiceDocument } from "../../../scripts/release/service-documents.ts";
import { EXCUSED_ROUTES } from "./excused.ts";
import { PREVIOUS_RELEASE } from "./released.ts";

const FILE = "service-openapi.json";

describe("the wallet service's routes and webhooks of the previous release", () => {
  test("are compatible with the current OpenAPI document, unless an upgrade step excuses a change", async () => {
    const released: unknown = JSON.parse(readFileSync(join(PREVIOUS_RELEASE, FILE), "utf8"));
    const current: unknown = JSON.parse(await fetchServiceDocument("/openapi.json"));
    expect(released).toHaveProperty(["paths", "/deposits"]);
    expect(findOpenApiBreaks(released, current), "see docs/releases.md#http-compatibility").toEqual(
      Object.keys(EXCUSED_ROUTES),
    );
  });
});
