/** Records the programs in a release's user documentation, and finds their type errors against this checkout. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, matchesGlob } from "node:path";
import { transformSync } from "esbuild";
import { z } from "zod";
import { createScratchDirectory } from "../../../scripts/release/scratch-directory.ts";
import { USER_PAGES } from "../../../scripts/release/user-docs.ts";
import {
  createProgram,
  linkToSources,
  listPrograms,
  programSchema,
  readCodeBlocks,
  TUTORIAL,
  TUTORIAL_INSERTION_POINT,
} from "../../testkit/docs/programs.ts";

export const PROGRAMS_FILE = "programs.json.zst";

const root = join(import.meta.dirname, "../../..");

/** The contents of source files, by path. */
type Sources = Readonly<Record<string, string>>;

export const recordedProgramsSchema = z.object({
  /** The programs that need only a devnet. */
  runnable: z.array(programSchema),
  /** Those programs, every code block, and the example apps. */
  sources: z.record(z.string(), z.string()),
  /** The errors that the sources already had, because a fragment is incomplete or an app needs other libraries. */
  typeErrors: z.array(z.string()),
});

export function recordPrograms(): z.infer<typeof recordedProgramsSchema> {
  const isUserPage = (path: string) => USER_PAGES.some((pattern) => matchesGlob(path, pattern));
  const [start = "", ...steps] = readCodeBlocks(TUTORIAL);
  const tutorial = start.replace(TUTORIAL_INSERTION_POINT, () => steps.join("\n"));
  const runnable = [
    ...readCodeBlocks("README.md", "js").map((code) => createProgram("README.md", code)),
    createProgram(TUTORIAL, tutorial, false),
    ...listPrograms().filter(({ name }) => isUserPage(name.replace(/ .*/, ""))),
  ];

  const sources: Record<string, string> = {};
  const files = execFileSync("git", ["ls-files"], { cwd: root, encoding: "utf8" }).split("\n");
  for (const path of files.filter((file) => /^examples\/.*\.tsx?$/.test(file)))
    sources[path] = readFileSync(join(root, path), "utf8");
  for (const { name, code } of runnable) sources[`${name.replace(/ .*md/, "").replace(" ", "/")}.ts`] = code;
  for (const page of files.filter(isUserPage)) {
    for (const [index, code] of readCodeBlocks(page, "[jt]sx?").entries()) {
      if (isParsable(code) && !runnable.some((program) => program.code.includes(code)))
        sources[`${page}/block-${index + 1}.tsx`] = code;
    }
  }
  return { runnable, sources, typeErrors: [...findTypeErrors(sources).keys()] };
}

/** The compiler reports no type error while any file has a syntax error. */
function isParsable(code: string): boolean {
  try {
    transformSync(code, { loader: "tsx", logLevel: "silent" });
    return true;
  } catch {
    return false;
  }
}

/** Returns the compiler's messages by their position and code, such as `docs/sdk/send.md.ts(3,10): error TS2305`. */
export function findTypeErrors(sources: Sources): Map<string, string> {
  using scratch = createScratchDirectory(root);
  const compilerOptions = { jsxImportSource: "react", moduleDetection: "force" };
  const config = { extends: join(root, "tsconfig.json"), compilerOptions, include: ["**/*"], exclude: [] };
  writeFileSync(join(scratch.path, "tsconfig.json"), JSON.stringify(config));
  for (const [path, code] of Object.entries(sources)) {
    const file = join(scratch.path, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, linkToSources(code, dirname(file)));
  }

  const tsc = join(root, "node_modules/typescript/bin/tsc");
  const { stdout } = spawnSync(process.execPath, [tsc, "-p", ".", "--pretty", "false"], {
    cwd: scratch.path,
    encoding: "utf8",
  });
  const errors = stdout.matchAll(/^(\S+: error TS\d+): (.*)/gm);
  // The workspace's own sources have errors here, because they use another JSX runtime. `npm test` checks them.
  return new Map(
    Array.from(errors, ([, position = "", message = ""]) => [position, message] as const).filter(
      ([position]) => !position.startsWith("../"),
    ),
  );
}
