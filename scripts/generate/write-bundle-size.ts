/** Updates the size of the single-file SDK on the benchmarks page. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { BENCHMARKS_PAGE, buildBenchmarksPage, measureSingleFile } from "./bundle-size.ts";

const root = join(import.meta.dirname, "../..");
const path = join(root, BENCHMARKS_PAGE);
const bytes = await measureSingleFile(root);
writeFileSync(path, buildBenchmarksPage(readFileSync(path, "utf8"), bytes));
