import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";

/** Creates a temporary directory inside the checkout, so that its files can import the installed packages. */
export function createScratchDirectory(root: string): Disposable & { readonly path: string } {
  mkdirSync(join(root, ".state"), { recursive: true });
  const path = mkdtempSync(join(root, ".state", "types-"));
  return { path, [Symbol.dispose]: () => rmSync(path, { recursive: true, force: true }) };
}
