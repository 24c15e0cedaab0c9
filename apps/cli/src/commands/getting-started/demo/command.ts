import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { examples } from "../../../options/shared-options.ts";
import { printLine } from "../../../terminal/terminal.ts";

/** Adds `mobilecoin demo`. */
export function addDemoCommand(program: Command, { terminal }: CommandContext): void {
  program
    .command("demo")
    .description("run an unattended tour: pay through Fog, attest enclaves and watch nodes reject attacks")
    .option("--archive <files...>", "archive files of real blocks to verify, in chain order")
    .addHelpText("after", examples("mobilecoin demo", "mobilecoin demo --archive 0000000000000001.pb"))
    .action(async ({ archive = [] }: { readonly archive?: readonly string[] }) => {
      const { runDemo } = await import("./run-demo.ts");
      await runDemo({ archives: archive, print: (line) => printLine(terminal, line) });
    });
}
