/**
 * Returns whether a file's mode grants its group or other users any permission besides the `allowed` mode bits.
 *
 * Always returns false on Windows. Access control lists protect files there, and Node.js reports mode 0666 for every
 * writable file.
 */
export function isAccessibleToOthers(file: { readonly mode: number }, allowed = 0): boolean {
  return process.platform !== "win32" && (file.mode & 0o077 & ~allowed) !== 0;
}
