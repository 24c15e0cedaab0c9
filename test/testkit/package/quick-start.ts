/** Runs the README's quick start exactly as written. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { startShell } from "../cli/mobilecoin.ts";

const root = fileURLToPath(new URL("../../..", import.meta.url));

/** Matches the devnet's output once it is ready. */
export const NETWORK_READY =
  /iOS SDKs: insecure-fog:\/\/localhost:\d+\s+Use .*real SGX\.\s+.*--simulation-root reference.*\s+Use .*\s+For apps: (\S+network\.json)[\s\S]*fog-1 .* MOB/;

interface QuickStart {
  /** The commands. The first runs in the checkout, and the last keeps running. */
  readonly commands: readonly string[];
  /** The first program, in JavaScript. */
  readonly program: string;
}

function readQuickStart(): QuickStart {
  const text = readFileSync(join(root, "README.md"), "utf8").split("## In your own project")[1] ?? "";
  const block = (language: string) => text.split(`\`\`\`${language}\n`)[1]?.split("```")[0] ?? "";
  return { commands: block("sh").trim().split("\n"), program: block("js") };
}

/**
 * Returns the README's program with `url`, which the devnet printed, because the devnet may not be on the default port.
 */
export function programFor(url: string | undefined): string {
  return pointAtDevnet(readQuickStart().program, url);
}

/** Returns an example that passes `url` to each call that would use the devnet's default URL. */
export function pointAtDevnet(example: string, url: string | undefined): string {
  const option = `url: ${JSON.stringify(url)}`;
  return example
    .replaceAll("localNetwork()", `localNetwork({ ${option} })`)
    .replace(/requestTestFunds\(([\w.]+)(?:, \{(.*?)\})?\)/g, `requestTestFunds($1, { ${option},$2 })`);
}

/**
 * Runs the quick start in a shell, in an empty directory next to the checkout, as a new user would.
 *
 * @param env The shell's environment, which selects the Node.js version.
 * @param onStep Called with each command and its duration in seconds.
 * @returns The output of the first program.
 */
export async function followQuickStart(
  env: NodeJS.ProcessEnv,
  onStep: (typed: string, seconds: number) => void,
): Promise<string> {
  const parent = mkdtempSync(join(tmpdir(), "quick-start-"));
  const directory = join(parent, "my-app");
  mkdirSync(directory);
  symlinkSync(root, join(parent, "mobilecoin-ts"), "dir");
  const step = async <T>(typed: string, work: () => Promise<T>): Promise<T> => {
    const start = performance.now();
    const result = await work();
    onStep(typed.replace(/\s*#.*/, ""), (performance.now() - start) / 1000);
    return result;
  };
  const type = (line: string, cwd: string) =>
    step(line, async () => {
      await using command = startShell(line, { cwd, env });
      return await command.succeeds();
    });
  try {
    const { commands } = readQuickStart();
    const [build = "", ...others] = commands;
    const devnet = others.pop() ?? "";
    await type(build, root);
    for (const line of others) await type(line, directory);
    // Leave the clone's own devnet data untouched.
    const devnetEnv = { ...env, MOBILECOIN_DATA_DIR: join(parent, "devnet-data") };
    await using network = startShell(devnet, { cwd: directory, env: devnetEnv });
    const [, url] = await step(devnet, () => network.says(NETWORK_READY));
    writeFileSync(join(directory, "pay.mjs"), programFor(url));
    const paid = await type("node pay.mjs", directory);
    network.end("exit\n");
    await network.succeeds();
    return paid;
  } finally {
    rmSync(parent, { recursive: true, force: true });
  }
}
