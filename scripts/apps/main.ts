/** `npm run apps` builds the web wallet and the explorer into `dist/apps/` for any static host. */
import { cpSync, mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { PAGES_FOLDER } from "./make-pages.ts";

const root = join(import.meta.dirname, "../..");
const target = join(root, "dist/apps");
rmSync(target, { recursive: true, force: true });
mkdirSync(target, { recursive: true });
// The tour is left out, because it works only on a devnet.
for (const name of ["wallet", "explorer"])
  cpSync(join(PAGES_FOLDER, name), join(target, name), { recursive: true });
process.stdout.write(
  "Built dist/apps/wallet and dist/apps/explorer. See docs/operators/static-hosting.md for hosting instructions.\n",
);
