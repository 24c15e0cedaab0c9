/** An immutable piece of a large record. A given piece object always encodes to the same bytes. */
export interface ContentPiece {
  /**
   * A 32-byte digest that identifies the content. If it is set, a piece that is already stored can be recognized
   * without being encoded.
   */
  readonly digest?: Uint8Array;
  encode(): Uint8Array;
}

/** The number of items per piece. A piece takes a few milliseconds to encode and is about 100 KB. */
const PIECE_SIZE = 256;

/** Splits a list into pieces for storage. A piece whose items are unchanged does not need to be encoded again. */
export class PiecedList<T> {
  readonly #encode: (items: readonly T[]) => Uint8Array;
  #pieces: readonly (ContentPiece & { readonly items: readonly T[] })[] = [];

  constructor(encode: (items: readonly T[]) => Uint8Array) {
    this.#encode = encode;
  }

  /**
   * Splits the list into pieces, without preserving the order of the items. Removing an item changes only the piece
   * that held it.
   */
  piecesOf(list: readonly T[]): readonly ContentPiece[] {
    const loose = new Set(list);
    const pieces = this.#pieces.filter(
      ({ items }) => items.length === PIECE_SIZE && items.every((item) => loose.has(item)),
    );
    for (const { items } of pieces) for (const item of items) loose.delete(item);
    for (const rest = [...loose]; rest.length > 0;) {
      const items = rest.splice(0, PIECE_SIZE);
      pieces.push({ items, encode: () => this.#encode(items) });
    }
    this.#pieces = pieces;
    return pieces;
  }
}
