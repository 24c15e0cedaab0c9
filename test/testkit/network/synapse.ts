/** Runs Synapse, a Matrix homeserver, so that it listens only on loopback and contacts no other server. */
import { randomBytes, randomUUID } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { z } from "zod";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { startCommand } from "../cli/running-command.ts";

export const SERVER_NAME = "localhost";

const UNLIMITED = { per_second: 1000, burst_count: 1000 };

const accountSchema = z.object({ user_id: z.string(), access_token: z.string() });
const eventSchema = z.object({
  event_id: z.string(),
  sender: z.string(),
  type: z.string(),
  content: z.record(z.string(), z.unknown()),
});
const pageSchema = z.object({ chunk: z.array(eventSchema), end: z.string().optional() });

type MatrixEvent = z.infer<typeof eventSchema>;

export interface Synapse extends AsyncDisposable {
  readonly url: string;
  register(name: string): Promise<MatrixUser>;
}

function createConfig(directory: string, port: number | undefined) {
  return {
    server_name: SERVER_NAME,
    // Synapse defaults to every interface, and to matrix.org as its key server.
    listeners: [{ port, bind_addresses: ["127.0.0.1"], type: "http", resources: [{ names: ["client"] }] }],
    trusted_key_servers: [],
    federation_domain_whitelist: [],
    send_federation: false,
    report_stats: false,
    url_preview_enabled: false,
    enable_media_repo: false,
    push: { enabled: false },
    database: { name: "sqlite3", args: { database: join(directory, "synapse.db") } },
    media_store_path: join(directory, "media"),
    signing_key: `ed25519 a_test ${randomBytes(32).toString("base64").replace("=", "")}`,
    macaroon_secret_key: randomUUID(),
    enable_registration: true,
    enable_registration_without_verification: true,
    bcrypt_rounds: 4,
    rc_message: UNLIMITED,
    rc_registration: UNLIMITED,
  };
}

/** Starts a homeserver with an empty database. `program` is the path of `synapse_homeserver`. */
export async function startSynapse(program: string): Promise<Synapse> {
  await using parts = new AsyncDisposableStack();
  const cwd = parts.adopt(mkdtempSync(join(tmpdir(), "synapse-")), (path) =>
    rmSync(path, { recursive: true }),
  );
  const [port] = await freePorts(1);
  writeFileSync(join(cwd, "homeserver.yaml"), JSON.stringify(createConfig(cwd, port)));
  const server = parts.use(startCommand(program, ["--config-path", "homeserver.yaml"], { cwd }));
  await server.says(/Synapse now listening on TCP port/);

  const url = `http://127.0.0.1:${port}`;
  const running = parts.move();
  return {
    url,
    async register(username) {
      const body = { username, password: randomUUID(), auth: { type: "m.login.dummy" } };
      const account = accountSchema.parse(await callApi(url, undefined, "POST", "/register", body));
      return new MatrixUser(url, account.user_id, account.access_token);
    },
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  };
}

async function callApi(
  url: string,
  token: string | undefined,
  method: string,
  path: string,
  body?: object,
): Promise<unknown> {
  const response = await fetch(`${url}/_matrix/client/v3${path}`, {
    method,
    headers: token === undefined ? {} : { authorization: `Bearer ${token}` },
    body: body === undefined ? null : JSON.stringify(body),
  });
  if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${await response.text()}`);
  return response.json();
}

/** A user who calls the client-server API directly. */
export class MatrixUser {
  readonly id: string;
  readonly token: string;
  readonly #url: string;

  constructor(url: string, id: string, token: string) {
    this.#url = url;
    this.id = id;
    this.token = token;
  }

  call(method: string, path: string, body?: object): Promise<unknown> {
    return callApi(this.#url, this.token, method, path, body);
  }

  async createRoom(): Promise<string> {
    const response = await this.call("POST", "/createRoom", { preset: "public_chat" });
    return z.object({ room_id: z.string() }).parse(response).room_id;
  }

  /** Sends an event, and returns its id. */
  async send(room: string, type: string, content: object): Promise<string> {
    const response = await this.call("PUT", `/rooms/${room}/send/${type}/${randomUUID()}`, content);
    return eventSchema.pick({ event_id: true }).parse(response).event_id;
  }

  /** Returns all of a room's events, newest first. */
  async listEvents(room: string): Promise<MatrixEvent[]> {
    const events: MatrixEvent[] = [];
    for (let from = ""; ;) {
      const page = pageSchema.parse(
        await this.call("GET", `/rooms/${room}/messages?dir=b&limit=1000${from}`),
      );
      events.push(...page.chunk);
      if (page.end === undefined) return events;
      from = `&from=${page.end}`;
    }
  }
}
