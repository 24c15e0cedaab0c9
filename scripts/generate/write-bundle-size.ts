/** Updates the size of the single-file SDK on the performance page. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildPerformancePage, measureSingleFile, PERFORMANCE_PAGE } from "./bundle-size.ts";

const root = join(import.meta.dirname, "../..");
const path = join(root, PERFORMANCE_PAGE);
const bytes = await measureSingleFile(root);
writeFileSync(path, buildPerformancePage(readFileSync(path, "utf8"), bytes));
