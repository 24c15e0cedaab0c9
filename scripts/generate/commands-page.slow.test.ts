import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { buildCommandsPage, COMMANDS_PAGE } from "./commands-page.ts";

const root = join(import.meta.dirname, "../..");

test("the list of commands is current", async () => {
  const text = readFileSync(join(root, COMMANDS_PAGE), "utf8");
  expect(text, `${COMMANDS_PAGE} is out of date; run: npm run generate`).toBe(await buildCommandsPage(root));
});
