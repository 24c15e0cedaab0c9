/**
 * The files that an enclave loads. The manifest lists each file's host path and hash, and MRENCLAVE covers the manifest.
 * Files are therefore listed individually, so that nothing else on the signing machine affects the measurement.
 */
import { posix } from "node:path";
import { bytesToHex } from "@mobilecoin-ts/crypto";

/** The path of the bundle inside the enclave. */
export const BUNDLE_PATH = "/enclave/enclave.mjs";
/** The path of Node.js inside the enclave, and its default path on the host. */
export const NODE_PATH = "/usr/bin/node";
/** The directory of the shared libraries inside the enclave. */
export const LIBRARY_DIRECTORY = "/lib";

/** The libraries that the official Node.js binary links to. Gramine provides a patched C library. */
const DEFAULT_LIBRARIES = [
  "{{ gramine.runtimedir() }}/ld-linux-x86-64.so.2",
  "{{ gramine.runtimedir() }}/libc.so.6",
  "{{ gramine.runtimedir() }}/libdl.so.2",
  "{{ gramine.runtimedir() }}/libm.so.6",
  "{{ gramine.runtimedir() }}/libpthread.so.0",
  "/usr/lib/x86_64-linux-gnu/libatomic.so.1",
  "/usr/lib/x86_64-linux-gnu/libgcc_s.so.1",
  "/usr/lib/x86_64-linux-gnu/libstdc++.so.6",
];

export interface MeasuredFileOptions {
  /**
   * The path of the bundle on the server. The path is measured, so prefer the file name alone: `startEnclave` runs
   * Gramine in the bundle's directory.
   */
  readonly bundleFile: string;
  /** The SHA-256 hash of the bundle (32 bytes). The enclave does not start if the file does not match. */
  readonly bundleSha256: Uint8Array;
  /** The path of the Node binary on the signing machine and the server. Defaults to `/usr/bin/node`. */
  readonly node?: string;
  /** The paths of additional shared libraries. Each replaces the default library with the same file name, if any. */
  readonly libraries?: readonly string[];
}

interface MeasuredFiles {
  readonly mounts: readonly { readonly path: string; readonly uri: string }[];
  readonly trustedFiles: readonly (string | { readonly uri: string; readonly sha256: string })[];
}

/** Returns the manifest entries that make Node.js, its libraries and the bundle available inside the enclave. */
export function listMeasuredFiles(options: MeasuredFileOptions): MeasuredFiles {
  const { bundleFile, bundleSha256, node = NODE_PATH, libraries = [] } = options;
  const withName = (file: string) => [posix.basename(file), file] as const;
  // The order of the entries is measured, but lock files do not record it, so it must not depend on the caller's order.
  const additional = [...new Map(libraries.map(withName))].sort(([a], [b]) => (a < b ? -1 : 1));
  const byName = new Map([...DEFAULT_LIBRARIES.map(withName), ...additional]);
  const runtime = [
    ...[...byName].map(([name, file]) => ({ path: `${LIBRARY_DIRECTORY}/${name}`, uri: `file:${file}` })),
    { path: NODE_PATH, uri: `file:${node}` },
  ];
  const bundle = `file:${bundleFile}`;
  return {
    mounts: [...runtime, { path: BUNDLE_PATH, uri: bundle }],
    trustedFiles: [...runtime.map(({ uri }) => uri), { uri: bundle, sha256: bytesToHex(bundleSha256) }],
  };
}
