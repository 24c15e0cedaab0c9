// Selects the Node.js that runs a clone's TypeScript sources. Like run.mjs, this file runs on the system's Node.js.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { delimiter, join } from "node:path";

const manifest = JSON.parse(readFileSync(new URL("package.json", import.meta.url), "utf8"));
const MINIMUM_VERSION = manifest.engines.node.replace(">=", "");
const EXECUTABLE = process.platform === "win32" ? "node.exe" : "node";

// The version implies language features such as `using` declarations. These two can be left out of a build, as some
// Linux distributions do, or disabled in NODE_OPTIONS.
const PROBE = `
  var missing = process.features.typescript ? [] : ["TypeScript type stripping"];
  try { require("node:sqlite"); } catch (error) { missing.push("node:sqlite"); }
  console.log("probe:" + process.versions.node + ":" + missing.join(" and "));
`;

/** Returns the path at which the `node` package installs its binary in the clone at `root`. */
export function pinnedNode(root) {
  return join(root, "node_modules/node/bin", EXECUTABLE);
}

/**
 * Returns `{ path }` of the first suitable Node.js: the pinned version, the running one, or one on the PATH. If there is
 * none, it returns `{ problem }`, which explains why each candidate was rejected.
 */
export function findNode(root) {
  const pinned = pinnedNode(root);
  const rejected = existsSync(pinned) ? [] : [whyNotInstalled()];
  const onPath = (process.env.PATH ?? "").split(delimiter).map((directory) => join(directory, EXECUTABLE));
  const candidates = [pinned, process.execPath, ...onPath].filter(existsSync);
  for (const path of new Set(candidates.map((candidate) => realpathSync(candidate)))) {
    const reason = whyUnsuitable(path);
    if (reason === undefined) return { path };
    rejected.push(`${path} ${reason}`);
  }
  const problem = [
    `a clone requires Node.js ${MINIMUM_VERSION} or later with type stripping and node:sqlite, and none was found:`,
    ...rejected.map((line) => `  - ${line}`),
    "Install the current LTS release of Node.js from https://nodejs.org, and run the command again.",
  ].join("\n");
  return { problem };
}

function whyNotInstalled() {
  return (
    `npm did not install the pinned Node.js ${manifest.optionalDependencies.node}: the download failed, the registry ` +
    `has no binary for ${process.platform}-${process.arch}, or npm is configured to skip install scripts`
  );
}

/** Returns the reason why the Node.js at `path` cannot run the sources, or undefined if it can. */
function whyUnsuitable(path) {
  const { error, status, signal, stdout, stderr } = spawnSync(path, ["-e", PROBE], { encoding: "utf8" });
  const [, version, missing] = /^probe:(.+?):(.*)$/m.exec(stdout ?? "") ?? [];
  if (version === undefined) {
    return `does not start: ${error?.message ?? (stderr.trim().split("\n")[0] || `exit ${status ?? signal}`)}`;
  }
  if (version.localeCompare(MINIMUM_VERSION, "en", { numeric: true }) < 0) return `is version ${version}`;
  if (missing !== "") return `is version ${version}, but lacks ${missing} (check NODE_OPTIONS)`;
  return undefined;
}
