/** Updates the table of the Fog sizing page. */
import { writeFileSync } from "node:fs";
import { buildSizingPage, SIZING_PAGE } from "./fog-sizing/page.ts";

writeFileSync(SIZING_PAGE, buildSizingPage());
