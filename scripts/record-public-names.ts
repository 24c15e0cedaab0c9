/** Updates the checked-in list of public names. See docs/internals/releasing.md. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { listPublicNames, PUBLIC_NAMES_FILE, readPublicApi } from "./release/public-names.ts";

const root = join(import.meta.dirname, "..");

const names = listPublicNames(readPublicApi(root));
writeFileSync(join(root, PUBLIC_NAMES_FILE), `${names.join("\n")}\n`);
process.stdout.write(`Wrote ${names.length} names to ${PUBLIC_NAMES_FILE}.\n`);
