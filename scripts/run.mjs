// The entry point of every npm command. It is plain JavaScript because it runs on the system's Node.js before the
// pinned version is installed. The system's version can be as old as the one in `devEngines`. All other scripts are
// TypeScript and run on the Node.js that `findNode` selects.
import { spawn, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync, realpathSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { findNode, linkPinnedNode, pinnedNode } from "./pinned-node/find-node.mjs";
import { describeInstall } from "./pinned-node/install-progress.mjs";
import { npmCommand } from "./pinned-node/npm-command.mjs";

// Without a listener, Node.js opens an unauthenticated debugger on this signal.
process.on("SIGUSR1", () => {});

const root = fileURLToPath(new URL("..", import.meta.url));
const installStamp = join(root, "node_modules/.mobilecoin-install");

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

requireNode();
const entry = entries[task ?? ""];
if (entry === undefined) {
  fail(`unknown task "${task ?? ""}"; expected one of: ${Object.keys(entries).join(", ")}`);
}
linkPinnedNode(root);
if (task === "prepare") {
  const packed = process.env.npm_package_resolved;
  // `npm_package_resolved` is unset if npm runs this script after installing dependencies. It is "null" if npm is only
  // linking to this directory.
  if (packed === undefined) writeFileSync(installStamp, manifestHash());
  if (packed === undefined || packed === "null") process.exit();
  // Unset the variable, so that the nested install is not mistaken for packing.
  delete process.env.npm_package_resolved;
}
const node = await installAndFindNode();
// The compile cache halves the startup time of commands, and the tests start hundreds of them.
process.env.NODE_COMPILE_CACHE ??= join(root, ".state/compile-cache");
run(node, ["--disable-sigusr1", "scripts/setup.ts"], "Setup");
if (entry.length > 0) await runForUser(entry);

function requireNode() {
  const { runtime } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")).devEngines;
  const least = Number(/\d+/.exec(runtime.version)?.[0]);
  if (Number.parseInt(process.versions.node, 10) >= least) return;
  fail(`Node.js ${least} or later is required, but ${process.execPath} is ${process.versions.node}`);
}

/** Runs the command, then exits with the same status or signal. */
async function runForUser(entry) {
  const child = spawn(node, ["--disable-sigusr1", join(root, entry[0]), ...entry.slice(1), ...args], {
    stdio: "inherit",
    ...commandContext(),
  });
  const forward = (signal) => child.kill(signal);
  const signals = ["SIGINT", "SIGTERM", "SIGHUP"];
  for (const signal of signals) process.on(signal, forward);
  const [status, signal] = await once(child, "exit");
  for (const signal of signals) process.off(signal, forward);
  if (signal !== null) process.kill(process.pid, signal);
  else process.exit(status);
}

/**
 * Returns the command's working directory and environment. npm changes to the clone's directory, but paths that the
 * user passes must resolve against the user's working directory. Only the default data directory stays in the clone.
 */
function commandContext() {
  if (task !== "mobilecoin" && task !== "devnet") return { cwd: root };
  const env = { MOBILECOIN_DATA_DIR: join(root, "devnet-data"), ...process.env };
  return { cwd: process.env.INIT_CWD ?? process.cwd(), env };
}

/** Installs the dependencies if they are out of date, and returns the path of a Node.js that can run the sources. */
async function installAndFindNode() {
  const wanted = manifestHash();
  const hasPinnedNode = () => existsSync(pinnedNode(root));
  if (existsSync(installStamp) && readFileSync(installStamp, "utf8") === wanted) {
    const { path, problem } = findNode(root);
    if (path !== undefined) return path;
    if (hasPinnedNode()) fail(problem);
  }
  process.stderr.write("Installing packages (about a minute the first time) ...\n");
  if (!(await npmInstall())) {
    fail(
      "failed to install packages; see npm's error above. Common causes are no connection to the package registry, " +
        "a proxy that npm is not configured for (npm config set proxy), or a full disk. Fix the problem and run " +
        "the command again.",
    );
  }
  linkPinnedNode(root);
  writeFileSync(installStamp, wanted);
  const { path, problem } = findNode(root);
  if (path === undefined) fail(problem);
  if (!hasPinnedNode() || path !== realpathSync(pinnedNode(root))) {
    process.stderr.write(`The pinned Node.js is not available on this machine. Using ${path} instead.\n`);
  }
  return path;
}

/**
 * Installs the dependency versions in the lockfile. It logs progress every few seconds, because npm prints nothing
 * without a terminal. It does not use `npm ci`, which rejects a lockfile if the registry that it was created against is
 * missing another platform's binaries.
 */
function npmInstall() {
  const child = spawn(
    ...npmCommand(root, [
      "install",
      "--no-save",
      // No dependency needs its install script, and the scripts fail if the pinned Node.js cannot start.
      "--ignore-scripts",
      "--no-audit",
      "--no-fund",
      "--loglevel=error",
      // The dependencies run on the pinned Node.js version, not on the version that installs them.
      "--engine-strict=false",
    ]),
  );
  const { packages } = JSON.parse(readFileSync(join(root, "package-lock.json"), "utf8"));
  const start = Date.now();
  const ticker = setInterval(() => {
    const seconds = Math.round((Date.now() - start) / 1000);
    process.stderr.write(`  ${seconds} s: ${describeInstall(root, packages)}\n`);
  }, 5000);
  return new Promise((resolve) => {
    child.once("error", (error) => {
      process.stderr.write(`${error.message}\n`);
      clearInterval(ticker);
      resolve(false);
    });
    child.once("close", (code) => {
      clearInterval(ticker);
      resolve(code === 0);
    });
  });
}

/**
 * Returns a hash of the lockfile and manifests. If a pull changes the dependencies, the new hash triggers an install.
 */
function manifestHash() {
  const hash = createHash("sha256");
  const manifests = ["package.json", "package-lock.json"];
  const directories = (directory) =>
    existsSync(join(root, directory))
      ? readdirSync(join(root, directory), { withFileTypes: true })
          .filter((entry) => entry.isDirectory())
          .map((entry) => `${directory}/${entry.name}`)
          .sort()
      : [];
  const layers = directories("packages");
  for (const directory of [...layers, ...[...layers, "apps", "scripts"].flatMap(directories)]) {
    manifests.push(`${directory}/package.json`);
  }
  for (const manifest of manifests) {
    const path = join(root, manifest);
    if (existsSync(path)) hash.update(manifest).update(readFileSync(path));
  }
  return hash.digest("hex");
}

function run(command, commandArgs, what) {
  const result = spawnSync(command, commandArgs, { cwd: root, stdio: ["ignore", 2, 2] });
  if (result.status !== 0)
    fail(`${what} failed (exit ${result.status ?? result.signal}); see the error above.`);
}

function fail(message) {
  process.stderr.write(`mobilecoin-ts: ${message}\n`);
  process.exit(1);
}
