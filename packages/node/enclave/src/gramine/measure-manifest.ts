import { execFile } from "node:child_process";
import { createHash, generateKeyPairSync } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { parseSigStruct } from "@mobilecoin-ts/attestation";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { parse } from "smol-toml";
import { EnclaveError } from "../error.ts";
import { BUNDLE_PATH } from "./measured-files.ts";

/** An enclave's SGX measurement and its inputs. Hashes are in hex. */
export interface ManifestMeasurement {
  readonly mrEnclave: string;
  /** The SHA-256 hash of each measured file by its host path. The bundle's key is `bundle`. */
  readonly files: Readonly<Record<string, string>>;
  /** The manifest's other values by their dotted keys, including the defaults that Gramine adds. */
  readonly settings: Readonly<Record<string, string>>;
}

/**
 * Computes the MRENCLAVE of a `gramineManifest` template with Gramine's own tools, which do not need SGX. The signing
 * key is not measured, so a temporary one is used.
 *
 * @throws EnclaveError `Bundle` if Gramine is not installed or one of its tools fails.
 */
export async function measureManifest(template: string): Promise<ManifestMeasurement> {
  const directory = mkdtempSync(join(tmpdir(), "mobilecoin-measure-"));
  try {
    writeFileSync(join(directory, "template"), template);
    await runTool(directory, "gramine-manifest", ["template", "enclave.manifest"]);
    const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 3072, publicExponent: 3 });
    writeFileSync(join(directory, "key.pem"), privateKey.export({ type: "pkcs1", format: "pem" }));
    await runTool(directory, "gramine-sgx-sign", [
      "--key=key.pem",
      "--manifest=enclave.manifest",
      "--output=signed",
    ]);
    const { mrEnclave } = parseSigStruct(readFileSync(join(directory, "enclave.sig")));
    return {
      mrEnclave: bytesToHex(mrEnclave),
      ...listInputs(readFileSync(join(directory, "signed"), "utf8")),
    };
  } finally {
    rmSync(directory, { recursive: true });
  }
}

function listInputs(manifest: string): Omit<ManifestMeasurement, "mrEnclave"> {
  const files: Record<string, string> = {};
  const settings: Record<string, string> = {};
  const visit = (key: string, value: unknown): void => {
    if (typeof value !== "object" || value === null) settings[key] = String(value);
    else if (key === "loader.argv") settings[key] = JSON.stringify(value);
    else if ("uri" in value && "sha256" in value) {
      const path = String(value.uri).replace(/^file:/, "");
      files[path.endsWith(".mjs") ? "bundle" : path] = String(value.sha256);
      if (key !== "loader.entrypoint") return;
      // The signing tool also measures Gramine's platform layer, which the manifest does not list.
      const platformLayer = join(dirname(path), "sgx/libpal.so");
      files[platformLayer] = createHash("sha256").update(readFileSync(platformLayer)).digest("hex");
    } else if ("path" in value) {
      // The bundle's mount only repeats its hash.
      const { path, ...mount } = value;
      if (path !== BUNDLE_PATH) visit(`fs.mounts[${path}]`, mount);
    } else for (const [name, child] of Object.entries(value)) visit(`${key}.${name}`, child);
  };
  for (const [key, value] of Object.entries(parse(manifest))) visit(key, value);
  return { files, settings };
}

async function runTool(directory: string, tool: string, args: readonly string[]): Promise<void> {
  try {
    await promisify(execFile)(tool, args, { cwd: directory });
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "ENOENT") {
      throw new EnclaveError(
        "Bundle",
        `${tool} was not found: install Gramine, or run this command in the SGX image`,
      );
    }
    // The last line of a Python traceback states the problem.
    throw new EnclaveError("Bundle", `${tool} failed: ${String(error).trim().split("\n").at(-1)}`);
  }
}
