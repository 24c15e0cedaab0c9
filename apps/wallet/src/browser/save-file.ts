/** Downloads a file to the browser's default location, or to one that the user selects. */
export function saveFile(name: string, content: Uint8Array | string): void {
  const part = typeof content === "string" ? content : new Uint8Array(content);
  const address = URL.createObjectURL(new Blob([part]));
  const link = document.createElement("a");
  link.href = address;
  link.download = name;
  link.click();
  // The browser reads the URL asynchronously after the click.
  setTimeout(() => URL.revokeObjectURL(address), 60_000);
}

/** Returns a backup file name such as `mobilecoin-wallet-2026-12-23.backup`. */
export function backupName(now = new Date()): string {
  return `mobilecoin-wallet-${now.toISOString().slice(0, 10)}.backup`;
}
