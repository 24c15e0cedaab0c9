import { expect, test } from "vitest";
import { listDistinctArchives } from "./distinct-archives.ts";

test("an archive that is listed twice counts once, however its URL is written", () => {
  const distinct = ["https://a.test/1/", "https://a.test/2/", "https://a.test:8443/1/", "file:///1/"];
  const repeated = ["https://a.test/1/", "https://A.test:443/1", "http://user@a.test/1//", "file:///1"];
  expect(listDistinctArchives([...distinct, ...repeated])).toEqual(distinct);
});
