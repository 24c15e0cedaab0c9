import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** The root of the repository. */
export const ROOT = fileURLToPath(new URL("../../..", import.meta.url));
/** The directory with the output of each process in the last run. */
export const LOGS = join(ROOT, ".state/deployment-test");
/** The directory with the Debian root and npm's cache, which the playbook's machines reuse in every run. */
export const PLAYBOOK_CACHE = join(ROOT, ".state/playbook");
