import { type Command, Option } from "commander";
import type { Terminal } from "../terminal/terminal.ts";

/** An option that is accepted for compatibility with the reference programs but has no effect. */
export class IgnoredOption extends Option {
  readonly reason: string;

  /** @param reason A short explanation, shown after "has no effect:". */
  constructor(flags: string, reason: string) {
    super(flags, `has no effect: ${reason}`);
    this.reason = reason;
  }
}

/** The reference environment variables that have no effect, with the reason for each. */
const IGNORED_VARIABLES = {
  MC_SENTRY_DSN: "errors are only reported to the log",
  MC_TELEMETRY: "tracing is not supported",
};

/** Prints a note whenever an option or variable that has no effect is set. */
export function reportIgnoredOptions(program: Command, { err }: Terminal): void {
  program.hook("preAction", (_program, called) => {
    for (const [variable, reason] of Object.entries(IGNORED_VARIABLES)) {
      if (process.env[variable]) err.write(`note: ${variable} has no effect: ${reason}\n`);
    }
    for (const option of called.options) {
      if (!(option instanceof IgnoredOption)) continue;
      const source = called.getOptionValueSource(option.attributeName());
      if (source !== "cli" && source !== "env") continue;
      const name = source === "env" ? option.envVar : option.long;
      err.write(`note: ${name} has no effect: ${option.reason}\n`);
    }
  });
}
