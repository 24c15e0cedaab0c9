/** Finds and updates the copies of the version number in manifests, deployment files and installation commands. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";

const NUMBER = String.raw`(?:0|[1-9]\d*)(?:\.(?:0|[1-9]\d*)){2}(?:-(?:alpha|beta|rc)\.(?:0|[1-9]\d*))?`;

/** The files that contain the version, and a pattern for the text that precedes it. */
const LOCATIONS = [
  { files: ["packages/base/runtime/src/version.ts"], prefix: /const VERSION = "/ },
  { files: ["deploy/helm/Chart.yaml"], prefix: /\n(?:version|appVersion): / },
  {
    files: ["package{,-lock}.json", "{apps/*,packages/*,packages/*/*}/package.json"],
    prefix: /"name": "@?mobilecoin-ts(?:\/[\w-]+)?",\s+"version": "|"@mobilecoin-ts\/[\w-]+": "/,
  },
  {
    files: [
      "README.md",
      "{apps/*,examples/*,packages/*,packages/*/*}/README.md",
      "docs/**/*.md",
      "examples/*/package.json",
      "deploy/container/Containerfile*",
      "deploy/{helm,shop}/**/*.yaml",
    ],
    prefix: /\bmobilecoin-ts(?:-client)?[-:]/,
  },
];

/** Returns whether the text is a version such as `1.2.3` or `1.2.3-rc.1`. */
export function isVersion(text: string): boolean {
  return new RegExp(`^${NUMBER}$`).test(text);
}

/** Returns the new contents of each file that has a version other than `version`, by its path relative to `root`. */
export function planVersionChange(root: string, version: string): ReadonlyMap<string, string> {
  const changes = new Map<string, string>();
  for (const { files, prefix } of LOCATIONS) {
    const copy = new RegExp(`(${prefix.source})${NUMBER}`, "g");
    for (const path of globSync(files, { cwd: root })) {
      const before = readFileSync(join(root, path), "utf8");
      const after = before.replace(copy, (_, start: string) => start + version);
      if (after !== before) changes.set(path, after);
    }
  }
  return changes;
}
