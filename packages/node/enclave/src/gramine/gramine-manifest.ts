import { stringify } from "smol-toml";
import { EnclaveError } from "../error.ts";
import { HOST_PORT_VARIABLE } from "../trusted/enclave-main.ts";
import { deriveLimits, type EnclaveLoad, formatSize } from "./enclave-size.ts";
import { UNMITIGATED_PEERS_VARIABLE } from "./gramine-platform.ts";
import {
  BUNDLE_PATH,
  LIBRARY_DIRECTORY,
  listMeasuredFiles,
  type MeasuredFileOptions,
  NODE_PATH,
} from "./measured-files.ts";

/**
 * The flag that prevents V8 from reserving at least 8 GiB of address space for each WebAssembly memory. Node.js skips
 * the reservation automatically only if the operating system limits the address space (`ulimit -v`), and it does not
 * recognize an enclave's size as such a limit.
 */
const SMALL_WASM_MEMORIES = "--disable-wasm-trap-handler";

const STACK_SIZE = "4M";

export interface GramineManifestOptions extends MeasuredFileOptions, EnclaveLoad {
  /** ISVPRODID and ISVSVN, as in the enclave's declaration. */
  readonly productId: number;
  readonly securityVersion: number;
  /** Flags for Node and V8. They are included in the measurement. */
  readonly nodeFlags?: readonly string[];
  /** The enclave size in bytes, which must be a power of two. Defaults to the smallest size that fits. */
  readonly size?: bigint;
  /** Whether to build a debug enclave. The host can read a debug enclave's memory, so clients reject it. */
  readonly debug?: boolean;
  /**
   * Whether the enclave trusts peers on platforms whose advisories need software mitigations, which these enclaves
   * lack. Defaults to false. The choice changes the measurement.
   */
  readonly allowUnmitigatedPeers?: boolean;
  /** @internal Environment variables for the program, which are measured. */
  readonly environment?: Readonly<Record<string, string>> | undefined;
  /** Whether to allocate pages on demand (EDMM). Requires Linux 6.0 and a CPU that supports EDMM. */
  readonly dynamicMemory?: boolean;
  /**
   * The host directory for a mount that Gramine encrypts. By default there is no such mount, because these enclaves
   * seal their own data.
   */
  readonly encryptedFolder?: string;
}

/**
 * Returns a Gramine manifest template (the input to `gramine-manifest`) that runs a trusted program on SGX. All code is
 * measured. The enclave receives none of the host's command line or environment, except for the port that the host
 * listens on (05 section 5.1).
 *
 * @throws EnclaveError `Bundle` if the options are invalid or the program does not fit in `size`.
 */
export function gramineManifest(options: GramineManifestOptions): string {
  const { productId, securityVersion, nodeFlags = [] } = options;
  const { debug = false, dynamicMemory = false, encryptedFolder } = options;
  requireOptions(options);
  const needed = deriveLimits(options);
  const { size = needed.size } = options;
  if (size < needed.size) {
    throw new EnclaveError(
      "Bundle",
      `cannot generate the manifest: the program needs an enclave of ${formatSize(needed.size)}, got ${formatSize(size)}; increase the size, or reduce the capacity or the number of workers`,
    );
  }

  const files = listMeasuredFiles(options);
  return stringify({
    loader: {
      entrypoint: { uri: "file:{{ gramine.libos }}" },
      log_level: "error",
      argv: ["node", SMALL_WASM_MEMORIES, ...nodeFlags, BUNDLE_PATH],
      env: {
        ...options.environment,
        LD_LIBRARY_PATH: LIBRARY_DIRECTORY,
        // This is only a loopback port. A wrong value makes the enclave unreachable but does no other harm.
        [HOST_PORT_VARIABLE]: { passthrough: true },
        ...(options.allowUnmitigatedPeers === true ? { [UNMITIGATED_PEERS_VARIABLE]: "1" } : {}),
      },
    },
    libos: { entrypoint: NODE_PATH },
    fs: {
      mounts: [
        ...files.mounts,
        { type: "tmpfs", path: "/tmp" },
        ...(encryptedFolder === undefined
          ? []
          : [
              {
                type: "encrypted",
                path: "/state",
                uri: `file:${encryptedFolder}`,
                key_name: "_sgx_mrenclave",
              },
            ]),
      ],
    },
    sgx: {
      debug,
      remote_attestation: "dcap",
      isvprodid: productId,
      isvsvn: securityVersion,
      enclave_size: `${size / 2n ** 20n}M`,
      max_threads: needed.threads,
      edmm_enable: dynamicMemory,
      // V8 maps memory without reserving it, which EDMM supports only with this option.
      use_exinfo: dynamicMemory,
      file_check_policy: "strict",
      trusted_files: files.trustedFiles,
    },
    sys: { stack: { size: STACK_SIZE }, disallow_subprocesses: true },
  });
}

function requireOptions(options: GramineManifestOptions): void {
  const { bundleFile, bundleSha256, productId, securityVersion, size, workers = 0 } = options;
  const isU16 = (value: number) => Number.isInteger(value) && value >= 0 && value <= 0xffff;
  const problem =
    bundleSha256.length !== 32
      ? "the bundle's SHA-256 hash must be 32 bytes"
      : bundleFile.includes("/") && !bundleFile.startsWith("/")
        ? "the bundle path must be absolute or a file name"
        : !isU16(productId) || !isU16(securityVersion)
          ? "the product id and security version must be integers from 0 to 65535"
          : size !== undefined && (size & (size - 1n)) !== 0n
            ? "the enclave size must be a power of two"
            : !Number.isInteger(workers) || workers < 0
              ? "the number of workers must be a non-negative integer"
              : undefined;
  if (problem !== undefined) throw new EnclaveError("Bundle", `cannot generate the manifest: ${problem}`);
}
