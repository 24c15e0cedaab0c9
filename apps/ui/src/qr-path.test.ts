import decodeQR from "qr/decode.js";
import { expect, test } from "vitest";
import { qrPath } from "./qr-path.ts";

test("produces a path that a QR scanner can decode", () => {
  const text =
    "mob:///b58/4fPeJSRhLhCSyBXCCqSZ1fkMZmYXkXYZnHFhqHDB4bFS9A2vVnvwdcvXT6iYtgqpoNYXfFAfyVFTcMvZ7hYk";
  expect(decodeQR(drawn(qrPath(text), 4))).toBe(text);
});

test("rejects text that is too long for a QR code", () => {
  expect(() => qrPath("a".repeat(2954))).toThrow();
});

/** Rasterizes the code at `scale` pixels per module. */
function drawn({ size, path }: ReturnType<typeof qrPath>, scale: number) {
  const width = size * scale;
  const data = new Uint8Array(width * width * 4).fill(255);
  for (const [, x, y, length] of path.matchAll(/M(\d+) (\d+)h(\d+)v1H\d+z/g))
    for (let row = 0; row < scale; row++)
      for (let column = 0; column < Number(length) * scale; column++) {
        const pixel = (Number(y) * scale + row) * width + Number(x) * scale + column;
        data.fill(0, pixel * 4, pixel * 4 + 3);
      }
  return { width, height: width, data };
}
