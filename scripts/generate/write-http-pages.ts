/** Writes the reference pages of the wallet service's and the explorer's HTTP APIs. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildHttpPages } from "./http-pages.ts";

const root = join(import.meta.dirname, "../..");
for (const [page, text] of buildHttpPages()) writeFileSync(join(root, page), text);
