import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parseSteps, type Step, Terminal } from "./terminal.ts";

export const MANUAL = join(import.meta.dirname, "../../../docs/operators");

export interface Procedure {
  /** The variables in the page's `| Input | Value |` tables, up to the end of the procedure. */
  readonly inputs: readonly string[];
  readonly steps: readonly Step[];
}

/** The sections of `deployment.md` that form the tutorial, in order. */
const FIRST_HOUR = [
  "bring-up-a-new-network",
  "add-fog",
  "send-and-receive-a-payment",
  "on-separate-machines",
  "troubleshooting",
];

/** Matches a heading, or a whole code block, so that a shell comment is not mistaken for a heading. */
const HEADING_OR_CODE = /^ *```[\s\S]*?^ *```$|^(#+) (.*)/gm;

function toAnchor(title: string): string {
  return title
    .toLowerCase()
    .replace(/[^\w -]/g, "")
    .replaceAll(" ", "-");
}

/** Returns a page, or its section at `anchor` with any subsections, and the text above it. Throws if either does not exist. */
function readSection(file: string, anchor?: string): { above: string; text: string } {
  const page = readFileSync(file, "utf8");
  if (anchor === undefined) return { above: "", text: page };

  const headings = [...page.matchAll(HEADING_OR_CODE)].flatMap(({ index, 1: marks, 2: title = "" }) =>
    marks === undefined ? [] : [{ index, level: marks.length, anchor: toAnchor(title) }],
  );
  const start = headings.find((heading) => heading.anchor === anchor);
  if (start === undefined) throw new Error(`${file} has no section #${anchor}`);
  const end = headings.find(({ index, level }) => index > start.index && level <= start.level);
  return { above: page.slice(0, start.index), text: page.slice(start.index, end?.index) };
}

/** Reads a page of the operator manual, or the section of any level at `page.md#anchor`. Throws if it has no commands. */
export function readProcedure(link: string, manual = MANUAL): Procedure {
  const [path = "", anchor] = link.split("#");
  const { above, text } = readSection(join(manual, path), anchor);
  const steps = parseSteps(text);
  if (steps.length === 0) throw new Error(`${link} has no commands`);

  const tables = `${above}${text}`.match(/^\| Input \| Value \|\n(\|.*\n)+/gm)?.join("") ?? "";
  const firstColumn = tables.match(/^\|[^|]*/gm)?.join("") ?? "";
  return { inputs: [...new Set(firstColumn.match(/(?<=`)\w+(?=`)/g))], steps };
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

/** Returns the steps of the tutorial in a release's manual. */
export function readFirstHour(manual = MANUAL): Step[] {
  const page = join(manual, "first-hour.md");
  if (!existsSync(page))
    return FIRST_HOUR.flatMap((anchor) => readProcedure(`deployment.md#${anchor}`, manual).steps);

  // Upgrade tests follow manuals in which the tutorial is a separate page. There, a numbered item that starts with a
  // link includes the linked steps.
  return readSection(page)
    .text.split(/^\d\. \[.*?\]\((.*?)\)/m)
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
