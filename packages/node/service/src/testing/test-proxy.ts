import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";

/** A loopback proxy. It resolves every name under `.test` to 127.0.0.1, and rejects other hosts. */
interface TestProxy extends Disposable {
  /** The proxy's URL, including any required credentials. */
  readonly url: string;
  readonly port: number;
  /** The `host:port` of every tunnel that an authenticated client requested. */
  readonly targets: readonly string[];
  /** Every SOCKS login that a client sent, as `user:password`. */
  readonly logins: readonly string[];
}

const CREDENTIALS = "ann:hunter2@/";

/** A SOCKS proxy requires `CREDENTIALS`, accepts them optionally, or accepts any login, as Tor does. */
type LoginPolicy = "required" | "optional" | "any";

export async function startTestProxy(
  scheme: "socks5" | "http",
  policy: LoginPolicy = "required",
): Promise<TestProxy> {
  const targets: string[] = [];
  const logins: string[] = [];
  const sockets = new Set<Socket>();
  const track = (socket: Socket) => {
    sockets.add(socket);
    return socket.on("error", () => socket.destroy());
  };
  const serve = async (client: Socket) => {
    const target = await (scheme === "http" ? readConnect(client) : readSocks(client, policy, logins));
    if (target === undefined) return;
    targets.push(target);
    const [, port] = /\.test:(\d+)$/.exec(target) ?? [];
    if (port === undefined) return void client.destroy();
    const upstream = track(connect(Number(port), "127.0.0.1"));
    await once(upstream, "connect");
    // If the server speaks first, deliver its bytes together with the reply, as a busy proxy does.
    await new Promise((resolve) => setTimeout(resolve, 5));
    const reply =
      scheme === "http" ? Buffer.from("HTTP/1.1 200 OK\r\n\r\n") : Buffer.of(5, 0, 0, 1, 0, 0, 0, 0, 0, 0);
    client.write(Buffer.concat([reply, upstream.read() ?? Buffer.of()]));
    client.on("close", () => upstream.destroy());
    client.pipe(upstream).pipe(client);
  };
  const server = createServer(
    { noDelay: true },
    (client) => void serve(track(client)).catch(() => client.destroy()),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = server.address();
  const port = typeof address === "object" && address !== null ? address.port : 0;
  const login = policy === "required" ? `${CREDENTIALS.split(":").map(encodeURIComponent).join(":")}@` : "";
  return {
    url: `${scheme}://${login}127.0.0.1:${port}`,
    port,
    targets,
    logins,
    [Symbol.dispose]() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

async function read(socket: Socket): Promise<Buffer> {
  return (await once(socket, "data"))[0];
}

async function readConnect(client: Socket): Promise<string | undefined> {
  const request = String(await read(client));
  if (request.includes(`Basic ${btoa(CREDENTIALS)}\r\n`)) return /^CONNECT (\S+)/.exec(request)?.[1];
  client.end("HTTP/1.1 407 Proxy Authentication Required\r\ncontent-length: 0\r\n\r\n");
  return undefined;
}

/** Performs the handshakes of RFC 1928 and RFC 1929, up to the final reply. */
async function readSocks(client: Socket, policy: LoginPolicy, logins: string[]): Promise<string | undefined> {
  const usesLogin = (await read(client)).subarray(2).includes(2);
  if (!usesLogin && policy === "required") return void client.end(Buffer.of(5, 0xff));
  client.write(Buffer.of(5, usesLogin ? 2 : 0));
  if (usesLogin) {
    const message = await read(client);
    const userEnd = 2 + message.readUInt8(1);
    const login = `${message.subarray(2, userEnd)}:${message.subarray(userEnd + 1)}`;
    logins.push(login);
    if (policy !== "any" && login !== CREDENTIALS) return void client.end(Buffer.of(1, 1));
    client.write(Buffer.of(1, 0));
  }
  const request = await read(client);
  const host = request[3] === 3 ? request.subarray(5, -2) : request.subarray(4, -2).join(".");
  return `${host}:${request.readUInt16BE(request.length - 2)}`;
}
