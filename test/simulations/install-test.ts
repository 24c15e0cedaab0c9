/**
 * `npm run simulate -- install`: follows the README's quick start verbatim, then installs and uses every form of the package
 * on the oldest and newest supported Node.js versions. It also sends payments from Bun, Deno and workerd, and checks
 * the error that is reported on Node.js 24.
 */
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import {
  installClient,
  lintPackage,
  PACKAGE_MANAGERS,
  writeUnderPlugAndPlay,
} from "../testkit/package/client-checks.ts";
import {
  buildPackages,
  type InstalledNetwork,
  installIn,
  installNode,
  nodeVersions,
  onNode,
  payOver,
  startNetwork,
} from "../testkit/package/installed-package.ts";
import { followQuickStart } from "../testkit/package/quick-start.ts";
import { checkProxyOnRuntime, payOnRuntime, RUNTIMES } from "../testkit/package/runtimes.ts";

const USAGE = `usage: npm run -s simulate -- install [--only FORM]...

Follows the README's quick start and reports how long each step takes. Then installs each form of the package in an empty
directory, starts a devnet with its command, and pays with the README's first program. Finally, installs Bun, Deno and workerd
(Cloudflare Workers) from npm and pays from each, and checks that Node.js 24 is rejected with a clear error. The client form installs the
client package with npm, pnpm, Yarn and Bun, and runs publint and arethetypeswrong on both packages.

  --only FORM  quick-start, file, git (the last commit), client or runtimes (default: all)
`;

const { values } = parseArgs({
  options: {
    only: { type: "string", multiple: true },
    help: { type: "boolean", short: "h", default: false },
  },
});
const FORMS = ["quick-start", "file", "git", "client", "runtimes"];
const selected = values.only ?? FORMS;
if (values.help || selected.some((form) => !FORMS.includes(form))) {
  process.stdout.write(USAGE);
  process.exit(values.help ? 0 : 2);
}

const CLIENT = "@mobilecoin-ts/client";
const PAID = "12.5 MOB\n";
if (selected.includes("quick-start")) {
  const steps: number[] = [];
  const printed = await followQuickStart(onNode(dirname(process.execPath)), (typed, seconds) => {
    steps.push(seconds);
    process.stdout.write(`${seconds.toFixed(1).padStart(7)} s  ${typed}\n`);
  });
  if (printed !== PAID) throw new Error(`unexpected output from the first program: ${printed}`);
  const totalSeconds = steps.slice(1).reduce((sum, seconds) => sum + seconds, 0);
  process.stdout.write(`From an empty directory to the first payment: ${Math.round(totalSeconds)} s\n`);
  if (selected.length === 1) process.exit();
}

const { whole, client } = await buildPackages();
const forms = [
  { name: "file", packages: [whole] },
  { name: "git", packages: [`git+${pathToFileURL(fileURLToPath(new URL("../..", import.meta.url)))}`] },
];
const wanted = forms.filter(({ name }) => selected.includes(name));

let passed = 0;
let failed = 0;
const versions = await nodeVersions();
for (const { name, packages } of wanted) {
  for (const [version, node] of Object.entries(versions)) {
    await check(`${name} on the ${version} Node.js`, () =>
      withDevnet(packages, node, async (directory, network) => {
        expectPaid(await payOver(network, { folder: directory, node }));
      }),
    );
  }
}
if (selected.includes("client") || selected.includes("runtimes")) {
  await withDevnet([whole], versions.current, async (_directory, network) => {
    if (selected.includes("client")) await checkClient(network);
    if (selected.includes("runtimes")) await checkRuntimes(network);
  });
}
process.stdout.write(`${passed} passed, ${failed} failed, 0 skipped\n`);
process.exitCode = failed > 0 ? 1 : 0;

async function checkClient(network: InstalledNetwork): Promise<void> {
  // Inside the devnet's directory, an app could import the packages that are installed there.
  using apps = mkdtempDisposableSync(join(tmpdir(), "install-test-apps-"));
  for (const manager of PACKAGE_MANAGERS) {
    await check(`client with ${manager}`, async () => {
      const folder = await installClient(manager, client, apps.path);
      expectPaid(await payOver(network, { folder, node: versions.oldest, packageName: CLIENT }));
    });
  }
  await check("client with Plug'n'Play", () => writeUnderPlugAndPlay(client, apps.path));
  for (const tarball of [client, whole])
    await check(`linters on ${basename(tarball)}`, () => lintPackage(tarball, apps.path));
}

async function checkRuntimes(network: InstalledNetwork): Promise<void> {
  using app = mkdtempDisposableSync(join(tmpdir(), "install-test-runtimes-"));
  const directory = app.path;
  await installIn(directory, [whole, client], versions.current);

  for (const runtime of RUNTIMES) {
    for (const name of ["mobilecoin-ts", CLIENT])
      await check(`${name} on ${runtime}`, async () => {
        const { version, output } = await payOnRuntime(runtime, directory, new URL(network.url).origin, name);
        expectPaid(output);
        process.stdout.write(`${runtime} ${version} paid ${output}`);
      });
    if (runtime !== "workerd")
      await check(`proxies on ${runtime}`, () =>
        checkProxyOnRuntime(runtime, directory, new URL(network.url).origin),
      );
  }
  await check("version error on Node.js 24", async () => {
    const output = await payOver(network, { folder: directory, node: await installNode("24.24") }).catch(
      String,
    );
    if (!/requires Node\.js [\d.]+ or later/.test(output)) throw new Error(`unexpected output: ${output}`);
  });
}

/** Runs one check and reports its result. */
async function check(name: string, work: () => Promise<void>): Promise<void> {
  const start = performance.now();
  let result = "passed";
  try {
    await work();
    passed += 1;
  } catch (error) {
    failed += 1;
    result = `FAILED: ${error instanceof Error ? error.message : error}`;
  }
  process.stdout.write(`${name}, ${Math.round((performance.now() - start) / 1000)} s: ${result}\n`);
}

/**
 * Installs `packages` in a temporary directory, starts a devnet with the installed command, and runs `work` while the
 * devnet is running.
 */
async function withDevnet(
  packages: readonly string[],
  node: string,
  work: (directory: string, network: InstalledNetwork) => Promise<void>,
): Promise<void> {
  using directory = mkdtempDisposableSync(join(tmpdir(), "install-test-"));
  await installIn(directory.path, packages, node);
  await using network = await startNetwork(directory.path, node);
  await work(directory.path, network);
  await network.end();
}

function expectPaid(output: string): void {
  if (output !== PAID) throw new Error(`expected the program to print ${PAID.trim()}, got: ${output}`);
}
