import { readFileSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { build } from "esbuild";
import { type OutputChunk, type Plugin, type RolldownOutput, rolldown } from "rolldown";
import { DISPOSE_SYMBOLS } from "../package/dispose-symbols.ts";
import { oldestBrowsers, readManifest } from "../package/workspace.ts";

/** Where bundles go in the app's folder. */
const FOLDER = "files";

/** The worker that the SDK has for pages which give it none; apps here do. */
const WORKER_OF_SDK = /[/\\]sdk[/\\]src[/\\]worker[/\\]start-worker\.ts$/;
const STARTER = /[/\\]start-worker\.ts$/;

/** In a module that starts a worker: the worker's program. */
const PROGRAM = /new URL\("(\.[^"]+\.ts)", import\.meta\.url\)/;

export interface BundledPage {
  /** Paths in the app's folder. */
  readonly script: string;
  readonly sheet: string;
  /** Of the scripts that the first one cannot do without. */
  readonly imports: readonly string[];
}

/**
 * Bundles the parts of an app for browsers. Scripts are bundled by Rolldown, which loads with a page only what the page uses, where esbuild
 * adds all that any later part uses of the same packages; styles by esbuild.
 */
export class Bundler {
  /** What was made, by its path in the app's folder; the hash of its content is in each name. */
  readonly files = new Map<string, Uint8Array | string>();
  /** All files that went in, by their paths from the root. */
  readonly inputs = new Set<string>();
  readonly #root: string;
  readonly #target: string[];

  /** @param root of the repository */
  constructor(root: string) {
    this.#root = root;
    this.#target = oldestBrowsers(readManifest(root));
  }

  /** @param entry path from the root, as all here */
  async bundlePage(entry: string): Promise<BundledPage> {
    const styles: string[] = [];
    const output = await this.#bundle(entry, [collectStyles(styles)]);
    const [{ fileName: script, imports }] = output;
    return { script, sheet: await this.#bundleStyles(styles), imports };
  }

  /** @returns path of the script in the app's folder */
  async bundleWorker(entry: string, define: Readonly<Record<string, string>> = {}): Promise<string> {
    const [{ fileName }] = await this.#bundle(entry, [], define);
    return fileName;
  }

  async #bundle(entry: string, plugins: Plugin[], define = {}): Promise<RolldownOutput["output"]> {
    const bundle = await rolldown({
      cwd: this.#root,
      input: join(this.#root, entry),
      platform: "browser",
      transform: { target: this.#target, define },
      plugins: [this.#programs(), ...plugins],
      // Programs are bundled by a plugin, which takes its time.
      checks: { pluginTimings: false },
    });
    const names = `${FOLDER}/[name]-[hash].js`;
    const { output } = await bundle.generate({
      format: "esm",
      minify: true,
      comments: false,
      // Shared chunks run before the entry that imports them, so every chunk that uses the symbols defines them.
      banner: ({ modules }) =>
        Object.values(modules).some(({ code }) => /dispose/i.test(code ?? "")) ? DISPOSE_SYMBOLS : "",
      entryFileNames: names,
      chunkFileNames: names,
    });
    await bundle.close();
    const chunks = output.filter((part): part is OutputChunk => part.type === "chunk");
    for (const { fileName, code, moduleIds } of chunks) {
      this.files.set(fileName, code);
      for (const path of moduleIds) this.#note(path);
    }
    return output;
  }

  async #bundleStyles(paths: readonly string[]): Promise<string> {
    const { outputFiles, metafile } = await build({
      absWorkingDir: this.#root,
      stdin: {
        contents: paths.map((path) => `@import ${JSON.stringify(path)};`).join("\n"),
        loader: "css",
        resolveDir: this.#root,
      },
      bundle: true,
      minify: true,
      write: false,
      metafile: true,
      target: this.#target,
      legalComments: "none",
      outdir: ".",
      entryNames: `${FOLDER}/main-[hash]`,
      assetNames: `${FOLDER}/[name]-[hash]`,
      loader: { ".woff2": "file" },
    });
    const names = Object.keys(metafile.outputs);
    for (const [i, name] of names.entries()) this.files.set(name, outputFiles[i]!.contents);
    for (const path of Object.keys(metafile.inputs)) this.#note(path);
    return names.find((name) => name.endsWith(".css")) ?? "";
  }

  #note(path: string): void {
    const inside = relative(this.#root, join(path.startsWith(this.#root) ? "" : this.#root, path));
    if (!inside.startsWith("<") && !inside.includes("\0")) this.inputs.add(inside.replaceAll("\\", "/"));
  }

  /** Modules that start workers name a program's source: it becomes a file of its own, and has its name there. */
  #programs(): Plugin {
    return {
      name: "programs",
      load: {
        filter: { id: STARTER },
        handler: async (path) => {
          if (WORKER_OF_SDK.test(path)) {
            return 'export const startWorker = () => Promise.reject(new Error("this app has a worker of its own"));';
          }
          const source = readFileSync(path, "utf8");
          const [, program] = PROGRAM.exec(source) ?? [];
          if (program === undefined) throw new Error(`${path} names no program`);
          const file = await this.bundleWorker(relative(this.#root, join(dirname(path), program)));
          return source.replace(program, `./${basename(file)}`);
        },
      },
    };
  }
}

/** Takes the style sheets out of scripts, in the order in which their modules run. */
function collectStyles(styles: string[]): Plugin {
  return {
    name: "styles",
    load: { filter: { id: /\.css$/ }, handler: () => ({ code: "", moduleType: "js" }) },
    buildEnd() {
      const seen = new Set<string>();
      const walk = (id: string): void => {
        if (seen.has(id)) return;
        seen.add(id);
        const module = this.getModuleInfo(id);
        for (const imported of [...(module?.importedIds ?? []), ...(module?.dynamicallyImportedIds ?? [])]) {
          walk(imported);
        }
        if (id.endsWith(".css")) styles.push(id);
      };
      for (const id of this.getModuleIds()) if (this.getModuleInfo(id)?.isEntry) walk(id);
    },
  };
}
