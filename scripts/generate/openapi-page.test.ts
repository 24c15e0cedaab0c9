import { expect, test } from "vitest";
import { formatOpenApiPage } from "./openapi-page.ts";

const owner = {
  title: "Owner",
  type: "object",
  properties: { name: { type: "string" } },
  required: ["name"],
};
const pet = { title: "Pet", type: "object", properties: { owner }, required: ["owner"] };

function render(schema: object, tag = "Pets", declaredTag = tag): string {
  const responses = {
    200: { description: "Success", content: { "application/json": { schema } } },
    404: { description: "`A`: One.\n\n`B`: Two.", content: { "application/json": { schema: owner } } },
  };
  const parameters = [
    { name: "limit", in: "query", schema: { type: "integer", minimum: 1, maximum: 9, default: 5 } },
  ];
  const get = { tags: [tag], summary: "Lists pets", security: [{ apiKey: ["read"] }], parameters, responses };
  const document = {
    info: { description: "" },
    tags: [{ name: declaredTag }],
    paths: { "/pets": { get } },
    components: {},
  };
  return formatOpenApiPage("API", "", document);
}

test("a route has its scope, its parameters with their limits, and a row for each error", () => {
  const page = render(pet);
  expect(page).toContain("### `GET /pets`\n\nLists pets.\n\n**Scope:** `read`.");
  expect(page).toContain("| `limit?` | integer | Range: 1 to 9. Default: `5`. |");
  expect(page).toContain("| 404 | `A`: One. |\n| 404 | `B`: Two. |");
});

test("a named schema is shown once, even if only another one uses it", () => {
  const toy = { title: "Toy", type: "object", properties: { size: { type: "integer" } } };
  const withToy = { ...pet, properties: { toy } };
  const page = render({ type: "object", properties: { a: withToy, b: { type: "array", items: withToy } } });
  expect(page).toContain("| `b?` | array of [Pet](#pet) |");
  expect(page.match(/^### \w+|`size\?`/gm)).toEqual(["### Owner", "### Pet", "### Toy", "`size?`"]);
});

test("nested fields and variants have rows, and text cannot break the table", () => {
  const variant = (kind: string) => ({
    type: "object",
    properties: { kind: { const: kind, description: "Either <x> | `<y>`" } },
    required: ["kind"],
  });
  const page = render({
    type: "object",
    properties: { all: { type: "array", items: { anyOf: [variant("a"), variant("b")] } } },
  });
  expect(page).toContain('| `all[].kind` | `"b"` | *Variant 2.* Either &lt;x> \\| `<y>`. |');
});

test("a document that the page would misrepresent is rejected", () => {
  expect(() => render(pet, "Pets", "Toys")).toThrow("does not declare the tag Pets");
  expect(() => render(pet, "Pet")).toThrow("two headings have the anchor #pet");
  expect(() => render({ allOf: [pet] })).toThrow("does not support allOf");
});
