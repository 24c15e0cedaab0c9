import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { renameWithRetrySync } from "@mobilecoin-ts/runtime/internal/rename";
import { Bundler } from "./bundler.ts";
import { renderGuides } from "./guides.ts";
import { licencesOf } from "./licences.ts";
import { HEADERS_FILE, PAGE_POLICY_META } from "./policy.ts";

const root = join(import.meta.dirname, "../..");

export type AppName = "wallet" | "explorer" | "tour";

/** The service worker's file name. It must not change, because browsers request this file to check for updates. */
const SERVICE_WORKER = "service-worker.js";

/**
 * Builds a web app as static files that can be hosted under any path, replacing the contents of `folder`.
 *
 * @returns The input files, relative to the repository root.
 */
export async function buildApp(name: AppName, folder: string): Promise<readonly string[]> {
  const source = `apps/${name}`;
  const bundler = new Bundler(root);
  const { files, inputs } = bundler;
  const { script, sheet, imports } = await bundler.bundlePage(`${source}/src/main.tsx`);
  const readInput = (path: string): Buffer => {
    inputs.add(path);
    return readFileSync(join(root, path));
  };
  const read = (path: string) => readInput(`${source}/${path}`);
  files.set(
    "index.html",
    read("index.html")
      .toString()
      .replace('<meta charset="utf-8" />', `$&\n    ${PAGE_POLICY_META}`)
      .replace('"main.css"', `"${sheet}"`)
      .replace('"main.js"', `"${script}"`)
      // Without preloading, the browser would discover these imports only after parsing the entry script.
      .replace(
        "</head>",
        `${imports.map((path) => `  <link rel="modulepreload" href="${path}" />\n  `).join("")}</head>`,
      ),
  );
  for (const file of readdirSync(join(root, source, "static"))) files.set(file, read(`static/${file}`));
  if (name === "tour") {
    const guides = renderGuides(readInput, sheet);
    for (const [path, content] of guides) files.set(path, content);
  }
  const serviceWorker = `${source}/src/service-worker.ts`;
  if (existsSync(join(root, serviceWorker))) {
    const kept = [...files].map(([path, content]) => [path === "index.html" ? "" : path, hashOf(content)]);
    const program = await bundler.bundleWorker(serviceWorker, { APP_FILES: JSON.stringify(kept) });
    files.set(SERVICE_WORKER, files.get(program) ?? "").delete(program);
  }
  files.set("licences.txt", licencesOf(root, inputs));
  files.set("_headers", HEADERS_FILE);
  write(files, folder);
  return [...inputs];
}

/** Returns a Subresource Integrity hash (https://www.w3.org/TR/SRI/). */
export function hashOf(content: Uint8Array | string): string {
  return `sha256-${createHash("sha256").update(content).digest("base64")}`;
}

function write(files: ReadonlyMap<string, Uint8Array | string>, folder: string): void {
  // Write to a temporary directory and rename it, so that an interrupted run leaves the old build intact.
  const fresh = `${folder}.${process.pid}`;
  for (const [path, content] of files) {
    const file = join(fresh, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content);
  }
  rmSync(folder, { recursive: true, force: true });
  renameWithRetrySync(fresh, folder);
}
