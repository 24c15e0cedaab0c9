import { expect, test } from "vitest";
import { ChangeKeys } from "./legacy-change-keys.ts";

test("at most 100 subaddresses are listed for an unused memo, also across restarts", () => {
  let keys = new ChangeKeys({ keys: [], withUnusedMemo: 0 });
  for (let i = 0; i < 240; i++) {
    keys.note(new Uint8Array(66), () => new Uint8Array(32).fill(i >> 1));
    if (i === 100) keys = new ChangeKeys(keys.stored);
  }
  expect(keys.stored.keys).toHaveLength(100);
  keys.note(new Uint8Array(66).with(0, 2), () => new Uint8Array(32).fill(255));
  expect(keys.stored.keys).toHaveLength(101);
});
