#!/usr/bin/env node
import { describeFailure, exitCodeOf } from "./core/describe-failure.ts";
import { applyMemorySettings } from "./startup/apply-memory-settings.ts";
import { handleSignals } from "./startup/handle-signals.ts";
import { isClosedPipe, tolerateClosedPipe } from "./terminal/closed-pipe.ts";
import { escapeControls } from "./terminal/escape-controls.ts";

const args = process.argv.slice(2);
handleSignals(args);
applyMemorySettings(args);

tolerateClosedPipe(process.stdout);
tolerateClosedPipe(process.stderr);

try {
  const { runWords } = await import("./program.ts");
  await runWords(args.length === 0 ? ["--help"] : args, {
    terminal: { out: process.stdout, err: process.stderr },
  });
} catch (failure) {
  if (!isClosedPipe(failure)) {
    process.stderr.write(`${escapeControls(describeFailure(failure))}\n`);
    process.exitCode = exitCodeOf(failure);
  }
}
