import { expect, test } from "vitest";
import { readKeyImageLimit } from "./key-image-limit.ts";

test.each(["mc-max-key-images", "Grpc-Metadata-Mc-Max-Key-Images"])("reads the limit from %s", (name) => {
  expect(readKeyImageLimit(new Headers({ [name]: "60000" }))).toBe(60_000);
});

test.each(["", "0", "-1", "+512", "512.5", "1e3", "0x200", "512, 512", "many", "9".repeat(400)])(
  "ignores the invalid limit %j",
  (value) => expect(readKeyImageLimit(new Headers({ "mc-max-key-images": value }))).toBeUndefined(),
);

test("a response without the header has no limit", () => {
  expect(readKeyImageLimit(new Headers())).toBeUndefined();
});
