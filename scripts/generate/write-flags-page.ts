/** Writes the manual's tables of the reference programs' options. */
import { writeFileSync } from "node:fs";
import { buildFlagsPage, FLAGS_PAGE } from "./flags-page.ts";

writeFileSync(FLAGS_PAGE, buildFlagsPage());
