/** Compiles a trusted program to a canonical form, in which comments, formatting and file locations leave no trace. */
import { readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { build, transform } from "esbuild";
import { EnclaveError } from "../error.ts";

/** The modules that a bundle may import at run time. Everything else is inlined. */
const RUNTIME_MODULES = ["node:*"];

/** Defines `require`, which some libraries use to load built-in modules. */
const BANNER =
  'import { createRequire as $createRequire } from "node:module"; const require = $createRequire(import.meta.url);';

const OUTPUT_OPTIONS = {
  target: "node26",
  charset: "utf8",
  legalComments: "none",
  logLevel: "silent",
} as const;

interface CompiledProgram {
  readonly code: Uint8Array;
  /** The absolute paths of all bundled source files. */
  readonly sources: readonly string[];
}

/**
 * Returns a program with all of its imports inlined. A program that is already a bundle is returned unchanged.
 *
 * @throws EnclaveError `Bundle`
 */
export async function compileProgram(entry: string): Promise<CompiledProgram> {
  try {
    if (isBundle(entry)) return { code: readFileSync(entry), sources: [entry] };
    const { text, paths } = await linkProgram(entry);
    // Format the code again, so that stack traces and diffs between bundles are readable.
    const { code } = await transform(await stripComments(text), { ...OUTPUT_OPTIONS, banner: BANNER });
    return {
      code: new TextEncoder().encode(code),
      sources: paths.map((path) => resolve(dirname(entry), path)),
    };
  } catch (cause) {
    const why = cause instanceof Error ? cause.message : "";
    throw new EnclaveError("Bundle", `${entry} could not be bundled: ${why}`, { cause });
  }
}

/** Returns whether a program is already a bundle, as in the published packages. */
export function isBundle(entry: string): boolean {
  return readFileSync(entry).toString("latin1", 0, BANNER.length) === BANNER;
}

/** Removes comments and formatting. Identifiers are not minified, so classes and functions keep their names. */
export async function stripComments(text: string): Promise<string> {
  return (await transform(text, { ...OUTPUT_OPTIONS, minifyWhitespace: true })).code;
}

/** Inlines a program's imports. A `// PATH` line precedes each module. Paths are relative to the entry's directory. */
export async function linkProgram(
  entry: string,
): Promise<{ readonly text: string; readonly paths: readonly string[] }> {
  const { outputFiles, metafile } = await build({
    ...OUTPUT_OPTIONS,
    entryPoints: [entry],
    absWorkingDir: dirname(entry),
    bundle: true,
    write: false,
    metafile: true,
    format: "esm",
    platform: "node",
    external: RUNTIME_MODULES,
    // Shared modules mark code that only hosts need, so that it does not change a measurement.
    dropLabels: ["outsideEnclaves"],
  });
  return { text: outputFiles.map(({ text }) => text).join(""), paths: Object.keys(metafile.inputs) };
}
