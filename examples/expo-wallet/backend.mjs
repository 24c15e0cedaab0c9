/**
 * A stand-in for a messenger's own authenticated channel. Never deploy it: it trusts the name that a client states, reads
 * every message, stores them only in memory, and its default secrets are public.
 */
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { readPrintable } from "mobilecoin-ts/account";
import { localNetwork, signNetwork } from "mobilecoin-ts/sdk";
import { authToken } from "mobilecoin-ts/wire";

const { HOST = "127.0.0.1", PORT = "3102", DEVNET_URL = `http://${HOST}:3101` } = process.env;
const fogSecret = Buffer.from(process.env.FOG_TOKEN_SECRET ?? "11".repeat(32), "hex");
const networkKey = Buffer.from("22".repeat(32), "hex");
const MAX_BODY_BYTES = 16_384;

/** @type {Map<string, { name: string, fogUsername: string, address?: string, spendKey?: string }>} */
const users = new Map();
const messages = new Map();

const httpError = (status, message) => Object.assign(new Error(message), { status });
const formatDayIn = (days) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);

function issueCredentials(username) {
  return { username, password: authToken(fogSecret, username, BigInt(Math.floor(Date.now() / 1000))) };
}

function signDescription(network, asOf, expires) {
  return signNetwork({ ...network, asOf }, { privateKeys: [networkKey], expires });
}

/** Assigns an address to one user permanently. Otherwise, a user could claim another's address and forward their receipts. */
function publishAddress(user, address) {
  const code = readPrintable(address);
  if (code.kind !== "publicAddress") throw httpError(400, "Expected an address.");
  const spendKey = Buffer.from(code.address.spendPublicKey).toString("hex");
  if (user.spendKey === spendKey) return;
  if (user.spendKey !== undefined) throw httpError(409, "This name belongs to another wallet.");
  if ([...users.values()].some((other) => other.spendKey === spendKey))
    throw httpError(409, "This wallet belongs to another name.");
  Object.assign(user, { address, spendKey });
}

/** Stores a message once. The id includes the author, and a repeated id changes nothing, so clients can retry. */
function relay(user, { nonce, to, kind, content }) {
  if (![nonce, to, content].every((field) => typeof field === "string"))
    throw httpError(400, "Expected the strings nonce, to and content.");
  if (!["text", "payment", "request"].includes(kind)) throw httpError(400, "Unknown message kind.");
  const id = `${user.name}/${nonce}`;
  if (!messages.has(id)) messages.set(id, { id, from: user.name, to, kind, content, time: Date.now() });
}

/** A real backend verifies a session here. */
function authenticate(request) {
  const name = decodeURIComponent(request.headers["x-user"] ?? "");
  if (!/^[^/]{1,40}$/.test(name))
    throw httpError(401, "Enter a name of up to 40 characters, without a slash.");
  // A random username hides the user's name from the Fog operator.
  if (!users.has(name)) users.set(name, { name, fogUsername: crypto.randomUUID() });
  return users.get(name);
}

function readBody(request) {
  if (Number(request.headers["content-length"]) <= MAX_BODY_BYTES) return json(request);
  throw httpError(413, `Expected a body of up to ${MAX_BODY_BYTES} bytes.`);
}

async function handle(request) {
  if (request.method === "OPTIONS") return;
  const user = authenticate(request);
  switch (`${request.method} ${request.url}`) {
    case "GET /fog-credentials":
      return issueCredentials(user.fogUsername);
    case "GET /network":
      // A devnet's own description has today's date, and only a later one replaces it.
      return signDescription(await localNetwork({ url: DEVNET_URL }), formatDayIn(1), formatDayIn(30));
    case "POST /address":
      return publishAddress(user, await readBody(request));
    case "POST /messages":
      return relay(user, await readBody(request));
    case "GET /inbox":
      return {
        contacts: [...users.values()]
          .filter((other) => other !== user)
          .map(({ name, address }) => ({ name, address })),
        messages: [...messages.values()].filter(({ from, to }) => from === user.name || to === user.name),
      };
    default:
      throw httpError(404, "Unknown route.");
  }
}

const server = createServer((request, response) => {
  response.setHeader("access-control-allow-origin", "*").setHeader("access-control-allow-headers", "x-user");
  response.setHeader("content-type", "application/json").setHeader("cache-control", "no-store");
  handle(request).then(
    (result) => response.end(JSON.stringify(result ?? null)),
    (error) => response.writeHead(error.status ?? 400).end(JSON.stringify(error.message)),
  );
}).listen(Number(PORT), HOST, () => {
  console.log(`Stand-in chat backend, without authentication: http://${HOST}:${server.address().port}`);
});
