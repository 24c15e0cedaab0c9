/** Updates the tables of the Fog sizing page and its model. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildSizingPages } from "./fog-sizing/page.ts";

const root = join(import.meta.dirname, "../..");
for (const [page, text] of buildSizingPages(root)) writeFileSync(join(root, page), text);
