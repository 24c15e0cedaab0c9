import { spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { mobilecoin, startMobilecoin } from "../../testkit/cli/mobilecoin.ts";
import { installCommand } from "../../testkit/cli/terminal.ts";

const DEVNET = ["devnet", "--nodes", "1", "--no-fog"];

function createDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "job-control-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

/** Opens an interactive shell. Returns a function that types keys, and waits for a response. */
function openShell(directory: string) {
  // The pseudo-terminal comes from util-linux's `script`.
  const shell = spawn("script", ["-qec", "bash --norc -i", "/dev/null"], {
    cwd: directory,
    env: { ...process.env, TERM: "xterm", HISTFILE: "", PATH: installCommand(directory) },
  });
  // Closing the terminal also ends the shell's jobs.
  onTestFinished(() => void shell.kill("SIGKILL"));
  let shown = "";
  shell.stdout.on("data", (chunk) => {
    shown += chunk;
  });
  return async (keys: string, response: RegExp): Promise<void> => {
    const start = shown.length;
    shell.stdin.write(keys);
    await expect.poll(() => shown.slice(start)).toMatch(response);
  };
}

test("names --no-prompt if it stops because its input has ended, but not after exit", async () => {
  const args = [...DEVNET, "--data-dir", createDirectory()];
  const { status, out } = await mobilecoin(args, "");
  expect([status, out.trim().split("\n").at(-1)]).toEqual([0, expect.stringContaining("--no-prompt")]);
  expect((await mobilecoin(args, "exit\n")).out).not.toContain("--no-prompt");
});

test("ends its introduction with the home page's URL", async () => {
  const flags = ["--nodes", "1", "--no-wallet-service", "--no-prompt", "--data-dir", createDirectory()];
  await using network = startMobilecoin(["devnet", ...flags]);
  const [, url = ""] = await network.says(/Ctrl-C to stop\.\nOpen in your browser: (http:\/\/[^/]+\/)\n$/);
  expect((await fetch(url)).headers.get("content-type")).toContain("text/html");
});

test.runIf(process.platform === "linux")(
  "runs in the background, and prompts in the foreground",
  async () => {
    const type = openShell(createDirectory());
    const status = "mobilecoin devnet status --data-dir net\r";
    const useForeground = async () => {
      await type("fg\r", /mobilecoin> /);
      await type("account balance devnet-0\r", /\d MOB[\s\S]*mobilecoin> /);
    };

    await type(`mobilecoin ${DEVNET.join(" ")} --data-dir net &\r`, /devnet-3 .* MOB/);
    await type(status, /The only running node has block 0/);
    await useForeground();

    await type("\x1a", /Stopped/);
    await type(status, /run fg or bg/);
    await type("\x03", /\^C/);
    await type("bg\r", /net &/);
    await type(status, /The only running node has block 0/);
    await useForeground();

    await type("\x1a", /Stopped/);
    await type("bg\r", /net &/);
    await type("mobilecoin devnet stop --data-dir net; wait; echo status $?\r", /status 0/);
  },
);
