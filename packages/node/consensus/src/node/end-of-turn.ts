/** Resolves at the end of the current event loop turn, after pending I/O has been processed. */
export function endOfTurn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
