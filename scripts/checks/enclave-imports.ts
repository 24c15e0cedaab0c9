/**
 * Enforces the trust boundary in docs/internals/architecture.md. The rule covers enclave code (packages/x/src/enclave) and the
 * files that it imports from its own package. These files must not import host code, packages that need the network or
 * file system, or Node.js built-ins that are not on the allowlist.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { join, posix, relative } from "node:path";
import { importsOf, packagesOf, runtimeBuiltins } from "./layers.ts";

const SCOPE = "@mobilecoin-ts/";

/** The directories in a package's `src` that contain host code. */
const HOST_DIRECTORIES = ["node", "server", "enclave-host"] as const;

const ALLOWED_BUILTINS: ReadonlySet<string> = new Set(["node:crypto"]);

/** This repository's entry points that do not access the network or file system. */
const ALLOWED_ENTRIES: ReadonlySet<string> = new Set(
  [
    "documents",
    "runtime",
    "curve",
    "crypto",
    "wire",
    "account",
    "transaction",
    "ledger",
    "scp",
    "attestation",
    "fog",
    "oblivious",
    "crypto/internal",
    "crypto/internal/bulk-hashing",
    "transaction/internal",
    "transaction/internal/bulk-hashing",
    "attestation/evidence",
    "enclave/trusted",
    "enclave/calls",
    "enclave/declaration",
    "fog-shards/calls",
    "fog-shards/trusted",
  ].map((entry) => SCOPE + entry),
);

/** Libraries that perform only computation. */
const ALLOWED_LIBRARIES = ["@noble/", "@scure/", "cborg"] as const;

/**
 * Returns every violation in `entries` and in the files reachable from them. Paths are relative to the repository root,
 * and `read` returns a file's source.
 */
export function enclaveViolations(entries: readonly string[], read: (path: string) => string): string[] {
  const breaches: string[] = [];
  const seen = new Set(entries);
  for (const path of seen) {
    const source = read(path);
    for (const specifier of [...importsOf(source), ...runtimeBuiltins(source)]) {
      if (!specifier.startsWith(".")) {
        if (!isAllowed(specifier)) breaches.push(`${path} is enclave code and must not import ${specifier}`);
        continue;
      }
      const target = posix.join(posix.dirname(path), specifier);
      if (isHostFile(target))
        breaches.push(`${path} is enclave code and must not import the host file ${target}`);
      // The loop also visits entries that are added while it runs, so transitive imports are checked too.
      else seen.add(target);
    }
  }
  return breaches;
}

function isAllowed(specifier: string): boolean {
  if (isBuiltin(specifier)) return ALLOWED_BUILTINS.has(specifier);
  if (specifier.startsWith(SCOPE)) return ALLOWED_ENTRIES.has(specifier);
  return ALLOWED_LIBRARIES.some((library) => specifier.startsWith(library));
}

function isHostFile(path: string): boolean {
  return HOST_DIRECTORIES.some((host) => path.includes(`/src/${host}/`));
}

/** Returns every violation in the repository. */
export function checkEnclaveImports(root: string): string[] {
  const entries = packagesOf(root)
    .map(({ folder }) => join(root, folder, "src/enclave"))
    .filter((directory) => existsSync(directory))
    .flatMap((directory) => readdirSync(directory, { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile() && entry.name.endsWith(".ts") && !entry.name.endsWith(".test.ts"))
    .map((entry) => relative(root, join(entry.parentPath, entry.name)).replaceAll("\\", "/"));
  return enclaveViolations(entries, (path) => readFileSync(join(root, path), "utf8"));
}
