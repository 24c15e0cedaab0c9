import { spawn } from "node:child_process";
import { expect, onTestFinished, test } from "vitest";

const PROGRAM = `
  import { promptSecret } from ${JSON.stringify(new URL("./secret-input.ts", import.meta.url))};
  const secret = await promptSecret("Secret: ", { err: process.stderr });
  console.log("length " + secret.length);`;

// The pseudo-terminal comes from util-linux's `script`.
test.runIf(process.platform === "linux")("a secret stays hidden after Ctrl-Z and fg", async () => {
  const shell = spawn("script", ["-qec", "bash --norc -i", "/dev/null"], {
    env: { ...process.env, TERM: "xterm", HISTFILE: "", NODE: process.execPath, PROGRAM },
  });
  onTestFinished(() => void shell.kill("SIGKILL"));
  let shown = "";
  shell.stdout.on("data", (chunk) => {
    shown += chunk;
  });
  const type = async (keys: string, response: string) => {
    const start = shown.length;
    shell.stdin.write(keys);
    await expect.poll(() => shown.slice(start), { timeout: 30_000 }).toContain(response);
  };

  // The program has a parent in the same job, as it does under npx.
  await type(`sh -c '"$NODE" --input-type=module --eval "$PROGRAM"; true'\r`, "Secret: ");
  await type("green\x1a", "Stopped");
  await type("fg\r", "Secret: ");
  await type("teacup\r", "length 11");
  expect(shown).not.toMatch(/green|teacup/);
});
