import type { Command, Option } from "commander";

const conditions = new WeakMap<Command, { readonly flag: string; readonly isRequired: () => boolean }>();

/** Declares that an option is required only in some configurations, which commander cannot express. */
export function requireOptionIf(command: Command, flag: string, isRequired: () => boolean): void {
  conditions.set(command, { flag, isRequired });
}

/** Returns whether an option is required in the command's current configuration. */
export function isRequired(command: Command, option: Option): boolean {
  const condition = conditions.get(command);
  return (
    option.mandatory || (condition !== undefined && condition.flag === option.long && condition.isRequired())
  );
}
