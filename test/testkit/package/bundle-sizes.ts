/** Measures how much of the packed SDK a browser downloads. Each release records these sizes, and tests compare with them. */
import { execFileSync } from "node:child_process";
import { existsSync, globSync, mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { build } from "vite";
import { z } from "zod";
import { RELEASES } from "../../../scripts/release/releases.ts";
import type { Tarballs } from "./installed-package.ts";

const CLIENT = "@mobilecoin-ts/client";

/** The single-file SDK, relative to the combined package. */
export const SINGLE_FILE = "lib/sdk/browser.js";

/** The file in a release's directory that has the result of `measureBundles`. */
export const SIZES_FILE = "bundle-sizes.json";

/** Gzipped sizes in bytes, by bundle. */
export type BundleSizes = Readonly<Record<string, number>>;

/** Returns the sizes that a release recorded, by default the latest. @throws Error if it has recorded none. */
export function readReleasedSizes(version = RELEASES.at(-1)?.version): BundleSizes {
  const directory = `test/integration/releases/${version}`;
  const file = join(import.meta.dirname, "../../..", directory, SIZES_FILE);
  if (!existsSync(file))
    throw new Error(
      `${directory} has no ${SIZES_FILE}: run node test/integration/record-release/main.ts ${directory} sizes`,
    );
  return z.record(z.string(), z.int().positive()).parse(JSON.parse(readFileSync(file, "utf8")));
}

/**
 * Returns a line that reports a bundle's size and its change since the last release.
 *
 * @throws Error if the bundle has grown by a tenth or more, or the release has no size for it.
 */
export function checkGrowth(name: string, bytes: number, released = readReleasedSizes()): string {
  const before = released[name];
  if (before === undefined) throw new Error(`the last release recorded no size for ${name}`);
  const percent = ((100 * bytes) / before - 100).toFixed(1);
  const report = `${name}: ${bytes} bytes with gzip, ${bytes < before ? "" : "+"}${percent}% from ${before} in the last release`;
  if (10 * bytes >= 11 * before)
    throw new Error(
      `${report}; expected less than 10% growth: look for a new dependency or a needless import`,
    );
  return report;
}

/** Returns the gzipped size of each bundle that contains a wallet, in bytes. */
export async function measureBundles({ whole, client }: Tarballs): Promise<BundleSizes> {
  const singleFile = execFileSync("tar", ["-xzOf", whole, `package/${SINGLE_FILE}`], { maxBuffer: 2 ** 26 });
  return {
    [SINGLE_FILE]: measureGzip(singleFile),
    [CLIENT]: await measureImport(client, "openWallet", CLIENT),
    [`${CLIENT}/worker`]: await measureImport(client, "openWallet", `${CLIENT}/worker`),
  };
}

/** Returns the gzipped size of Vite's build of a page that imports one name from the client package, in bytes. */
export async function measureImport(client: string, name: string, specifier: string): Promise<number> {
  using app = mkdtempDisposableSync(join(tmpdir(), "bundle-size-"));
  // The client package has no dependencies, so extracting it installs it.
  const installed = join(app.path, "node_modules", CLIENT);
  mkdirSync(installed, { recursive: true });
  execFileSync("tar", ["-xzf", client, "--strip-components=1", "-C", installed]);
  const input = join(app.path, "page.js");
  writeFileSync(input, `import { ${name} } from "${specifier}"; console.log(${name});`);
  await build({
    root: app.path,
    configFile: false,
    logLevel: "silent",
    build: { rolldownOptions: { input } },
  });
  const scripts = globSync(join(app.path, "dist/assets/*.js")).sort();
  if (scripts.length === 0) throw new Error(`Vite built no script for ${name} from ${specifier}`);
  return measureGzip(Buffer.concat(scripts.map((path) => readFileSync(path))));
}

/** Returns the size of `code` after gzip at its highest level, in bytes. */
export function measureGzip(code: Uint8Array): number {
  return gzipSync(code, { level: 9 }).length;
}
