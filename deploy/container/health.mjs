// Queries the gRPC health service of the container's server, and exits with 0 if it is serving. The address comes from
// the first argument or MC_CLIENT_LISTEN_URI. A server without a listen URI counts as healthy while it is running.
import { request as plain } from "node:http";
import { request as secure } from "node:https";

const uri = process.argv[2] ?? process.env.MC_CLIENT_LISTEN_URI;
if (uri === undefined) process.exit(0);
const isPlain = uri.startsWith("insecure-");
const { port } = new URL(uri.replace(/^[a-z0-9-]+:/, "http:"));

const healthCheck = (isPlain ? plain : secure)({
  host: "127.0.0.1",
  port,
  path: "/grpc.health.v1.Health/Check",
  method: "POST",
  headers: { "content-type": "application/json" },
  timeout: 8_000,
  // The certificate is issued for the public host name, not for the loopback address.
  rejectUnauthorized: false,
});
healthCheck.on("error", fail).on("timeout", () => fail(new Error("the health check timed out")));
healthCheck.on("response", async (response) => {
  let text = "";
  for await (const part of response) text += part;
  if (response.statusCode !== 200 || JSON.parse(text).status !== "SERVING") fail(new Error(text));
});
healthCheck.end("{}");

function fail(error) {
  process.stderr.write(`${error.message}\n`);
  process.exit(1);
}
