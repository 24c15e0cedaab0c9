/** Loads modules into the project's own compiler, which resolves types on demand and checks nothing else. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { API } from "typescript/unstable/sync";

interface ModuleExport {
  /** Whether the name exists at run time. A class that is exported with `export type` does not. */
  readonly isValue: boolean;
}

export interface TypeProgram extends Disposable {
  /** Returns the exports of one of the program's modules, by name. Throws if the file was not loaded. */
  listExports(file: string): ReadonlyMap<string, ModuleExport>;
}

/** Creates a temporary directory inside the checkout, so that its files can import the installed packages. */
export function createScratchDirectory(root: string): Disposable & { readonly path: string } {
  mkdirSync(join(root, ".state"), { recursive: true });
  const path = mkdtempSync(join(root, ".state", "types-"));
  return { path, [Symbol.dispose]: () => rmSync(path, { recursive: true, force: true }) };
}

/** Starts the compiler on the modules with these absolute paths, with the checkout's compiler options. */
export function openTypeProgram(root: string, files: readonly string[]): TypeProgram {
  using resources = new DisposableStack();
  const config = join(resources.use(createScratchDirectory(root)).path, "tsconfig.json");
  writeFileSync(config, JSON.stringify({ extends: join(root, "tsconfig.json"), files, include: [] }));
  const api = resources.adopt(new API({ cwd: root }), (opened) => opened.close());
  const project = api.updateSnapshot({ openProjects: [config] }).getProject(config);
  if (project === undefined) throw new Error(`the compiler did not load ${config}`);
  const { checker, program } = project;
  const owned = resources.move();
  return {
    listExports(file) {
      const source = program.getSourceFile(file);
      const module = source && checker.getSymbolAtLocation(source);
      const namespace = module && checker.getTypeOfSymbol(module);
      if (module === undefined || namespace === undefined) throw new Error(`${file} is not a loaded module`);
      const values = new Set(checker.getPropertiesOfType(namespace).map(({ name }) => name));
      return new Map(
        checker.getExportsOfModule(module).map(({ name }) => [name, { isValue: values.has(name) }]),
      );
    },
    [Symbol.dispose]: () => owned.dispose(),
  };
}
