#!/usr/bin/env node
import { applyMemorySettings } from "./core/apply-memory-settings.ts";
import { describeFailure, exitCodeOf } from "./core/describe-failure.ts";

const args = process.argv.slice(2);
applyMemorySettings(args);

// The reader of the output may close the pipe early, as in `| head`. That is not a failure.
process.stdout.on("error", (error: NodeJS.ErrnoException) => {
  if (error.code === "EPIPE") process.exit(0);
  throw error;
});

try {
  const { runWords } = await import("./program.ts");
  await runWords(args.length === 0 ? ["--help"] : args, {
    terminal: { out: process.stdout, err: process.stderr },
  });
} catch (failure) {
  process.stderr.write(`${describeFailure(failure)}\n`);
  process.exitCode = exitCodeOf(failure);
}
