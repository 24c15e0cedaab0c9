import { type ResolveFnOutput, registerHooks, stripTypeScriptTypes } from "node:module";

/**
 * Loads instrumented sources from memory, and reloads modules on request. Reloading a mutated module and its importers
 * applies mutants in top-level code, and discards results that they cached under another mutant. All other modules stay
 * loaded and optimized.
 */
export class ModuleReloader {
  /** A source that takes precedence over the instrumented one when its module next loads. */
  override: { readonly url: string; readonly source?: string } | undefined;
  readonly #importers = new Map<string, Set<string>>();
  readonly #versions = new Map<string, number>();

  constructor(sources: ReadonlyMap<string, string>) {
    const resolutions = new Map<string, ResolveFnOutput>();
    const scripts = new Map<string, string>();
    registerHooks({
      resolve: (specifier, context, nextResolve) => {
        const parent = removeQuery(context.parentURL ?? "");
        if (!parent.endsWith(".ts")) return nextResolve(specifier, context);
        const key = `${parent} ${specifier} ${context.conditions}`;
        const resolved = resolutions.get(key) ?? nextResolve(specifier, context);
        resolutions.set(key, resolved);
        const url = removeQuery(resolved.url);
        this.#importers.set(url, (this.#importers.get(url) ?? new Set<string>()).add(parent));
        const version = this.#versions.get(url);
        return { ...resolved, url: version ? `${url}?version=${version}` : resolved.url, shortCircuit: true };
      },
      load: (versionedUrl, context, nextLoad) => {
        const url = removeQuery(versionedUrl);
        if (!url.endsWith(".ts")) return nextLoad(versionedUrl, context);
        if (this.override?.url === url && this.override.source !== undefined) {
          return { format: "module", source: stripTypeScriptTypes(this.override.source), shortCircuit: true };
        }
        const source =
          scripts.get(url) ?? stripTypeScriptTypes(sources.get(url) ?? String(nextLoad(url, context).source));
        scripts.set(url, source);
        return { format: "module", source, shortCircuit: true };
      },
    });
  }

  /** Makes the next import evaluate these modules again, and all modules that depend on them. */
  invalidate(urls: Iterable<string>): void {
    const stale = new Set(urls);
    for (const url of stale) {
      this.#versions.set(url, (this.#versions.get(url) ?? 0) + 1);
      for (const importer of this.#importers.get(url) ?? []) stale.add(importer);
    }
  }
}

function removeQuery(url: string): string {
  return url.replace(/\?.*/, "");
}
