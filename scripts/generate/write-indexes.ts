/** Updates the manual's lists of commands and guides. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildIndexes } from "./indexes.ts";

const root = join(import.meta.dirname, "../..");
for (const [page, text] of await buildIndexes()) writeFileSync(join(root, page), text);
