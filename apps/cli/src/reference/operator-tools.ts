import { readFileSync } from "node:fs";
import { text } from "node:stream/consumers";
import { createClient } from "@connectrpc/connect";
import { parseSigStruct, SIGSTRUCT_LENGTH } from "@mobilecoin-ts/attestation";
import { bytesToHex, encodeEd25519PrivateDer, encodePem, Hc128Rng } from "@mobilecoin-ts/crypto";
import { buildInfo, buildInfoJson, grpcTransport } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { AdminAPI } from "@mobilecoin-ts/wire/gen/admin_pb";
import type { Command } from "commander";
import { CliError } from "../cli-error.ts";
import { printClientToken } from "../client-token.ts";
import type { CommandContext } from "../command-context.ts";
import { required, uriOf } from "../commands/service-options.ts";
import { writeOutput } from "../output-file.ts";
import { allowOptionsBeforeSubcommand } from "../overridden-options.ts";
import { printLine } from "../terminal.ts";
import { parseSeed } from "./key-files.ts";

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

/** Adds `mc-util-grpc-admin-tool`, a command-line client for the admin API (04 section 2.9.4). */
export function addAdminToolCommand(program: Command, { terminal }: CommandContext): void {
  const tool = program
    .command("mc-util-grpc-admin-tool")
    .description("query a server's admin API, or change its log filter");
  const add = (name: string, description: string) =>
    tool
      .command(name)
      .description(description)
      .addOption(
        required(
          "--uri <uri>",
          "admin URI of the server, such as insecure-mca://127.0.0.1:9091/",
          "MC_URI",
        ).argParser(uriOf("admin")),
      );
  const ask = async <T>(
    { uri }: { readonly uri: ServiceUri },
    call: (client: ReturnType<typeof createClient<typeof AdminAPI>>) => Promise<T>,
  ): Promise<T> => {
    using transport = grpcTransport(uri);
    return await call(createClient(AdminAPI, transport)).catch((cause: unknown) => {
      throw new CliError(`the request to ${uri} failed`, { cause });
    });
  };
  add("metrics", "print metrics in the Prometheus format").action(async (options) =>
    printLine(terminal, (await ask(options, (client) => client.getPrometheusMetrics({}))).metrics),
  );
  add("get-info", "print the server's identity and configuration").action(async (options) => {
    const info = await ask(options, (client) => client.getInfo({}));
    printLine(terminal, `Service name: ${info.name}`);
    printLine(terminal, `Service id:   ${info.id}`);
    printLine(terminal, `RUST_LOG:     ${info.rustLog}`);
    printLine(terminal, `Build info:   ${info.buildInfoJson}`);
    printLine(terminal, `Config json:  ${info.configJson}`);
  });
  add("set-rust-log", "change the server's log filter")
    .argument("<filter>", "log filter, such as info,mc_consensus=debug")
    .action(async (rustLog: string, options) => {
      await ask(options, (client) => client.setRustLog({ rustLog }));
      printLine(terminal, "Done.");
    });
  add("test-log-error", "make the server log an error, to test alerts").action(async (options) => {
    await ask(options, (client) => client.testLogError({}));
    printLine(terminal, "Done.");
  });
  allowOptionsBeforeSubcommand(tool, "--uri <uri>");
}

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

/** Adds `mc-sgx-css-dump`, which prints the fields of an enclave's SIGSTRUCT (05 section 2.13). */
export function addCssDumpCommand(program: Command, { terminal }: CommandContext): void {
  program
    .command("mc-sgx-css-dump")
    .description(`show the fields of a SIGSTRUCT, a .css file of ${SIGSTRUCT_LENGTH} bytes`)
    .argument("[file]", "SIGSTRUCT file (default: standard input)")
    .argument("[output-file]", "output file (default: standard output)")
    .action(async (file: string | undefined, output: string | undefined) => {
      const content =
        file === undefined
          ? Buffer.from(await text(process.stdin.setEncoding("latin1")), "latin1")
          : readFileSync(file);
      const css = parseSigStruct(new Uint8Array(content));
      const hex = (bytes: Uint8Array) => `0x${bytesToHex(bytes)}`;
      const fields = {
        header: hex(css.header),
        vendor: hex(css.vendor),
        date: css.date,
        MRSIGNER: hex(css.mrSigner),
        signature: hex(css.signature),
        miscselect: css.miscSelect,
        attributes: css.attributesFlags,
        MRENCLAVE: hex(css.mrEnclave),
        isvprodid: css.isvProdId,
        isvsvn: css.isvSvn,
      };
      const lines = Object.entries(fields).map(([name, value]) => `    ${name}: ${value}, \n`);
      const description = `Signature {\n${lines.join("")}}\n`;
      if (output === undefined) terminal.out.write(description);
      else writeOutput(output, description, { inputs: [file] });
    });
}
