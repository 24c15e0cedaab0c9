import { encodeEd25519PrivateDer, encodePem, Hc128Rng } from "@mobilecoin-ts/crypto";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { required } from "../../../options/service-options.ts";
import { parseSeed } from "../../../reference/key-generation.ts";

/** Adds `mc-util-seeded-ed25519-key-gen`, which derives deterministic keys for tests. */
export function addSeededKeyCommand(program: Command, { terminal }: CommandContext): void {
  program
    .command("mc-util-seeded-ed25519-key-gen")
    .description("derive a private Ed25519 key from a seed and print it in PEM (for tests only)")
    .addOption(required("--seed <hex>", "64 hex digits", "MC_SEED").argParser(parseSeed))
    .action(({ seed }: { readonly seed: Uint8Array }) => {
      const key = new Hc128Rng(seed).bytes(32);
      terminal.out.write(`${encodePem("PRIVATE KEY", encodeEd25519PrivateDer(key)).trimEnd()}\n`);
    });
}
