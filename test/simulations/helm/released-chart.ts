import { execFileSync } from "node:child_process";
import { type DisposableTempDir, mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ROOT } from "../deployment/paths.ts";

/** Returns a temporary directory with the chart of a commit. */
export function extractChart(commit: string): DisposableTempDir {
  const directory = mkdtempDisposableSync(join(tmpdir(), "helm-chart-"));
  const input = execFileSync("git", ["archive", `${commit}:deploy/helm`], { cwd: ROOT });
  execFileSync("tar", ["--extract", "--directory", directory.path], { input });
  return directory;
}
