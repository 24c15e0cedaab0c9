// The layout of an LMDB format 1 data file, which the reference writes with LMDB 0.9 on 64-bit machines. All numbers in
// the file are little-endian.

export const MAGIC = 0xbeefc0de;
export const DATA_FORMAT = 1;

/**
 * Offsets in a page header. The header is followed by the 16-bit offsets of the page's nodes, which end at `lower`. The
 * nodes start at `upper`. An overflow page stores its page count in place of those two fields.
 */
export const PAGE = { number: 0, flags: 10, lower: 12, upper: 14, overflowCount: 12, end: 16 };
export const PAGE_FLAGS = { branch: 0x01, leaf: 0x02, overflow: 0x04, meta: 0x08 };

/** Offsets in a meta page. There are two meta pages, and the one with the newer transaction is current. */
export const META = {
  magic: 16,
  version: 20,
  mapSize: 32,
  freeTable: 40,
  /** The page size occupies an otherwise unused field of the free table's descriptor. */
  pageSize: 40,
  mainTable: 88,
  lastPage: 136,
  transaction: 144,
  end: 152,
};

/** Offsets in a table descriptor. */
export const TABLE = {
  flags: 4,
  depth: 6,
  branchPages: 8,
  leafPages: 16,
  overflowPages: 24,
  entries: 32,
  root: 40,
  end: 48,
};
/** The root page number of an empty table. */
export const NO_PAGE = 0xffff_ffff_ffff_ffffn;

/**
 * Offsets in a node header, which is followed by the key and the data. In a branch page, a 48-bit child page number
 * takes the place of `dataLength` and `flags`.
 */
export const NODE = { dataLength: 0, flags: 4, keyLength: 6, end: 8 };
/**
 * Node flags: `big` means that the data is on overflow pages, `table` that it is a table descriptor, and `duplicates`
 * that it is a table or an embedded page whose keys are the values of this node's key.
 */
export const NODE_FLAGS = { big: 0x01, table: 0x02, duplicates: 0x04 };

/** A key and one of its values. */
export type TableEntry = readonly [key: Uint8Array, value: Uint8Array];
