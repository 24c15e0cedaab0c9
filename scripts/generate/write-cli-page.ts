/** Writes the CLI reference, and removes the pages of commands that no longer exist. */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildCliPages, CLI_DIRECTORY } from "./cli-page.ts";

const pages = await buildCliPages();
rmSync(CLI_DIRECTORY, { recursive: true, force: true });
mkdirSync(CLI_DIRECTORY);
for (const [name, text] of pages) writeFileSync(join(CLI_DIRECTORY, name), text);
