/** Writes the page of the reference's programs and settings. */
import { writeFileSync } from "node:fs";
import { buildRustProgramsPage, RUST_PROGRAMS_PAGE } from "./rust-programs-page.ts";

writeFileSync(RUST_PROGRAMS_PAGE, buildRustProgramsPage());
