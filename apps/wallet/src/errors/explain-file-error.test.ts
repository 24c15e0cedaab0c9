import { expect, test } from "vitest";
import { readTextFile } from "../browser/read-text-file.ts";
import { explainFileError } from "./explain-file-error.ts";

test.each([
  ["UTF-16 without a BOM", Buffer.from("legal winner", "utf16le")],
  ["Windows-1252", Buffer.from("légal winner", "latin1")],
])("tells the user how to save a file that is %s", async (_, bytes) => {
  const message = await readTextFile(new Blob([new Uint8Array(bytes)])).catch(explainFileError);
  expect(message).toContain("save it with UTF-8 encoding");
});

test("does not blame the encoding for another failure", () => {
  expect(explainFileError(new Error("the file was deleted"))).toBe("Something went wrong. Try again.");
});
