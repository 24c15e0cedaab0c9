import { createHash } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { UserError } from "@mobilecoin-ts/operations";
import { PROGRAM_NAMES } from "@mobilecoin-ts/operations/enclaves/programs";
import { readVerifiedSigStruct } from "@mobilecoin-ts/operations/trust";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { addJsonOption, examples } from "../../../options/shared-options.ts";
import { printJson, printLine, type Terminal } from "../../../terminal/terminal.ts";
import { describeBundle, readSgxLock, readSourceLock, type SgxLock } from "../../enclave/lock-files.ts";
import { compareBundles, compareSgxLocks, compareSigStruct, type Difference } from "./differences.ts";
import { addManifestOptions, buildTemplate, type ManifestOptions } from "./manifest-options.ts";

interface VerifyOptions extends ManifestOptions {
  readonly lock?: string;
  readonly sigstruct?: string;
  readonly json?: boolean;
}

interface Verification {
  readonly program: string;
  readonly bundleSha256: string;
  readonly mrEnclave?: string;
  readonly differences: readonly Difference[];
}

/** Adds `enclave lock` and `enclave verify`, which record and reproduce measurements. */
export function addVerifyCommands(enclave: Command, { terminal }: CommandContext): void {
  addManifestOptions(enclave.command("lock"))
    .description(
      "print an enclave's SGX measurement and all of its inputs as JSON (needs Gramine, but not SGX)",
    )
    .addHelpText("after", examples("mobilecoin enclave lock --program fog-view > fog-view.lock.json"))
    .action(async (options: ManifestOptions) => {
      const lock = await buildSgxLock(options, terminal);
      terminal.out.write(`${JSON.stringify(lock, undefined, 2)}\n`);
    });

  const verify = enclave
    .command("verify")
    .description("rebuild enclaves, compare them with their lock files, and name any input that differs")
    .option("--lock <file>", "also reproduce the SGX measurement in this output of enclave lock")
    .option("--sigstruct <file>", "also reproduce the SGX measurement in this .sig file");
  addJsonOption(addManifestOptions(verify))
    .addHelpText(
      "after",
      `
Without options, this command checks all four bundles and does not need Gramine.
With --lock or --sigstruct, pass the options that generated the manifest.
Either file is enough, but only the lock file identifies an input that differs.
With only --sigstruct, also pass --program. The signature is verified, and its
product ID, security version and debug flag are compared with the manifest.
The exit status is 1 if anything differs.
${examples("mobilecoin enclave verify", "mobilecoin enclave verify --lock fog-view.lock.json --sigstruct fog-view.sig")}`,
    )
    .action(async (options: VerifyOptions) => {
      const given = Object.keys(options).filter((name) => verify.getOptionValueSource(name) !== "default");
      const enclaves = await verifyEnclaves(options, given, terminal);
      const matches = enclaves.every(({ differences }) => differences.length === 0);
      if (options.json === true) printJson(terminal, { matches, enclaves });
      else for (const line of enclaves.flatMap(describeVerification)) printLine(terminal, line);
      if (!matches) {
        throw new UserError("a rebuilt enclave differs from the expected one", {
          advice:
            "use the release's sources, SGX image and manifest options; after an intended source change, run: npm run generate",
        });
      }
    });
}

/** Warns if a file is not the Node.js binary in the committed lock file. Gramine reports a missing file. */
function warnAboutUnpinnedNode(file: string, terminal: Terminal): void {
  if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true) return;
  const { version, sha256: expected } = readSourceLock().node;
  const actual = createHash("sha256").update(readFileSync(file)).digest("hex");
  if (actual === expected) return;
  terminal.err.write(
    `Warning: ${file} is not the official Node.js ${version} that this release pins: expected ${expected}, got ${actual}.\n`,
  );
}

async function buildSgxLock(options: ManifestOptions, terminal: Terminal): Promise<SgxLock> {
  const { measureManifest } = await import("@mobilecoin-ts/enclave");
  warnAboutUnpinnedNode(options.node, terminal);
  return { format: 1, program: options.program, ...(await measureManifest(await buildTemplate(options))) };
}

/** Rebuilds the selected enclaves. `given` lists the options that the user specified. */
async function verifyEnclaves(
  options: VerifyOptions,
  given: readonly string[],
  terminal: Terminal,
): Promise<Verification[]> {
  const lock = options.lock === undefined ? undefined : readSgxLock(options.lock);
  const signed = options.sigstruct === undefined ? undefined : readVerifiedSigStruct(options.sigstruct);
  const isSgx = lock !== undefined || signed !== undefined;
  if (!isSgx && given.some((name) => name !== "program" && name !== "json")) {
    throw new UserError("manifest options affect only the SGX measurement", {
      advice: "add --lock or --sigstruct",
      exitCode: 2,
    });
  }
  const hasProgram = given.includes("program");
  const program = hasProgram ? options.program : (lock?.program ?? options.program);
  // An empty directory ensures that no cached bundle is used.
  const bundleFolder = mkdtempSync(join(tmpdir(), "mobilecoin-verify-"));
  try {
    if (!isSgx) {
      return await Promise.all(
        (hasProgram ? [program] : PROGRAM_NAMES).map((name) => verifyBundle(name, bundleFolder)),
      );
    }
    const bundle = await verifyBundle(program, bundleFolder);
    const rebuilt = await buildSgxLock({ ...options, program, bundleFolder }, terminal);
    const differences = [...bundle.differences];
    if (lock !== undefined) differences.push(...compareSgxLocks(lock, rebuilt));
    if (signed !== undefined) differences.push(...compareSigStruct(signed, rebuilt));
    // Both lock files list the bundle.
    const unique = new Map(differences.map((difference) => [difference.input, difference]));
    return [{ ...bundle, mrEnclave: rebuilt.mrEnclave, differences: [...unique.values()] }];
  } finally {
    rmSync(bundleFolder, { recursive: true });
  }
}

async function verifyBundle(program: string, directory: string): Promise<Verification> {
  const rebuilt = await describeBundle(program, directory);
  return {
    program,
    bundleSha256: rebuilt.sha256,
    differences: compareBundles(readSourceLock().bundles[program], rebuilt),
  };
}

function describeVerification({ program, bundleSha256, mrEnclave, differences }: Verification): string[] {
  if (differences.length === 0) {
    return [
      `${program}: ${mrEnclave === undefined ? `bundle ${bundleSha256}` : `MRENCLAVE ${mrEnclave}`} matches`,
    ];
  }
  return differences.map(
    ({ input, expected, actual }) =>
      `${program}: ${input} differs: expected ${expected ?? "none"}, got ${actual ?? "none"}`,
  );
}
