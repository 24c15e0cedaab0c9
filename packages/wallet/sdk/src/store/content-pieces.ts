/** A piece of a long content. For as long as it is the same object, it says the same. */
export interface ContentPiece {
  /** 32 bytes that identify the content. If present, a piece that is already stored is recognized without encoding it. */
  readonly digest?: Uint8Array;
  encode(): Uint8Array;
}

/** Items to a piece: some milliseconds to encode them, some 100 KB to write. */
const PIECE_SIZE = 256;

/** A list that is stored piece by piece: those whose items stay the same objects need not be encoded again. */
export class PiecedList<T> {
  readonly #encode: (items: readonly T[]) => Uint8Array;
  #pieces: readonly (ContentPiece & { readonly items: readonly T[] })[] = [];

  constructor(encode: (items: readonly T[]) => Uint8Array) {
    this.#encode = encode;
  }

  /** Returns pieces that hold the items in any order. Removing an item changes only the piece that held it. */
  piecesOf(list: readonly T[]): readonly ContentPiece[] {
    const loose = new Set(list);
    const pieces = this.#pieces.filter(
      ({ items }) => items.length === PIECE_SIZE && items.every((item) => loose.has(item)),
    );
    for (const { items } of pieces) for (const item of items) loose.delete(item);
    for (const rest = [...loose]; rest.length > 0; ) {
      const items = rest.splice(0, PIECE_SIZE);
      pieces.push({ items, encode: () => this.#encode(items) });
    }
    this.#pieces = pieces;
    return pieces;
  }
}
