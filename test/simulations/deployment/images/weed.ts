/** Emulates `weed server` and `weed shell` with s3rver. It checks a request's access key id, but not its signature. */
import { readFileSync } from "node:fs";
import { createServer, request } from "node:http";
import { text } from "node:stream/consumers";
import S3rver from "s3rver";
import { z } from "zod";

const S3_PORT = 8333;
const BACKEND = { host: "127.0.0.1", port: 8888 };
const USERS = z.strictObject({
  identities: z.array(
    z.strictObject({
      name: z.string(),
      credentials: z.array(z.strictObject({ accessKey: z.string().min(1), secretKey: z.string().min(1) })),
      actions: z.array(z.enum(["Read", "List", "Write"])),
    }),
  ),
});

async function serve(directory: string, usersFile: string): Promise<void> {
  const { identities } = USERS.parse(JSON.parse(readFileSync(usersFile, "utf8")));
  await new S3rver({ address: BACKEND.host, port: BACKEND.port, silent: true, directory }).run();
  createServer((incoming, response) => {
    const { authorization = "", host: _, ...headers } = incoming.headers;
    const { method, url: path } = incoming;
    const action = method === "GET" || method === "HEAD" ? "Read" : "Write";
    const user = identities.find(({ credentials }) =>
      credentials.some(({ accessKey }) => authorization.includes(`Credential=${accessKey}/`)),
    );
    if (user?.actions.includes(action) !== true) {
      response.writeHead(403).end("<Error><Code>AccessDenied</Code></Error>");
      return;
    }
    incoming.pipe(
      request({ ...BACKEND, method, path, headers }, (answer) => {
        answer.pipe(response.writeHead(answer.statusCode ?? 500, answer.headers));
      }),
    );
  }).listen(S3_PORT);
}

async function shell(command: string): Promise<void> {
  const [, bucket] = /^s3\.bucket\.create -name (\S+)\n$/.exec(command) ?? [];
  if (bucket === undefined) throw new Error(`unsupported shell command: ${command}`);
  const { status } = await fetch(`http://${BACKEND.host}:${BACKEND.port}/${bucket}`, { method: "PUT" });
  if (status !== 200) throw new Error(`cannot create the bucket ${bucket}: status ${status}`);
}

const args = process.argv.slice(2).join(" ");
const [, directory, usersFile] =
  /^server -s3 -dir=(\S+) -s3\.config=(\S+) -master\.telemetry=false$/.exec(args) ?? [];
if (directory !== undefined && usersFile !== undefined) await serve(directory, usersFile);
else if (args === "shell") await shell(await text(process.stdin));
else throw new Error(`unsupported command: weed ${args}`);
