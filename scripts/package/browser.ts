/**
 * Packages the SDK for browsers. Bundlers resolve worker scripts inconsistently or not at all, so the worker is inlined
 * in the module that starts it. Pages without a bundler get a single file.
 */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { build, type Plugin } from "esbuild";
import { rolldown } from "rolldown";
import { DISPOSE_SYMBOLS } from "./dispose-symbols.ts";

/** The module that starts the worker, relative to the root. */
export const WORKER_STARTER = "packages/wallet/sdk/src/worker/start-worker.ts";
const PAGE_ENTRY = "packages/wallet/sdk/src/worker/index.ts";
const ADDRESS = /new URL\("(\.[^"]+)", import\.meta\.url\)/;

/** Bundles a module into one minified script. Rolldown's output is about 8 KB smaller than esbuild's after gzip. */
export async function bundleScript(
  entry: string,
  target: string | string[],
  format: "esm" | "iife" = "esm",
): Promise<string> {
  await using bundle = await rolldown({
    input: entry,
    platform: "browser",
    transform: { target },
  });
  const { output } = await bundle.generate({
    format,
    minify: true,
    comments: false,
    codeSplitting: false,
    banner: DISPOSE_SYMBOLS,
  });
  return output[0].code;
}

/** Returns the source of the module at `path` with its worker inlined. */
export async function withWorkerInside(path: string, target: string | string[]): Promise<string> {
  const source = readFileSync(path, "utf8");
  const [address, program] = ADDRESS.exec(source) ?? [];
  if (address === undefined || program === undefined) throw new Error(`${path} does not start a worker`);
  const script = await bundleScript(join(dirname(path), program), target);
  const parts = (script.match(PARTS) ?? []).map((part) => `() => ${JSON.stringify(part)}`);
  return `const PROGRAM = [${parts}];\n${PROGRAM_URL}${source.replace(address, "await programUrl()")}`;
}

/**
 * A pattern that splits the worker's source into chunks. Each chunk is small enough for a slow phone to parse between
 * two frames.
 */
const PARTS = /[\s\S]{1,150000}/gu;

/** Code that assembles the worker's source chunk by chunk, yielding to the page between chunks. */
const PROGRAM_URL = `let url;
async function programUrl() {
  const parts = [];
  for (const part of url ? [] : PROGRAM) {
    parts.push(new Blob([part()]));
    await new Promise((resolve) => setTimeout(resolve));
  }
  return (url ??= URL.createObjectURL(new Blob(parts, { type: "text/javascript" })));
}
`;

/** Returns a plugin that inlines the worker in the module that starts it, as the published packages do. */
export function workerInside(target: string | string[]): Plugin {
  return {
    name: "worker-inside",
    setup({ onLoad }) {
      onLoad({ filter: /[/\\]worker[/\\]start-worker\.ts$/ }, async ({ path }) => ({
        loader: "ts",
        contents: await withWorkerInside(path, target),
      }));
    },
  };
}

/** Bundles an entry point into a single file for browsers. */
export async function bundleForPages(entry: string, target: string[]): Promise<Uint8Array> {
  const { outputFiles } = await build({
    bundle: true,
    minify: true,
    platform: "browser",
    format: "esm",
    legalComments: "none",
    banner: { js: DISPOSE_SYMBOLS },
    write: false,
    logLevel: "silent",
    target,
    entryPoints: [entry],
    plugins: [workerInside(target)],
  });
  return outputFiles[0]!.contents;
}

/** Bundles the browser SDK into a single file. */
export function pageFile(root: string, target: string[]): Promise<Uint8Array> {
  return bundleForPages(join(root, PAGE_ENTRY), target);
}
