import { runInThisContext } from "node:vm";
import { transformSync } from "esbuild";
import { expect, test } from "vitest";
import { embedBinaries } from "./embed.ts";

test("embedded binaries decode to their original bytes", () => {
  const binaries = [
    Uint8Array.from({ length: 256 }, (_, i) => i),
    Uint8Array.from({ length: 50_001 }, (_, i) => (i * i) % 251),
    Uint8Array.of(255),
    new Uint8Array(0),
  ];
  const { code } = transformSync(embedBinaries(binaries), { loader: "ts" });
  const decoded: unknown = runInThisContext(`(() => { ${code}; return [0, 1, 2, 3].map(codeOf); })()`);
  expect(decoded).toEqual(binaries);
});
