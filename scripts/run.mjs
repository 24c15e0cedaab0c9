// The entry point of every npm command. It is plain JavaScript so that it can report a Node.js that cannot run the
// other scripts, which are TypeScript.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

// Without a listener, Node.js opens an unauthenticated debugger on this signal.
process.on("SIGUSR1", () => {});

const root = fileURLToPath(new URL("..", import.meta.url));

const [task, ...args] = process.argv.slice(2);
const entries = {
  devnet: ["apps/cli/src/main.ts", "devnet"],
  mobilecoin: ["apps/cli/src/main.ts"],
  test: args[0] === "--mutate" ? ["scripts/mutation/main.ts"] : ["scripts/test.ts"],
  simulate: ["scripts/simulate.ts"],
  bench: ["scripts/bench.ts"],
  generate: ["scripts/generate.ts"],
  reference: ["scripts/reference/main.ts"],
  apps: ["scripts/apps/main.ts"],
  docs: ["node_modules/vitepress/bin/vitepress.js"],
  setup: [],
  deployment: ["deploy/write.ts"],
  package: ["scripts/package.ts"],
  "lock-enclaves": ["scripts/lock-enclaves.ts"],
  "pin-images": ["scripts/pin-images.ts"],
  "set-version": ["scripts/set-version.ts"],
  // An npm lifecycle script. It runs after an install and before packing, including for installs from git.
  prepare: ["scripts/package.ts", "--prepare"],
};

// npm prefers a Node.js in node_modules, where release 0.12 installed one. The setup deletes it, so switch to npm's own.
const npmNode = process.env.npm_node_execpath ?? process.execPath;
if (isDependency(process.execPath) && !isDependency(npmNode)) {
  await run(["scripts/run.mjs", ...process.argv.slice(2)], { stdio: "inherit" }, npmNode);
  process.exit();
}

requireNode();
const entry = entries[task ?? ""];
if (entry === undefined) {
  fail(`unknown task "${task ?? ""}"; expected one of: ${Object.keys(entries).join(", ")}`);
}
const isProduct = task === "mobilecoin" || task === "devnet";
// The compile cache halves the startup time of commands, and the tests start hundreds of them.
process.env.NODE_COMPILE_CACHE ??= join(root, ".state/compile-cache");
if (task === "prepare") {
  const packed = process.env.npm_package_resolved;
  // `npm_package_resolved` is unset if npm runs this script after installing dependencies. It is "null" if npm is only
  // linking to this directory.
  if (packed === undefined) await setUp("--record-install");
  if (packed === undefined || packed === "null") process.exit();
  // Unset the variable, so that the nested install is not mistaken for packing.
  delete process.env.npm_package_resolved;
}
await (isProduct ? setUp("--omit-dev") : setUp());
if (entry.length > 0) await run([...entry, ...args], { stdio: "inherit", ...commandContext() });

function isDependency(path) {
  return path.startsWith(join(root, "node_modules"));
}

function requireNode() {
  const { engines } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  const least = Number(engines.node.replace(">=", ""));
  if (Number.parseInt(process.versions.node, 10) < least) {
    fail(`Node.js ${least} or later is required, but ${process.execPath} is ${process.versions.node}`);
  }

  const missing = [];
  if (!process.features.typescript) missing.push("TypeScript type stripping");
  if (process.getBuiltinModule("node:sqlite") === undefined) missing.push("node:sqlite");
  if (missing.length === 0) return;
  fail(
    `${process.execPath} lacks ${missing.join(" and ")}, which a clone requires. Some Linux distributions build ` +
      "Node.js that way. Install Node.js from https://nodejs.org, or remove the flag that disables the feature from " +
      "NODE_OPTIONS.",
  );
}

function setUp(...flags) {
  return run(["scripts/setup.ts", ...flags], { cwd: root, stdio: ["ignore", 2, 2] });
}

/** Runs a script, and forwards signals to it. If it fails, this process exits with the same status or signal. */
async function run([script, ...scriptArgs], options, node = process.execPath) {
  const child = spawn(node, ["--disable-sigusr1", join(root, script), ...scriptArgs], options);
  const forward = (signal) => child.kill(signal);
  const signals = ["SIGINT", "SIGTERM", "SIGHUP"];
  for (const signal of signals) process.on(signal, forward);
  const [status, signal] = await once(child, "exit");
  for (const signal of signals) process.off(signal, forward);
  if (signal !== null) process.kill(process.pid, signal);
  if (status !== 0) process.exit(status ?? 1);
}

/**
 * Returns the command's working directory and environment. npm changes to the clone's directory, but paths that the
 * user passes must resolve against the user's working directory. Only the default data directory stays in the clone.
 */
function commandContext() {
  if (!isProduct) return { cwd: root };
  const env = { MOBILECOIN_DATA_DIR: join(root, "devnet-data"), ...process.env };
  return { cwd: process.env.INIT_CWD ?? process.cwd(), env };
}

function fail(message) {
  process.stderr.write(`mobilecoin-ts: ${message}\n`);
  process.exit(1);
}
