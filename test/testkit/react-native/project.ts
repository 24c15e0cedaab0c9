/** Installs, type-checks and bundles a copy of examples/expo-wallet. */
import { execFile } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { build } from "esbuild";
import type { Platform } from "./protocol.ts";

const root = fileURLToPath(new URL("../../..", import.meta.url));
/** The copy. Its `node_modules` is reused by later runs. */
export const PROJECT = join(root, ".state/react-native/app");
const OUTPUT = join(root, ".state/react-native/output");
export const SCREENSHOTS = join(root, ".state/react-native/screenshots");
const HERMESC = join(
  PROJECT,
  "node_modules/hermes-compiler/hermesc",
  process.platform === "darwin" ? "osx-bin" : "linux64-bin",
  "hermesc",
);
/** With these variables, Expo's CLI sends no telemetry and makes no requests. */
const OFFLINE = { EXPO_OFFLINE: "1", EXPO_NO_TELEMETRY: "1", CI: "1" };

async function run(program: string, args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<void> {
  const options = { cwd: PROJECT, env: { ...process.env, ...OFFLINE, ...env }, maxBuffer: 2 ** 26 };
  await promisify(execFile)(program, args, options).catch(({ message, stdout }) => {
    throw new Error(`${message}\n${stdout}`.slice(0, 8_000));
  });
}

/**
 * Copies the example and the test apps, and installs their dependencies and the packed client package.
 * The backend needs the full package, whose tarball must be in the same directory.
 */
export async function installProject(tarball: string): Promise<void> {
  for (const stale of [
    "src",
    "test-apps",
    "node_modules/@mobilecoin-ts",
    "node_modules/mobilecoin-ts",
    "package-lock.json",
  ]) {
    rmSync(join(PROJECT, stale), { recursive: true, force: true });
  }
  const filter = (path: string) => !path.endsWith("node_modules") && !path.endsWith("package-lock.json");
  cpSync(join(root, "examples/expo-wallet"), PROJECT, { recursive: true, filter });
  cpSync(join(root, "test/testkit/react-native/test-apps"), join(PROJECT, "test-apps"), { recursive: true });
  mkdirSync(OUTPUT, { recursive: true });
  const manifest = JSON.parse(readFileSync(join(PROJECT, "package.json"), "utf8"));
  manifest.dependencies["@mobilecoin-ts/client"] = `file:${tarball}`;
  manifest.devDependencies["mobilecoin-ts"] =
    `file:${join(dirname(tarball), basename(tarball).replace("-client", ""))}`;
  manifest.dependencies["@react-native/metro-config"] = manifest.dependencies["react-native"];
  writeFileSync(join(PROJECT, "package.json"), JSON.stringify(manifest, null, 2));
  await run("npm", ["install", "--prefix", PROJECT, "--prefer-offline", "--ignore-scripts", "--no-audit"]);
}

export function typeCheck(): Promise<void> {
  return run(join(root, "node_modules/.bin/tsc"), ["-p", PROJECT]);
}

function expo(args: readonly string[], env?: NodeJS.ProcessEnv): Promise<void> {
  return run(process.execPath, ["node_modules/expo/bin/cli", ...args], env);
}

async function compile(script: string, flags: readonly string[] = []): Promise<string> {
  const bytecode = script.replace(/js$/, "hbc");
  await run(HERMESC, ["-emit-binary", "-O", "-w", ...flags, "-out", bytecode, script]);
  return bytecode;
}

/** Bundles and compiles an entry file as Expo's release builds do, and returns the path of the bytecode. */
export async function bundleWithExpo(entry: string, platform: Platform): Promise<string> {
  const script = join(OUTPUT, `${entry.replaceAll(/\W/g, "-")}.${platform}.js`);
  const options = ["--entry-file", entry, "--platform", platform, "--dev", "false", "--minify", "false"];
  await expo(["export:embed", ...options, "--bundle-output", script]);
  // Only the SDK requires this library. If Metro misses that call, the bundle compiles, and then crashes at launch.
  if (!readFileSync(script, "utf8").includes("RNCWebView"))
    throw new Error("the bundle lacks react-native-webview: Metro did not find the SDK's native libraries");
  return compile(script);
}

/**
 * Bundles and compiles an entry file for iOS with React Native's own Metro and Babel configuration, as if the packages
 * that match `missing` were not installed. Returns the path of the bytecode.
 */
export async function bundleWithoutExpo(entry: string, missing: string): Promise<string> {
  const script = join(OUTPUT, `${entry.replaceAll(/\W/g, "-")}.bare.js`);
  await run(process.execPath, ["test-apps/bundle-bare.mjs", entry, script, missing]);
  return compile(script);
}

/** Exports the example for react-native-web, and returns the site's directory. */
export async function exportForWeb(): Promise<string> {
  const site = join(PROJECT, "dist");
  await expo(["export", "--platform", "web", "--output-dir", site]);
  return site;
}

/** Compiles the replacement for React Native's native side, and returns the path of the bytecode. */
export async function compileNativeSide(): Promise<string> {
  const outfile = join(OUTPUT, "native.js");
  const entryPoints = [join(root, "test/testkit/react-native/native/main.ts")];
  await build({ entryPoints, outfile, bundle: true, target: "es2020" });
  return compile(outfile, ["-Xes6-block-scoping"]);
}
