/**
 * Receives the row with the key `index`, or undefined if there is none. Only the first `length` bytes of `row` belong to it,
 * and the next read of any LMDB database overwrites them.
 */
export type RowVisitor = (row: Uint8Array | undefined, length: number, index: number) => void;

/**
 * Visits the rows whose keys are the big-endian 64-bit integers in [`start`, `end`), without allocating anything per row.
 *
 * @param read a table's `getBinaryFast`
 */
export function scanRows(
  read: (key: Uint8Array) => Uint8Array | undefined,
  start: number,
  end: number,
  visit: RowVisitor,
): void {
  const key = new Uint8Array(8);
  const view = new DataView(key.buffer);
  for (let index = start; index < end; index++) {
    view.setUint32(0, Math.floor(index / 2 ** 32));
    view.setUint32(4, index);
    const row = read(key);
    visit(row, row?.length ?? 0, index);
  }
}
