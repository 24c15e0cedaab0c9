import { type ServiceKind, ServiceUri } from "@mobilecoin-ts/wire";
import { InvalidArgumentError, Option } from "commander";

// Option helpers shared by commands that run a server and commands that call one.

/** Returns a required option, which can be set by its flag or its environment variable. */
export function required(flags: string, description: string, env: string): Option {
  return new Option(flags, description).env(env).makeOptionMandatory();
}

/**
 * Returns a parser for service URIs. The parser uses the first service kind in `kinds` that accepts the URI's scheme.
 */
export function uriOf(...kinds: readonly ServiceKind[]): (text: string) => ServiceUri {
  return (text) => {
    let reason = "invalid service URI";
    for (const kind of kinds) {
      try {
        return new ServiceUri(kind, text);
      } catch (error) {
        if (error instanceof Error) reason = error.message;
      }
    }
    throw new InvalidArgumentError(reason);
  };
}
