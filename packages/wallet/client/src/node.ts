/**
 * The packed client's root entry point in Node.js. It loads the wallet's code on first use, so that importing the package
 * is cheap. Other runtimes get `index.ts`, because Cloudflare Workers can compile WebAssembly only at startup.
 */
import type * as root from "./index.ts";

export * from "./basics.ts";

export const openWallet: typeof root.openWallet = async (...args) =>
  (await import("./index.ts")).openWallet(...args);
