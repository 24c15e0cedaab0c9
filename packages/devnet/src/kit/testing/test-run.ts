// Simulates a test runner that uses one process per test file. It starts two test files concurrently and prints which
// network each file receives.
import { spawn } from "node:child_process";
import { useDevnet } from "../use-devnet.ts";

if (process.argv[2] === "file") {
  const { network } = await useDevnet();
  process.stdout.write(`${network.consensus[0]}\n`);
} else {
  const [program = ""] = process.argv.slice(1);
  for (let file = 0; file < 2; file++) spawn(process.execPath, [program, "file"], { stdio: "inherit" });
  // Keep running until killed.
  process.stdin.resume();
}
