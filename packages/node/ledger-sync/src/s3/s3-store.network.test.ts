import { GetObjectCommand } from "@aws-sdk/client-s3";
import { useProxy } from "@mobilecoin-ts/service/proxy";
import { startTestProxy } from "@mobilecoin-ts/service/testing";
import { expect, test } from "vitest";
import { s3Client } from "./s3-store.ts";

test("an S3 client that was created before the proxy does not bypass it", async () => {
  using proxy = await startTestProxy("http");
  const client = await s3Client(
    { region: "us-east-1", endpoint: `http://127.0.0.1:${proxy.port}` },
    { credentials: { accessKeyId: "id", secretAccessKey: "secret" } },
  );
  using _ = useProxy(proxy.url);
  await expect(client.send(new GetObjectCommand({ Bucket: "bucket", Key: "key" }))).rejects.toThrow(
    "would bypass the proxy",
  );
});
