#!/usr/bin/env node
// The `mobilecoin` command. It runs the build in an installed package and the sources in a clone. This file is plain
// JavaScript so that it can report an unsupported Node.js version.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

// Without a listener, Node.js opens an unauthenticated debugger on this signal.
process.on("SIGUSR1", () => {});

const at = (path) => new URL(`../${path}`, import.meta.url);
const { engines } = JSON.parse(readFileSync(at("package.json"), "utf8"));
const least = engines.node.replace(">=", "");

if (existsSync(at("scripts/run.mjs"))) {
  process.argv.splice(2, 0, "mobilecoin");
  await import(at("scripts/run.mjs").href);
} else if (Number.parseInt(process.versions.node, 10) < Number(least)) {
  fail(`Node.js ${least} or later is required, but ${process.execPath} is ${process.versions.node}`);
} else if (!existsSync(at("lib"))) {
  fail(
    "the package was installed from git but not built because npm scripts are disabled: reinstall with --no-ignore-scripts",
  );
} else {
  const release = findHostRelease() ?? at("");
  // A Fog host starts its parts from this path, so it must not contain a link that an installation can switch.
  if (process.argv[2] === "fog") process.argv[1] = fileURLToPath(new URL("bin/mobilecoin.mjs", release));
  await import(new URL("lib/cli/main.js", release).href);
}

/**
 * Returns the directory in which install.sh has kept release 0.8, if this process is a part of a 0.8 Fog host. Only that
 * release starts its parts through the link to the current release.
 */
function findHostRelease() {
  const [, path, command, subcommand] = process.argv;
  if (command !== "fog" || subcommand !== "part") return undefined;
  if (path === fileURLToPath(import.meta.url)) return undefined;
  const name = readdirSync(at("..")).find((entry) => entry.startsWith("0.8."));
  return name === undefined ? undefined : at(`../${name}/`);
}

function fail(message) {
  process.stderr.write(`mobilecoin-ts: ${message}\n`);
  process.exit(1);
}
