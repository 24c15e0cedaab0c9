import { existsSync } from "node:fs";
import { join } from "node:path";
import {
  DIRECTORY_VARIABLE,
  DOWNLOAD_DIRECTORY,
  findSuppliedDirectory,
} from "../../../test/conformance/upstream/files.ts";
import { SOURCES } from "../../../test/conformance/upstream/sources.ts";
import { checkFiles, downloadFiles, UnreachableError } from "./download.ts";

export interface UpstreamProblem {
  readonly reason: string;
  /** Whether a repository did not respond, as on a machine without network access. */
  readonly isUnreachable: boolean;
}

/** Checks the upstream tier's files, and downloads the missing ones unless a directory is supplied. Returns the first problem. */
export async function prepareUpstreamFiles(signal: AbortSignal): Promise<UpstreamProblem | undefined> {
  const supplied = findSuppliedDirectory();
  if (supplied !== undefined && !existsSync(supplied)) {
    const reason = `${DIRECTORY_VARIABLE} is set to ${supplied}, which does not exist: correct it, or unset it to download the files`;
    return { reason, isUnreachable: false };
  }

  for (const [name, source] of Object.entries(SOURCES)) {
    const directory = join(supplied ?? DOWNLOAD_DIRECTORY, name);
    const problems = checkFiles(source, directory);
    if (problems.size === 0) continue;
    if (supplied !== undefined) {
      const advice = `copy the files from ${source.url} at ${source.commit} without converting their line endings, or unset ${DIRECTORY_VARIABLE} to download them`;
      return { reason: [...problems.values(), advice].join("\n"), isUnreachable: false };
    }

    for (const [path, problem] of problems)
      if (existsSync(join(directory, path))) process.stdout.write(`Replacing ${problem}\n`);
    process.stdout.write(
      `Downloading ${problems.size === 1 ? "1 file" : `${problems.size} files`} from ${source.url} ...\n`,
    );
    try {
      await downloadFiles(source, [...problems.keys()], directory, signal);
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      const isUnreachable = error instanceof UnreachableError;
      const advice = `\ncheck your connection, or set ${DIRECTORY_VARIABLE} to a directory with the files; see test/conformance/README.md`;
      return { reason: error.message + (isUnreachable ? advice : ""), isUnreachable };
    }
  }
  return undefined;
}
