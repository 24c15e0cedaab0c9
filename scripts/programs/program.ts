/** A simulation or a benchmark. */
export interface Program {
  /** The entry file, relative to the repository root. */
  readonly entry: string;
  readonly summary: string;
  /** The options of each run in the catalog's tier. An empty string runs the program with its defaults. */
  readonly runs: readonly [string, ...string[]];
}

/** The programs that one npm command runs. */
export interface Catalog {
  /** The npm script. */
  readonly command: string;
  /** The name of the tier that runs every program. */
  readonly tier: string;
  /** The program that runs if the command has options but no name. */
  readonly defaultName: string;
  readonly programs: Readonly<Record<string, Program>>;
}
