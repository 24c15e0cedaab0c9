/** Makes the published packages report an unsupported Node.js version when they are imported, as the `mobilecoin` command does. */

/** File name of the check in each package's built files. */
export const VERSION_CHECK_FILE = "node-version.js";

/**
 * Returns a module that throws on Node.js versions older than the major version `minimum`. Bun, Deno, Electron and workerd
 * report a Node.js version that does not describe their JavaScript engine, so they are exempt.
 */
export function versionCheck(minimum: string): string {
  return `const { node, bun, deno, electron } = globalThis.process?.versions ?? {};
if (node && !bun && !deno && !electron && globalThis.navigator?.userAgent !== "Cloudflare-Workers") {
  if (Number.parseInt(node, 10) < ${minimum}) {
    throw new Error(\`mobilecoin-ts requires Node.js ${minimum} or later, but \${process.execPath} is \${node}: upgrade Node.js\`);
  }
}
`;
}
