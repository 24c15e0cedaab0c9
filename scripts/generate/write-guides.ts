/** Updates the guides that show an example's files in full. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildGuides } from "./guides.ts";

const root = join(import.meta.dirname, "../..");
for (const [page, text] of buildGuides(root)) writeFileSync(join(root, page), text);
