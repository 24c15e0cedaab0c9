import { encodeQR } from "qr";

/** A QR code as a single SVG path. */
export interface QrPath {
  /** The number of modules per side, including the four-module quiet zone. */
  readonly size: number;
  readonly path: string;
}

const BORDER = 4;

/**
 * The QR mask pattern. Choosing the best of the eight takes about 100 ms on a phone. The encoded data is effectively
 * random, so any mask works equally well, and scanners support all of them.
 */
const MASK = 0;

/** Encodes `text` as a QR code. @throws Error if `text` exceeds the maximum of 2,953 bytes. */
export function qrPath(text: string): QrPath {
  const rows = encodeQR(text, "raw", { ecc: "low", border: BORDER, mask: MASK });
  let path = "";
  rows.forEach((row, y) => {
    for (let x = 0; x < row.length; x++) {
      if (!row[x]) continue;
      const start = x;
      while (row[x + 1]) x++;
      path += `M${start} ${y}h${x + 1 - start}v1H${start}z`;
    }
  });
  return { size: rows.length, path };
}
