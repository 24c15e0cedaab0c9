import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { inspect } from "node:util";
import { expect, test } from "vitest";
import { initTestSite, prepareSite } from "../testing/site-fixture.ts";
import { readDatabaseOption } from "./database-file.ts";
import { joinSite } from "./join-site.ts";

const URL = "postgres://fog:the-password@127.0.0.1:1/fog";

test.for([
  ["a trailing newline", Buffer.from(`${URL}\n`)],
  ["a BOM and CRLF", Buffer.from(`\ufeff${URL}\r\n`)],
  ["UTF-16", Buffer.from(`\ufeff${URL}\r\n`, "utf16le")],
] as const)("reads a file with %s", async ([, bytes]) => {
  const databaseFile = join((await prepareSite()).parent, "database.url");
  writeFileSync(databaseFile, bytes);
  expect(readDatabaseOption({ databaseFile })).toBe(URL);
});

test("init and join name the flag of an invalid file, and never quote the password", async () => {
  const { parent, options } = await prepareSite();
  const file = join(parent, "database.url");
  const tokenFile = join(parent, "token");
  writeFileSync(tokenFile, "0".repeat(64));
  for (const [databaseFile, contents, message] of [
    [URL, "", "but the file was not found"],
    [file, "\n", "must contain a URL"],
    [file, `${URL}\r\n${URL}`, "has several lines"],
    [file, URL.replace("password", "password@"), "percent-encode"],
  ] as const) {
    writeFileSync(file, contents);
    for (const run of [initTestSite, joinSite]) {
      const error = inspect(
        await run({ ...options, tokenFile, databaseFile }).catch((error: unknown) => error),
      );
      expect(error).toContain("--database-file must");
      expect(error).toContain(message);
      expect(error).not.toContain("the-password");
    }
  }
  await expect(joinSite({ dir: options.dir, tokenFile })).rejects.toThrow("needs the first host's database");
  expect(existsSync(options.dir)).toBe(false);
});
