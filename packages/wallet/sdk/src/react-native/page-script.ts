/** The WebView's script, in parts. The published package replaces this module with a bundle of page-main.ts. */
export const PAGE_SCRIPT: readonly string[] = [
  'throw new Error("the WebView script is available only in the built package")',
];
