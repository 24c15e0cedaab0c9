import { buildInfo, buildInfoJson } from "@mobilecoin-ts/service";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";

/** Adds `show-build-info`. */
export function addBuildInfoCommand(program: Command, { terminal }: CommandContext): void {
  program
    .command("show-build-info")
    .description("show this program's build information")
    .option("--git-commit", "print only the commit")
    .option("--profile", "print only the build profile")
    .option("--debug", "print only whether this is a debug build")
    .option("--all", "print all fields as JSON")
    .action((options: Readonly<Record<"gitCommit" | "profile" | "debug", boolean | undefined>>) => {
      const info = buildInfo();
      const name = (["gitCommit", "profile", "debug"] as const).find((field) => options[field] === true);
      terminal.out.write(name === undefined ? buildInfoJson(info) : info[name]);
    });
}
