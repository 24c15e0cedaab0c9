/** The built files, keyed by `PACKAGE/PATH-IN-SRC` with forward slashes. `node-22.js` is shared by all packages. */
export interface Build {
  /** JavaScript and declarations. */
  readonly modules: ReadonlyMap<string, string>;
  /** The files to publish unchanged: data files, and enclaves, whose measurements depend on their exact bytes. */
  readonly verbatim: ReadonlyMap<string, Uint8Array>;
}
