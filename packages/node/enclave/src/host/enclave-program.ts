import { fileURLToPath } from "node:url";
import { type SimulatedEnclaveIdentity, simulatedMeasurement } from "@mobilecoin-ts/attestation";
import type { AnyCalls, EnclaveDeclaration } from "../declaration.ts";
import { checkManifest } from "../gramine/check-manifest.ts";
import { bundleEnclave, type EnclaveBundle } from "./bundle.ts";
import { type BundledPackage, listBundledPackages } from "./bundled-packages.ts";
import { type RunningEnclave, type StartEnclaveOptions, startEnclave } from "./start-enclave.ts";

/**
 * Returns the sizes in bytes of a program's large allocations. The capacity of its map defaults to that of a production
 * deployment.
 */
type ListMemories = (settings: {
  readonly capacity?: number | undefined;
  readonly workers: number;
}) => number[];

/** A package's trusted program, ready to be bundled and started. */
export interface EnclaveProgram<Calls extends AnyCalls> {
  /**
   * Bundles the program into one file, at most once per process and directory. A simulated enclave's measurement is
   * derived from the file's hash.
   *
   * @param directory The directory in which to cache the bundle. Defaults to a temporary directory.
   * @throws EnclaveError `Bundle`
   */
  bundle(directory?: string): Promise<EnclaveBundle>;
  /**
   * Returns the identity by which clients recognize the simulated enclave. The parameter and errors are the same as for
   * `bundle`.
   */
  identity(directory?: string): Promise<SimulatedEnclaveIdentity>;
  /** Lists the allocations that determine the enclave size. Undefined if the program has no map. */
  readonly listMemories?: ListMemories | undefined;
  /** Returns the packages in the bundle. The list is empty in the published package, which has no sources. */
  packages(): Promise<BundledPackage[]>;
  /**
   * Bundles and starts the program.
   *
   * @throws EnclaveError `Bundle` or `StartFailed`
   */
  start(options: StartProgramOptions): Promise<RunningEnclave<EnclaveDeclaration<Calls>>>;
}

export interface StartProgramOptions extends StartEnclaveOptions {
  /** The directory in which to cache the bundle. Defaults to a temporary directory. */
  readonly bundleFolder?: string;
  /** The capacity of the map that the caller will create, if any. A Gramine manifest must have room for it. */
  readonly capacity?: number | undefined;
}

/**
 * Creates an `EnclaveProgram` from a declaration and its implementation.
 *
 * @param main The program's main file, whose last statement calls `enclaveMain`.
 */
export function enclaveProgram<const Calls extends AnyCalls>(
  declaration: EnclaveDeclaration<Calls>,
  main: URL,
  listMemories?: ListMemories,
): EnclaveProgram<Calls> {
  const bundles = new Map<string, Promise<EnclaveBundle>>();
  const bundle = async (directory?: string): Promise<EnclaveBundle> => {
    const key = directory ?? "";
    const bundle =
      bundles.get(key) ??
      bundleEnclave(fileURLToPath(main), directory === undefined ? {} : { folder: directory });
    bundles.set(key, bundle);
    try {
      return await bundle;
    } catch (error) {
      bundles.delete(key);
      throw error;
    }
  };
  return {
    bundle,
    packages: () => listBundledPackages(fileURLToPath(main)),
    identity: async (directory) => {
      const { productId, securityVersion } = declaration;
      const { mrEnclave } = simulatedMeasurement((await bundle(directory)).sha256, productId);
      return { mrEnclave, productId, securityVersion };
    },
    listMemories,
    start: async (options) => {
      const { mode, capacity, workers = 0 } = options;
      const built = await bundle(options.bundleFolder);
      if ("manifestFile" in mode && mode.manifestFile !== undefined) {
        const memories = capacity === undefined ? [] : (listMemories?.({ capacity, workers }) ?? []);
        checkManifest(mode.manifestFile, { bundleSha256: built.sha256, workers, memories, capacity });
      }
      return startEnclave(declaration, built, options);
    },
  };
}
