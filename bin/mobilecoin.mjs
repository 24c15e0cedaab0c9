#!/usr/bin/env node
// The `mobilecoin` command. It runs the build in an installed package and the sources in a clone. This file is plain
// JavaScript so that it can report an unsupported Node.js version.
import { existsSync, readFileSync } from "node:fs";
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
  // A Fog host starts its parts from this path, so it must not contain a link that an installation can switch.
  if (process.argv[2] === "fog") process.argv[1] = fileURLToPath(import.meta.url);
  await import(at("lib/cli/main.js").href);
}

function fail(message) {
  process.stderr.write(`mobilecoin-ts: ${message}\n`);
  process.exit(1);
}
