import { spawnSync } from "node:child_process";
import { mkdtempDisposableSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";

const COMMANDS = join(import.meta.dirname, "../../../deploy/shop/commands.sh");

/** Runs a script after `source commands.sh`, in a directory with this `.env`. */
function run(settings: string | Uint8Array, script: string) {
  using directory = mkdtempDisposableSync(join(tmpdir(), "shop-settings-"));
  const path = join(directory.path, ".env");
  writeFileSync(path, settings, { mode: 0o600 });
  const options = { cwd: directory.path, env: { PATH: process.env.PATH }, encoding: "utf8" } as const;
  const { status, stdout, stderr } = spawnSync(
    "bash",
    ["--norc", "-c", `source "$0"; ${script}`, COMMANDS],
    options,
  );
  expect(statSync(path).mode & 0o777).toBe(0o600);
  return { status, stdout, stderr, file: readFileSync(path, "utf8") };
}

test.for([
  ["no last line end", 'A="1"\nB="old"'],
  ["CRLF", 'A="1"\r\nB="old"\r\n'],
  ["CRLF and no last line end", 'A="1"\r\nB="old"'],
  ["a BOM", '\uFEFFA="1"\nB="old"\n'],
] as const)("settings with %s are repaired", ([, settings]) => {
  expect(run(settings, 'printf %s "$A$B"; save B new; printf %s "$A$B"')).toEqual({
    status: 0,
    stdout: "1old1new",
    stderr: "",
    file: 'A="1"\nB="old"\nB="new"\n',
  });
});

test.for([
  ["A=Corner Books", "Corner Books"],
  ["A=Ada's Books  # the name", "Ada's Books"],
  ["A=Tea&Cake#1", "Tea&Cake#1"],
  ["A = 60 ", "60"],
  ["A=key\u00a0", "key"],
  ["A='a$b'", "a$b"],
  ["# a comment\nexport A='a \"b\"'", 'a "b"'],
] as const)("the setting %j is read as Compose reads it", ([line, value]) => {
  const script = 'save B new; printf %s "$A|$B"';
  expect(run(`${line}\n`, script)).toMatchObject({ status: 0, stdout: `${value}|new`, stderr: "" });
});

test("a value that Compose would interpolate is rejected, and a new key is still stored", () => {
  const stderr = expect.stringContaining("in A, so put its value in single quotes");
  expect(run("A=ab$cd\n", "save B new")).toMatchObject({ status: 1, stderr, file: 'A=ab$cd\nB="new"\n' });
});

test("settings in UTF-16 are rejected and left unchanged", () => {
  const settings = Buffer.from('\uFEFFA="1"\r\n', "utf16le");
  const stderr = expect.stringContaining("expected UTF-8");
  expect(run(settings, "save B new")).toMatchObject({ status: 1, stderr, file: settings.toString() });
});

test.for(["pay.invalid:8443", "https://pay.invalid:8443", "HTTP://pay.invalid:8443//", "pay.invalid:8443/"])(
  "the domain %s is stored without a scheme or slashes",
  (domain) => {
    for (const { file } of [
      run("", `save CHECKOUT_DOMAIN ${domain}`),
      run(`CHECKOUT_DOMAIN="${domain}"`, ""),
    ])
      expect(file).toMatch(/CHECKOUT_DOMAIN="pay.invalid:8443"\n$/);
  },
);

test.for(["CHECKOUT_DOMAIN https://pay.invalid/shop", "CHECKOUT_DOMAIN https://", "A $'key\\r'"])(
  "save %s is rejected",
  (setting) => {
    expect(run('A="1"\n', `save ${setting}`)).toMatchObject({ status: 1, file: 'A="1"\n' });
  },
);
