import { expect, test } from "vitest";
import { pinBaseImages } from "./base-images.ts";

const DIGEST = `sha256:${"0".repeat(64)}`;
const FILE = "FROM local:1 AS plain\nFROM registry.test/base:1 AS base\nFROM base\n";

test("pins only registry images that have no digest", () => {
  const pinned = pinBaseImages(FILE, () => DIGEST);
  expect(pinned).toBe(FILE.replace("base:1", `base:1@${DIGEST}`));
  expect(pinBaseImages(pinned, () => "")).toBe(pinned);
});

test("rejects an invalid digest", () => {
  expect(() => pinBaseImages(FILE, () => "")).toThrow("digest for registry.test/base:1");
});
