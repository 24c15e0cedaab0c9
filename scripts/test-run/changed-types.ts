/** Checks the types of the changed files only. It loads the whole project, so each file gets the same errors as from `tsc`. */
import { readFileSync } from "node:fs";
import { join, posix, relative, resolve } from "node:path";
import { API, type Diagnostic } from "typescript/unstable/async";
import type { Changes } from "./changed-files.ts";

/** Returns the type errors in the modified files and in the files that name a deleted one, or an empty string. */
export async function checkChangedTypes(
  root: string,
  { modified, deleted }: Pick<Changes, "modified" | "deleted">,
): Promise<string> {
  if (![...modified, ...deleted].some((path) => /\.tsx?$/.test(path))) return "";
  const config = join(root, "tsconfig.json");
  const api = new API({ cwd: root });
  try {
    const project = (await api.updateSnapshot({ openProjects: [config] })).getProject(config);
    if (project === undefined) return `the compiler did not load ${config}`;
    const modifiedPaths = new Set(modified.map((path) => resolve(root, path)));
    const deletedNames = deleted.map((path) => `/${posix.basename(path)}"`);
    const namesDeletedFile = (file: string): boolean => {
      const source = deletedNames.length === 0 ? "" : readFileSync(file, "utf8");
      return deletedNames.some((name) => source.includes(name));
    };
    const errors: Diagnostic[] = [];
    for (const file of project.rootFiles) {
      if (!modifiedPaths.has(resolve(file)) && !namesDeletedFile(file)) continue;
      errors.push(
        ...(await project.program.getSyntacticDiagnostics(file)),
        ...(await project.program.getSemanticDiagnostics(file)),
      );
    }
    return errors
      .map((error) => `${formatPosition(root, error)}error TS${error.code}: ${formatMessage(error)}`)
      .join("\n");
  } finally {
    await api.close();
  }
}

function formatPosition(root: string, { fileName, pos }: Diagnostic): string {
  if (fileName === undefined) return "";
  const line = readFileSync(fileName, "utf8").slice(0, pos).split("\n").length;
  return `${relative(root, fileName).replaceAll("\\", "/")}:${line}: `;
}

function formatMessage({ text, messageChain = [] }: Diagnostic): string {
  return [text, ...messageChain.map((cause) => formatMessage(cause).replace(/^/gm, "  "))].join("\n");
}
