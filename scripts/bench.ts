/** `npm run bench`: runs one benchmark, or several. */
import { BENCHMARKS } from "./programs/benchmarks.ts";
import { runCatalog } from "./programs/run-catalog.ts";

await runCatalog(BENCHMARKS);
