import { Writable } from "node:stream";
import { expect, test } from "vitest";
import { LivePage } from "./live-page.ts";

test("redraws in place without wrapping or scrolling", () => {
  let written = "";
  const out = new Writable({
    write(chunk, _, done) {
      written += `${chunk}`;
      done();
    },
  });
  const page = new LivePage(Object.assign(out, { columns: 6, rows: 4 }));
  page.show(["a long line", "b"]);
  expect(written).toBe("\r\u001b[Ja lon\nb\n");
  written = "";
  page.show(["1", "2", "3", "4"]);
  expect(written).toBe("\u001b[2A\r\u001b[J1\n2\n3\n");
  written = "";
  page.show([]);
  expect(written).toBe("\u001b[3A\r\u001b[J");
});
