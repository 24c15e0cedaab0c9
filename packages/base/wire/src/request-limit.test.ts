import { describe, expect, test } from "vitest";
import { readRequestLimit } from "./request-limit.ts";

describe.each([
  ["mc-max-key-images", "mc-max-search-keys"],
  ["mc-max-search-keys", "mc-max-key-images"],
] as const)("%s", (name, otherName) => {
  test.each(["", "Grpc-Metadata-"])("is read with the prefix %j", (prefix) => {
    expect(readRequestLimit(new Headers({ [prefix + name]: "60000" }), name)).toBe(60_000);
  });

  test.each(["", "0", "-1", "+512", "512.5", "1e3", "0x200", "512, 512", "many", "9".repeat(400)])(
    "is ignored if it is %j",
    (value) => expect(readRequestLimit(new Headers({ [name]: value }), name)).toBeUndefined(),
  );

  test("is undefined if a response states only the other limit", () => {
    expect(readRequestLimit(new Headers({ [otherName]: "700" }), name)).toBeUndefined();
  });
});
