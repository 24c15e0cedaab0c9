/** Updates the parts of the landing page that come from the README. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { LANDING_PAGE, root } from "../../.vitepress/pages.ts";
import { buildLandingPage } from "./landing-page.ts";

const path = join(root, LANDING_PAGE);
writeFileSync(
  path,
  buildLandingPage(readFileSync(path, "utf8"), readFileSync(join(root, "README.md"), "utf8")),
);
