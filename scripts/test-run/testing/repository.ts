import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { onTestFinished } from "vitest";

type Files = Readonly<Record<string, string>>;

/** The settings that replace those of the contributor, who may sign commits or have no name configured. */
const GIT_SETTINGS = [
  "user.name=Test",
  "user.email=test@example.com",
  "commit.gpgSign=false",
  "core.hooksPath=none",
];

/** Creates a directory with these files, which is deleted when the current test finishes. */
export function createDirectory(files: Files = {}) {
  const root = realpathSync(mkdtempSync(join(tmpdir(), "changed tests-")));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const write = (contents: Files): void => {
    for (const [path, text] of Object.entries(contents)) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), text);
    }
  };
  write(files);
  return { root, write };
}

/** Creates a temporary Git repository whose `main` branch has one commit with these files. */
export function createRepository(files: Files) {
  const { root, write } = createDirectory();
  // A Git hook that runs the tests sets variables that point to the contributor's own repository.
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("GIT_")));
  const git = (...args: string[]): void => {
    execFileSync("git", [...GIT_SETTINGS.flatMap((setting) => ["-c", setting]), ...args], {
      cwd: root,
      env,
      stdio: "pipe",
    });
  };
  const commit = (contents: Files = {}): void => {
    write(contents);
    git("add", "--all");
    git("commit", "--message", "Change files");
  };
  git("init", "--initial-branch", "main");
  commit(files);
  return { root, write, git, commit };
}
