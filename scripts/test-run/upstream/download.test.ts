import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { readUpstream } from "../../../test/conformance/upstream/files.ts";
import { createDirectory, createRepository } from "../testing/repository.ts";
import { checkFiles, downloadFiles, UnreachableError } from "./download.ts";

const PATH = "Tests/Key+Fixtures.swift";
const TEXT = "first line\nsecond line\n";
const hash = (text: string) => createHash("sha256").update(text).digest("hex");

beforeEach(() => void vi.stubEnv("GIT_ALLOW_PROTOCOL", "file"));
afterEach(() => void vi.unstubAllEnvs());

/** Returns a source whose pinned commit is only on a side branch, and asks for CRLF line endings. */
function createSource() {
  const { root, git, commit } = createRepository({ "other.txt": "not needed" });
  git("config", "uploadpack.allowFilter", "true");
  git("switch", "--create", "side");
  commit({ [PATH]: TEXT, ".gitattributes": "* text eol=crlf" });
  const pinned = readFileSync(join(root, ".git/refs/heads/side"), "utf8").trim();
  commit({ [PATH]: "a later version" });
  git("switch", "main");
  return { url: pathToFileURL(root).href, commit: pinned, files: { [PATH]: hash(TEXT) } };
}

test("downloads only the pinned files, byte for byte, and replaces a changed one", async () => {
  const source = createSource();
  const { root } = createDirectory({ [PATH]: "changed" });
  expect(checkFiles(source, root).get(PATH)).toContain(`got ${hash("changed")}`);
  // A Git hook that runs the tests sets this variable.
  vi.stubEnv("GIT_OBJECT_DIRECTORY", join(root, "objects"));

  await downloadFiles(source, [PATH], root);
  expect(readFileSync(join(root, PATH), "utf8")).toBe(TEXT);
  expect(readdirSync(root, { recursive: true })).toEqual(["Tests", join(PATH)]);
  expect(checkFiles(source, root).size).toBe(0);
});

test("stores no file that is absent or has another hash, and does not report that as a lack of network access", async () => {
  const source = { ...createSource(), files: { [PATH]: hash("other"), "absent.txt": hash(TEXT) } };
  const { root } = createDirectory();
  for (const [path, problem] of [
    [PATH, `: expected the SHA-256 ${hash("other")}, got ${hash(TEXT)}`],
    ["absent.txt", " is missing"],
  ] as const) {
    const error = await downloadFiles(source, [path], root).catch((error: unknown) => error);
    expect(error).toEqual(new Error(`${path} in ${source.url} at ${source.commit}${problem}`));
    expect(error).not.toBeInstanceOf(UnreachableError);
  }
  expect(readdirSync(root)).toEqual([]);
});

test("does not report a missing commit as a lack of network access", async () => {
  const source = { ...createSource(), commit: "1".repeat(40) };
  const download = downloadFiles(source, [PATH], createDirectory().root);
  await expect(download).rejects.toThrow(`cannot download ${PATH} from ${source.url}: fatal`);
  await expect(download).rejects.not.toThrow(UnreachableError);
});

test("names the file and the repository if the repository cannot be reached", async () => {
  const { root } = createDirectory();
  const url = pathToFileURL(join(root, "absent")).href;
  const download = downloadFiles({ url, commit: "1".repeat(40), files: {} }, [PATH], root);
  await expect(download).rejects.toThrow(UnreachableError);
  await expect(download).rejects.toThrow(`cannot download ${PATH} from ${url}: fatal`);
  expect(readdirSync(root)).toEqual([]);
});

test("a test cannot read a file that has another hash, from a directory relative to the user's", () => {
  const { root } = createDirectory({ "mobilecoin/sgx/css/src/valid.css": "changed" });
  vi.stubEnv("INIT_CWD", join(root, "mobilecoin"));
  vi.stubEnv("MOBILECOIN_UPSTREAM", "..");
  expect(() => readUpstream("mobilecoin", "sgx/css/src/valid.css")).toThrow("expected the SHA-256");
});
