import { createServer, type IncomingMessage } from "node:http";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { s3FileOpener } from "./s3-reader.ts";

const credentials = { accessKeyId: "KEY", secretAccessKey: "SECRET" };
let requests: IncomingMessage[];
let endpoint: string;

/** The first path segment is the bucket, and its name determines who may read. Only one file exists. */
const server = createServer((request, response) => {
  requests.push(request);
  const [, bucket, ...key] = (request.url ?? "").split("?")[0]!.split("/");
  const isSigned = request.headers.authorization?.includes("Credential=KEY/") === true;
  if (bucket === "private" && !isSigned)
    return response.writeHead(403).end("<Error><Code>AccessDenied</Code></Error>");
  if (bucket === "elsewhere") return response.writeHead(301, { "x-amz-bucket-region": "eu-west-1" }).end();
  if (bucket === "none") return response.writeHead(404).end("<Error><Code>NoSuchBucket</Code></Error>");
  return key.join("/") === "node%20%231/a.pb" ? response.end("bytes") : response.writeHead(404).end();
});

beforeEach(async () => {
  requests = [];
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const address = server.address();
  endpoint = `http://127.0.0.1:${typeof address === "object" && address !== null ? address.port : 0}`;
});

afterEach(async () => {
  vi.unstubAllEnvs();
  server.closeAllConnections();
  await new Promise((resolve) => server.close(resolve));
});

const read = async (open: ReturnType<typeof s3FileOpener>, bucket: string, file = "a.pb") => {
  const url = new URL(`s3://${bucket}/node%20%231/${file}?region=eu-west-2&endpoint=${endpoint}`);
  const parts = await open(url, undefined);
  return parts && Buffer.concat(await Array.fromAsync(parts)).toString();
};

test("reads public files without credentials", async () => {
  const open = s3FileOpener({ credentials });
  expect(await read(open, "public")).toBe("bytes");
  expect(await read(open, "public", "b.pb")).toBeUndefined();
  expect(requests.map(({ headers }) => headers.authorization)).toEqual([undefined, undefined]);
});

test("reads private files with credentials, and skips the anonymous attempt afterward", async () => {
  const open = s3FileOpener({ credentials });
  expect(await read(open, "private")).toBe("bytes");
  expect(await read(open, "private", "b.pb")).toBeUndefined();
  expect(requests.map(({ headers }) => headers.authorization !== undefined)).toEqual([false, true, true]);
});

test("reports the access error if there are no credentials", async () => {
  for (const name of ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_PROFILE"]) vi.stubEnv(name, "");
  for (const name of ["AWS_SHARED_CREDENTIALS_FILE", "AWS_CONFIG_FILE"]) vi.stubEnv(name, "/dev/null");
  await expect(read(s3FileOpener({}), "private")).rejects.toThrow(/access is denied \(403, AccessDenied\)/);
});

test("reports a wrong region and a missing bucket", async () => {
  const open = s3FileOpener({ credentials });
  await expect(read(open, "elsewhere")).rejects.toThrow(/\?region=eu-west-1/);
  await expect(read(open, "none")).rejects.toThrow(/no such bucket/);
});
