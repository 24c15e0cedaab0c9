/** The built files, keyed by `PACKAGE/PATH-IN-SRC` with forward slashes. `entries/` belongs to no package. */
export interface Build {
  /** JavaScript and declarations, and a `.js.map` file for each script that is compiled from a source file. */
  readonly modules: ReadonlyMap<string, string>;
  /**
   * The files to publish unchanged. These are data files and enclaves. An enclave's measurement depends on its exact
   * bytes.
   */
  readonly verbatim: ReadonlyMap<string, Uint8Array>;
}
