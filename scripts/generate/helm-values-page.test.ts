import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { buildHelmValuesPage, HELM_VALUES_PAGE, VALUES_FILE } from "./helm-values-page.ts";

const page = readFileSync(HELM_VALUES_PAGE, "utf8");

test("the page has the chart's current values", () => {
  expect(page, "docs/reference/helm-values.md is out of date; run: npm run generate").toBe(
    buildHelmValuesPage(),
  );
});

test("the page names every key that the schema accepts", () => {
  const keys = new Set<string>();
  JSON.parse(readFileSync(join(VALUES_FILE, "../values.schema.json"), "utf8"), (key, value: unknown) => {
    if (key === "properties") for (const name of Object.keys(value ?? {})) keys.add(name);
    return value;
  });

  // Helm adds `global`, and Kubernetes documents the fields of tolerations and affinities.
  const external = /^(global|operator|tolerationSeconds|\w+Affinity)$/;
  const missing = [...keys].filter(
    (key) => !external.test(key) && !new RegExp(`[\`.\\s]${key}[\`:]`).test(page),
  );
  expect(keys).toContain("haltAtBlock");
  expect(missing).toEqual([]);
});

test("a section's values get their full names, their defaults and working links", () => {
  const values = [
    "# Fog.",
    "fog:",
    "  # The host. See docs/operators/fog.md#hosts.",
    "  host: a.example",
    "  # A limit.",
    "  # limit:",
  ];
  expect(buildHelmValuesPage(values.join("\n"))).toContain(
    [
      "### `fog.host`",
      "The host. See [docs/operators/fog.md#hosts](../operators/fog.md#hosts).",
      "Default: `a.example`",
      "### `fog.limit`",
      "A limit.",
      "It has no default.",
    ].join("\n\n"),
  );
});

test("a value without a comment is rejected", () => {
  expect(() => buildHelmValuesPage("# Fog.\nfog:\n  # The host.\n  host: a\n  port: 1\n")).toThrow(
    "fog.port has no description",
  );
});

test("a key in a comment's example is not a value", () => {
  const page = buildHelmValuesPage("# The labels:\n#\n# ```yaml\n# sgx:\n#   pool: a\n# ```\nlabels: {}\n");
  expect(page.match(/^## .*/gm)).toEqual(["## `labels`"]);
  expect(page).toContain("```yaml\nsgx:\n  pool: a\n```");
});
