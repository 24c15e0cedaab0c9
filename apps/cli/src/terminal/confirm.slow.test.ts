import { spawn, spawnSync } from "node:child_process";
import { expect, onTestFinished, test } from "vitest";

/** Asks once it receives SIGUSR2, which stands for the end of a slow sync. */
const PROGRAM = `
  import { once } from "node:events";
  import { confirm } from ${JSON.stringify(new URL("./confirm.ts", import.meta.url))};
  if (process.stdin.isTTY) {
    const timer = setInterval(() => {}, 1000);
    const synced = once(process, "SIGUSR2");
    console.log("process " + process.pid + " is syncing");
    await synced;
    clearInterval(timer);
  }
  console.log("confirmed: " + (await confirm({ err: process.stderr }, "Send?")));`;

// The pseudo-terminal comes from util-linux's `script`.
test.runIf(process.platform === "linux").for([
  ["y\r", "\r", false],
  ["y", "\r", false],
  ["y\ry\ry", "n\r", false],
  ["n\rn", "y\r", true],
] as const)("ignores %j before the question, and reads %j after it", async ([early, answer, isConfirmed]) => {
  const child = spawn("script", ["-qec", '"$NODE" --input-type=module --eval "$PROGRAM"', "/dev/null"], {
    env: { ...process.env, TERM: "xterm", NODE: process.execPath, PROGRAM },
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  let shown = "";
  child.stdout.on("data", (chunk) => {
    shown += chunk;
  });
  const waitFor = (text: string) => expect.poll(() => shown, { timeout: 30_000 }).toContain(text);

  await waitFor("is syncing\r\n");
  child.stdin.write(early);
  await waitFor(`is syncing\r\n${early.replaceAll("\r", "\r\n")}`);
  process.kill(Number(/process (\d+)/.exec(shown)?.[1]), "SIGUSR2");
  await waitFor("[y/N]");
  child.stdin.write(answer);
  await expect
    .poll(() => /confirmed: (true|false)/.exec(shown)?.[1], { timeout: 30_000 })
    .toBe(`${isConfirmed}`);
});

test("reads a piped answer", () => {
  const args = ["--input-type=module", "--eval", PROGRAM];
  expect(spawnSync(process.execPath, args, { input: "y\n", encoding: "utf8" }).stdout).toBe(
    "confirmed: true\n",
  );
});
