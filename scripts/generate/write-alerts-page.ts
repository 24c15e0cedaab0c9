/** Writes the general runbook and Fog's. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildAlertPages } from "./alerts-page.ts";

for (const [path, text] of buildAlertPages()) writeFileSync(join(import.meta.dirname, "../..", path), text);
