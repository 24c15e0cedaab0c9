import type { Requirement } from "../test-run/requirements.ts";

/** A program's share of a tier. */
export interface Part {
  /** The options of each run. An empty string runs the program with its defaults. `SEED` stands for the tier's seed. */
  readonly runs: readonly [string, ...string[]];
  /** The time budget for all runs, on two idle cores. Default: no limit. */
  readonly minutes?: number;
  /**
   * A `background` part runs next to the others, which use the cores while it waits. A part that needs idle cores runs `alone`,
   * after all others. Default: `foreground`.
   */
  readonly queue?: "alone" | "background" | "foreground";
}

/** A simulation or a benchmark. */
export interface Program {
  /** The entry file, relative to the repository root. */
  readonly entry: string;
  readonly summary: string;
  readonly needs?: readonly Requirement[];
  /** The program's part in each tier that includes it. */
  readonly tiers: Readonly<Record<string, Part>>;
}

/** The programs that one npm command runs. */
export interface Catalog {
  /** The npm script. */
  readonly command: string;
  /** The command that prepares the machine and runs a tier, without its arguments. */
  readonly tierCommand: string;
  /** The program that runs if the command has options but no name. */
  readonly defaultName: string;
  readonly programs: Readonly<Record<string, Program>>;
}

export type NamedPart = Part & Program & { readonly name: string };

/** Returns the parts of a tier in the order in which they run, or none if the catalog has no such tier. */
export function listParts({ programs }: Catalog, tier: string): NamedPart[] {
  return Object.entries(programs).flatMap(([name, program]) => {
    const part = new Map(Object.entries(program.tiers)).get(tier);
    return part === undefined ? [] : [{ name, ...program, ...part }];
  });
}
