/** Updates the manual's list of commands. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildCommandsPage, COMMANDS_PAGE } from "./commands-page.ts";

const root = join(import.meta.dirname, "../..");
writeFileSync(join(root, COMMANDS_PAGE), await buildCommandsPage(root));
