import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { afterAll, beforeAll, expect, test } from "vitest";
import { staticFiles } from "./static-files.ts";

const directory = mkdtempSync(join(tmpdir(), "static-files-"));
const LARGE = "go();".repeat(1000);
const files: Readonly<Record<string, string>> = {
  "secret.txt": "not for everybody",
  "app/index.html": "<p>hello</p>",
  "app/files/main-AB12CD34.js": "go()",
  "app/large.js": LARGE,
  "app/font.woff2": LARGE,
  "app/_headers": "/*\n  X-Frame-Options: DENY\n",
};
for (const [path, content] of Object.entries(files)) {
  mkdirSync(join(directory, path, ".."), { recursive: true });
  writeFileSync(join(directory, path), content);
}
const serve = staticFiles(join(directory, "app"), "/explorer/");
const server = createServer(async (incoming, response) => {
  response.setHeader("vary", "Origin");
  if (!(await serve(incoming, response))) response.writeHead(404).end();
});

beforeAll(() => new Promise<void>((resolve) => void server.listen(0, "127.0.0.1", resolve)));
afterAll(async () => {
  await new Promise((resolve) => server.close(resolve));
  rmSync(directory, { recursive: true });
});

/** Sends a raw request, because `fetch` would normalize dot segments in the path. */
async function get(path: string, headers: Record<string, string> = {}) {
  const { port } = server.address() as AddressInfo;
  return new Promise<{ status: number | undefined; headers: NodeJS.Dict<string | string[]>; body: string }>(
    (resolve, reject) => {
      request({ host: "127.0.0.1", port, path, headers, agent: false }, async (response) => {
        const bytes = await buffer(response);
        const encoding = response.headers["content-encoding"];
        const decode = encoding === "br" ? brotliDecompressSync : gunzipSync;
        const body = String(encoding === undefined ? bytes : decode(bytes));
        resolve({ status: response.statusCode, headers: response.headers, body });
      })
        .on("error", reject)
        .end();
    },
  );
}

test("serves files with the directory's headers and cache lifetimes", async () => {
  const page = await get("/explorer/?from=link");
  expect(page).toMatchObject({ status: 200, body: files["app/index.html"] });
  expect(page.headers).toMatchObject({ "x-frame-options": "DENY", "cache-control": "no-cache" });
  expect((await get("/explorer/", { "if-none-match": String(page.headers.etag) })).status).toBe(304);
  const script = await get("/explorer/files/main-AB12CD34.js");
  expect(script.headers["cache-control"]).toContain("immutable");
});

test.each([
  "/explorer/../secret.txt",
  "/explorer/%2e%2e/secret.txt",
  "/explorer/..%2fsecret.txt",
  "/explorer/..%5csecret.txt",
  "/explorer/%00",
  "/explorer/%",
  "/explorer/_headers",
  "/explorer/files",
  "/secret.txt",
])("does not serve %s", async (path) => {
  expect(await get(path)).toMatchObject({ status: 404, body: "" });
});

test.each([
  ["gzip, deflate, br, zstd", "br"],
  ["GZIP", "gzip"],
  ["br;q=0, *", "gzip"],
  ["br; q=0.5, gzip", "gzip"],
  ["gzip;q=0.5, identity", undefined],
  ["gzip;q=0, deflate", undefined],
  ["", undefined],
])("responds to Accept-Encoding %j with %s", async (accepted, encoding) => {
  const { headers, body } = await get("/explorer/large.js", { "accept-encoding": accepted });
  expect([headers["content-encoding"], headers.vary]).toEqual([encoding, "Origin, Accept-Encoding"]);
  expect(body).toBe(LARGE);
  expect(Number(headers["content-length"]) < 100).toBe(encoding !== undefined);
});

test.each(["font.woff2", "index.html"])("does not compress %s, which would not shrink", async (name) => {
  const { headers } = await get(`/explorer/${name}`, { "accept-encoding": "br" });
  expect(headers["content-encoding"]).toBeUndefined();
});

test("gives each encoding its own ETag, and notices when a file changes", async () => {
  const write = (text: string) => writeFileSync(join(directory, "app/changing.js"), text);
  const getAs = (encoding: string, tag = "") =>
    get("/explorer/changing.js", { "accept-encoding": encoding, "if-none-match": tag });
  write(LARGE);
  const tag = String((await getAs("br")).headers.etag);
  expect([(await getAs("gzip", tag)).status, (await getAs("identity", tag)).status]).toEqual([200, 200]);
  expect(await getAs("br", `"other", W/${tag}`)).toMatchObject({
    status: 304,
    headers: { etag: tag, vary: "Origin, Accept-Encoding" },
  });
  write(`${LARGE}stop();`);
  expect(await getAs("br", tag)).toMatchObject({ status: 200, body: `${LARGE}stop();` });
});
