import type { Command } from "commander";
import type { CommandContext } from "../../core/command-context.ts";
import { type DeviceOptions, deviceEmulatorOption } from "../../ledger-device/device-options.ts";
import {
  addDataDirOption,
  addFogOptions,
  addJsonOption,
  examples,
  type FogOptions,
  type SharedOptions,
} from "../../options/shared-options.ts";

/** Adds `mobilecoin activity`. */
export function addActivityCommand(program: Command, context: CommandContext): void {
  addFogOptions(addJsonOption(addDataDirOption(program.command("activity <account>"))))
    .description("show the payments that an account has sent and received, according to the ledger")
    .addOption(deviceEmulatorOption())
    .addHelpText("after", examples("mobilecoin activity alice"))
    .action(async (account: string, options: SharedOptions & FogOptions & DeviceOptions) =>
      (await import("./show-activity.ts")).showActivity(context, account, options),
    );
}
