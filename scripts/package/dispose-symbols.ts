/**
 * Code that defines `Symbol.dispose` and `Symbol.asyncDispose` in engines that lack them, such as WebKit. Without it, a
 * `[Symbol.dispose]()` method is named "undefined" and every `using` declaration throws.
 *
 * Every browser bundle and every published module that needs the symbols starts with this code. An imported polyfill would not
 * work, because the packages declare `sideEffects: false` and bundlers would drop it. The registered symbols are the ones that
 * esbuild, Oxc and Babel fall back to when they compile `using`.
 */
export const DISPOSE_SYMBOLS =
  'Symbol.dispose ??= Symbol.for("Symbol.dispose"); Symbol.asyncDispose ??= Symbol.for("Symbol.asyncDispose");';
