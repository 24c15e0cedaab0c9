import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { required } from "../../../options/service-options.ts";
import { printClientToken } from "../../../server/client-token.ts";

/** Adds `mc-util-grpc-token-generator`, which prints a client's username and password (04 section 2.9.3). */
export function addTokenGeneratorCommand(program: Command, { terminal }: CommandContext): void {
  program
    .command("mc-util-grpc-token-generator")
    .description("generate a client token for servers that use --client-auth-token-secret")
    .addOption(
      required("--shared-secret <hex>", "the servers' shared secret, 64 hex digits", "MC_SHARED_SECRET"),
    )
    .addOption(required("--username <name>", "user to issue the token to", "MC_USERNAME"))
    .action(({ sharedSecret, username }: { readonly sharedSecret: string; readonly username: string }) => {
      printClientToken(terminal, sharedSecret, username);
    });
}
