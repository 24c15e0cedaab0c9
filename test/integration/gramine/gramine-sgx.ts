// A fake `gramine-sgx NAME`. It runs the manifest's bundle with this Node.js and serves Gramine's attestation files
// from a directory. Creating `/dev/attestation` requires root, so access to it is redirected.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import fs, { writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { simulatedMeasurement, simulatedReportBody } from "@mobilecoin-ts/attestation";
import { parse } from "smol-toml";

const DEVICE = "/dev/attestation/";
const MAC_AND_KEY_ID = new Uint8Array(48);

interface Settings {
  /** The directory of the attestation files. */
  readonly folder: string;
  readonly quotingUrl: string;
  /** The base64 certificate that replaces Intel's root in the bundle. */
  readonly root: string;
}

interface Manifest {
  readonly loader: { readonly env: Readonly<Record<string, unknown>> };
  readonly sgx: {
    readonly isvprodid: number;
    readonly isvsvn: number;
    readonly trusted_files: readonly (string | { readonly uri: string; readonly sha256: string })[];
  };
}

const [settingsFile = "", name = ""] = process.argv.slice(2);
const settings: Settings = JSON.parse(fs.readFileSync(settingsFile, "utf8"));
const { loader, sgx } = parse(fs.readFileSync(`${name}.manifest.sgx`, "utf8")) as unknown as Manifest;

for (const variable of Object.keys(process.env)) if (!(variable in loader.env)) delete process.env[variable];

const program = sgx.trusted_files.find((file) => typeof file === "object");
if (program === undefined) throw new Error("the manifest has no trusted file with a hash");
const code = fs.readFileSync(program.uri.replace("file:", ""));
const hash = createHash("sha256").update(code).digest();
if (hash.toString("hex") !== program.sha256)
  throw new Error("the program's hash does not match the signed manifest");

const measurement = simulatedMeasurement(hash, sgx.isvprodid);

function reportBody(): Uint8Array {
  const reportData = new Uint8Array(fs.readFileSync(`${DEVICE}user_report_data`));
  return simulatedReportBody({
    ...measurement,
    productId: sgx.isvprodid,
    securityVersion: sgx.isvsvn,
    reportData,
  });
}

/** Requests a quote from a child process, because file reads are synchronous. */
function quote(): Buffer {
  const quoteScript = fileURLToPath(new URL("./request-quote.ts", import.meta.url));
  return execFileSync(process.execPath, [quoteScript, settings.quotingUrl], { input: reportBody() });
}

const generators: Readonly<Record<string, () => Uint8Array>> = {
  [`${DEVICE}report`]: () => Buffer.concat([reportBody(), MAC_AND_KEY_ID]),
  [`${DEVICE}quote`]: quote,
};
const { readFileSync, openSync } = fs;
const moved = <T>(path: T): T | string =>
  typeof path === "string" && path.startsWith(DEVICE)
    ? join(settings.folder, path.slice(DEVICE.length))
    : path;
Object.assign(fs, {
  readFileSync: (path: fs.PathOrFileDescriptor, options?: null) =>
    generators[String(path)]?.() ?? readFileSync(moved(path), options),
  openSync: (path: fs.PathLike, ...rest: [fs.OpenMode]) => openSync(moved(path), ...rest),
});
syncBuiltinESMExports();

// Tests cannot get quotes signed by Intel, so replace the root certificate.
const copy = join(settings.folder, "program.mjs");
writeFileSync(
  copy,
  code.toString("utf8").replace(/SGX_ROOT_CA = "[^"]+"/, `SGX_ROOT_CA = "${settings.root}"`),
);
await import(pathToFileURL(copy).href);
