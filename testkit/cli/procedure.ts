import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseSteps, type Step, Terminal } from "./terminal.ts";

export const MANUAL = join(import.meta.dirname, "../../docs/operators");

export interface Procedure {
  /** The variables in the `| Input | Value |` table before the page's first section. */
  readonly inputs: readonly string[];
  readonly steps: readonly Step[];
}

/** Returns a page, or its `##` section at `anchor`. Throws if either does not exist. */
function readText(file: string, anchor?: string): string {
  const page = readFileSync(file, "utf8");
  if (anchor === undefined) return page;
  const section = page.split(/^(?=## )/m).find((text) => {
    const title = /^#+ (.*)/.exec(text)?.[1]?.toLowerCase();
    return title?.replace(/[^\w -]/g, "").replaceAll(" ", "-") === anchor;
  });
  if (section === undefined) throw new Error(`${file} has no section #${anchor}`);
  return section;
}

/** Reads a page of the operator manual, or the `##` section at `page.md#anchor`. Throws if it has no commands. */
export function readProcedure(link: string, manual = MANUAL): Procedure {
  const [path = "", anchor] = link.split("#");
  const file = join(manual, path);
  const steps = parseSteps(readText(file, anchor));
  if (steps.length === 0) throw new Error(`${link} has no commands`);

  const [introduction = ""] = readText(file).split(/^## /m);
  const table = /^\| Input \|.*\n(\|.*\n)+/m.exec(introduction)?.[0] ?? "";
  const firstColumn = table.match(/^\|[^|]*/gm)?.join("") ?? "";
  return { inputs: firstColumn.match(/(?<=`)\w+(?=`)/g) ?? [], steps };
}

/** Throws if the procedure's page does not declare all of `inputs`. The shell's `set -u` detects a missing one. */
export function checkInputs(procedure: Procedure, inputs: Readonly<Record<string, string>>): void {
  const undeclared = Object.keys(inputs).filter((name) => !procedure.inputs.includes(name));
  if (undeclared.length > 0) throw new Error(`the page's input table lacks ${undeclared.join(", ")}`);
}

/** Returns a slice of a procedure's code blocks, so that a test can perform the manual steps between them. */
export function sliceProcedure({ inputs, steps }: Procedure, start: number, end?: number): Procedure {
  if (start >= steps.length) throw new Error(`expected more than ${start} code blocks, got ${steps.length}`);
  return { inputs, steps: steps.slice(start, end) };
}

/** Returns the steps of a release's tutorial, or of one section. A numbered item that starts with a link includes the linked steps. */
export function readFirstHour(manual = MANUAL, anchor?: string): Step[] {
  return readText(join(manual, "deployment.md"), anchor)
    .split(/^\d\. \[.*?\]\((.*?)\)/m)
    .flatMap((part, index) => (index % 2 === 0 ? parseSteps(part) : readProcedure(part, manual).steps));
}

/** Follows each procedure in a new `set -eu` shell. Servers that a procedure starts run until disposal. */
export class Operator implements Disposable {
  readonly #directory: string;
  readonly #env: NodeJS.ProcessEnv;
  readonly #terminals: Terminal[] = [];

  /** `env` describes the machine, such as its `PATH`. The shells inherit no other variables. */
  constructor(directory: string, env: NodeJS.ProcessEnv) {
    this.#directory = directory;
    this.#env = {
      HOME: directory,
      // No test may query the instance metadata service.
      AWS_EC2_METADATA_DISABLED: "true",
      ...env,
    };
  }

  /**
   * Runs a procedure, and returns its terminal. `adapt` can replace system paths and ports. Fails if a command
   * fails, or if the page does not declare an input.
   */
  async follow(
    procedure: Procedure,
    inputs: Readonly<Record<string, string>> = {},
    adapt: (commands: string) => string = (commands) => commands,
  ): Promise<Terminal> {
    checkInputs(procedure, inputs);
    const terminal = new Terminal(this.#directory, { ...this.#env, ...inputs });
    this.#terminals.push(terminal);

    await terminal.run({ isServer: false, commands: "set -eu" });
    for (const step of procedure.steps) await terminal.run({ ...step, commands: adapt(step.commands) });
    return terminal;
  }

  /** Runs a test's own commands in a new shell, and returns their output. */
  async run(commands: string): Promise<string> {
    return (await this.follow({ inputs: [], steps: [{ isServer: false, commands }] })).output.trim();
  }

  [Symbol.dispose](): void {
    for (const terminal of this.#terminals) terminal.close();
  }
}
