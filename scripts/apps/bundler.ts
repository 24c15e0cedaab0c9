import { readFileSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { build } from "esbuild";
import {
  type InputOptions,
  type OutputChunk,
  type OutputOptions,
  type Plugin,
  type RolldownOutput,
  rolldown,
} from "rolldown";
import { DISPOSE_SYMBOLS } from "../package/dispose-symbols.ts";
import { oldestBrowsers, readManifest } from "../package/workspace.ts";

/** The bundle directory within the app's output. */
const FOLDER = "files";

/** Matches the module that starts the SDK's default worker. The apps replace that worker with their own. */
const SDK_WORKER = /[/\\]sdk[/\\]src[/\\]worker[/\\]start-worker\.ts$/;
const STARTER = /[/\\]start-worker\.ts$/;

/** Matches the module that opens a Ledger device by default. The wallet's worker uses the page's connection instead. */
const SDK_DEVICE = /[/\\]sdk[/\\]src[/\\]ledger-device[/\\]default-connect\.ts$/;

/** Matches the libraries that only users of a Ledger device need. The service worker does not download them up front. */
const ON_DEMAND = /[/\\]node_modules[/\\](?:@ledgerhq|buffer)[/\\]/;

/** Matches the worker's entry point in a module that starts a worker. */
const PROGRAM = /new URL\("(\.[^"]+\.ts)", import\.meta\.url\)/;

/**
 * Drops Preact from workers that do not use it. They share modules with the page, and Preact's side effects, which only
 * set up rendering, would otherwise keep it in their bundles.
 */
const WORKER_OPTIONS: InputOptions = {
  treeshake: { moduleSideEffects: [{ test: /[/\\]node_modules[/\\]@?preact[/\\]/, sideEffects: false }] },
};

export interface BundledPage {
  /** The entry script. All paths are relative to the app's output directory. */
  readonly script: string;
  readonly sheet: string;
  /** The chunks that the entry script imports statically. */
  readonly imports: readonly string[];
}

/**
 * Bundles an app for browsers, using esbuild for styles and Rolldown for scripts. Rolldown keeps a page's initial
 * chunks limited to the code that the page needs. With esbuild, they would also include code from the same packages
 * that only lazy chunks use.
 */
export class Bundler {
  /** The output files by path. Each name includes a content hash. */
  readonly files = new Map<string, Uint8Array | string>();
  /** The input files, relative to the repository root. */
  readonly inputs = new Set<string>();
  readonly #root: string;
  readonly #target: string[];

  /** @param root The repository root. */
  constructor(root: string) {
    this.#root = root;
    this.#target = oldestBrowsers(readManifest(root));
  }

  /** Bundles a page. Like all entry paths, `entry` is relative to the repository root. */
  async bundlePage(entry: string): Promise<BundledPage> {
    const styles: string[] = [];
    const output = await this.#bundle(entry, [collectStyles(styles)]);
    const [{ fileName: script, imports }] = output;
    return { script, sheet: await this.#bundleStyles(styles), imports };
  }

  /** Bundles a worker and returns its script's path in the output directory. */
  async bundleWorker(entry: string, define: Readonly<Record<string, string>> = {}): Promise<string> {
    const [{ fileName }] = await this.#bundle(entry, [], define, WORKER_OPTIONS);
    return fileName;
  }

  async #bundle(
    entry: string,
    plugins: Plugin[],
    define = {},
    options: InputOptions = {},
  ): Promise<RolldownOutput["output"]> {
    const input = join(this.#root, entry);
    const bundle = await rolldown({
      ...options,
      cwd: this.#root,
      input,
      preserveEntrySignatures: "allow-extension",
      platform: "browser",
      transform: { target: this.#target, define },
      plugins: [this.#programs(), withoutDefaultDevice(), ...plugins],
      // A plugin bundles the workers, so slow plugins are expected.
      checks: { pluginTimings: false },
    });
    const names = `${FOLDER}/[name]-[hash].js`;
    const settings: OutputOptions = {
      format: "esm",
      minify: true,
      comments: false,
      // Define the dispose symbols in every chunk that uses them, because shared chunks run before the entry script
      // that imports them.
      banner: ({ modules }) =>
        Object.values(modules).some(({ code }) => /dispose/i.test(code ?? "")) ? DISPOSE_SYMBOLS : "",
      entryFileNames: names,
      chunkFileNames: ({ moduleIds }) =>
        moduleIds.some((id) => ON_DEMAND.test(id)) ? `${FOLDER}/on-demand-[name]-[hash].js` : names,
    };
    let { output } = await bundle.generate(settings);
    if (output[0].imports.length > 1) {
      // Gzip compresses one file better than many small ones. The entry module stays separate, because it can await a
      // lazy chunk that imports the shared code.
      const initial = listInitialModules(output);
      const test = (id: string) => id !== input && initial.has(id);
      const codeSplitting = { includeDependenciesRecursively: false, groups: [{ name: "startup", test }] };
      ({ output } = await bundle.generate({ ...settings, codeSplitting }));
    }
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

  /** Returns a plugin that bundles each worker into its own file and rewrites the worker's URL to match. */
  #programs(): Plugin {
    // A page is generated twice, but each worker needs to be bundled only once.
    const starters = new Map<string, Promise<string>>();
    return {
      name: "programs",
      load: {
        filter: { id: STARTER },
        handler: (path) => {
          if (!starters.has(path)) starters.set(path, this.#loadStarter(path));
          return starters.get(path);
        },
      },
    };
  }

  async #loadStarter(path: string): Promise<string> {
    if (SDK_WORKER.test(path)) {
      return 'export const startWorker = () => Promise.reject(new Error("this app provides its own worker"));';
    }
    const source = readFileSync(path, "utf8");
    const [, program] = PROGRAM.exec(source) ?? [];
    if (program === undefined) throw new Error(`no worker entry point found in ${path}`);
    const file = await this.bundleWorker(relative(this.#root, join(dirname(path), program)));
    return source.replace(program, `./${basename(file)}`);
  }
}

/** Returns the modules that load with the entry. Rolldown's `$initial` tag would also include unused re-exports. */
function listInitialModules(output: RolldownOutput["output"]): ReadonlySet<string> {
  const chunks = new Set([output[0]]);
  for (const { imports } of chunks) {
    for (const part of output) if (part.type === "chunk" && imports.includes(part.fileName)) chunks.add(part);
  }
  return new Set([...chunks].flatMap(({ moduleIds }) => moduleIds));
}

/** Returns a plugin that keeps Ledger's transports out of the worker, which must be a single file. */
function withoutDefaultDevice(): Plugin {
  const code = 'export const connectDefault = () => Promise.reject(new Error("the page opens the device"));';
  return { name: "device", load: { filter: { id: SDK_DEVICE }, handler: () => code } };
}

/** Returns a plugin that extracts style sheets from scripts, in module execution order. */
function collectStyles(styles: string[]): Plugin {
  return {
    name: "styles",
    load: { filter: { id: /\.css$/ }, handler: () => ({ code: "", moduleType: "js" }) },
    buildEnd() {
      styles.length = 0;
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
