import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

/** Returns the help text that says where the manual is, or an empty string if the installation has none. */
export function describeManualLocation(): string {
  // This module's depth differs between a clone and the installed package.
  for (let path = fileURLToPath(import.meta.url); path !== dirname(path); path = dirname(path)) {
    const manual = join(path, "docs/operators/README.md");
    if (existsSync(manual))
      return `
Operator manual: ${manual}
Paths that start with docs/ or deploy/ are in ${path}`;
  }
  return "";
}
