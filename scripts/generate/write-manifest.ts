/** Copies the commands and dependencies of all packages to the root manifest. */
import { join } from "node:path";
import { updateRootManifest } from "../package/manifests.ts";

updateRootManifest(join(import.meta.dirname, "../.."));
