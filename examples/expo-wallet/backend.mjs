/**
 * A stand-in for a messenger's own authenticated channel. Never deploy it: it trusts the name that a client states, reads
 * every message, stores them only in memory, and its default secrets are public.
 */
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { localNetwork, signNetwork } from "mobilecoin-ts/sdk";
import { authToken } from "mobilecoin-ts/wire";

const { HOST = "127.0.0.1", PORT = "3102", DEVNET_URL = `http://${HOST}:3101` } = process.env;
const fogSecret = Buffer.from(process.env.FOG_TOKEN_SECRET ?? "11".repeat(32), "hex");
const networkKey = Buffer.from("22".repeat(32), "hex");
const MAX_BODY_BYTES = 65_536;
const KINDS = ["text", "mobilecoin"];

/** @type {Map<string, { name: string, fogUsername: string, profile: string[], messages: Map<string, object> }>} */
const users = new Map();
/** Changes whenever a profile does, and with each restart. */
let profilesVersion = crypto.randomUUID();

const httpError = (status, message) => Object.assign(new Error(message), { status });
const formatDayIn = (days) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);

function issueCredentials(username) {
  return { username, password: authToken(fogSecret, username, BigInt(Math.floor(Date.now() / 1000))) };
}

function signDescription(network, asOf, expires) {
  return signNetwork({ ...network, asOf }, { privateKeys: [networkKey], expires });
}

/** Adds an address message to a profile. Contacts check its proof themselves. */
function publishProfile(user, { text }) {
  if (typeof text !== "string") throw httpError(400, "Expected an address message.");
  user.profile.push(text);
  profilesVersion = crypto.randomUUID();
}

/** Stores a message once. The id includes the author, and a repeated id changes nothing, so clients can retry. */
function relay(user, { nonce, to, kind, content }) {
  if (![nonce, to, content].every((field) => typeof field === "string"))
    throw httpError(400, "Expected strings in nonce, to and content.");
  if (!KINDS.includes(kind)) throw httpError(400, "Unknown message kind.");
  const id = `${user.name}/${nonce}`;
  if (user.messages.has(id)) return;
  const recipient = findUser(to);
  const message = { id, from: user.name, to, kind, content, time: Date.now() };
  for (const { messages } of [user, recipient]) messages.set(id, message);
}

/** Returns a user's contacts and messages, or undefined if the client already has this version of them. */
function readInbox(user, knownVersion) {
  const version = `${profilesVersion}.${user.messages.size}`;
  if (version === knownVersion) return undefined;
  const describe = ({ name, profile }) => ({ name, profile });
  const contacts = [...users.values()].filter((other) => other !== user).map(describe);
  return { version, me: describe(user), contacts, messages: [...user.messages.values()] };
}

/** Returns the user with a name, and registers the name if it is new. */
function findUser(name) {
  if (!/^[^/]{1,40}$/.test(name))
    throw httpError(400, "Enter a name of up to 40 characters, without a slash.");
  if (!users.has(name)) {
    // A random username hides the user's name from the Fog operator.
    users.set(name, {
      name,
      fogUsername: crypto.randomUUID(),
      profile: [],
      messages: new Map(),
    });
    profilesVersion = crypto.randomUUID();
  }
  return users.get(name);
}

/** A real backend verifies a session here. */
function authenticate(request) {
  return findUser(decodeURIComponent(request.headers["x-user"] ?? ""));
}

function readBody(request) {
  if (Number(request.headers["content-length"]) <= MAX_BODY_BYTES) return json(request);
  throw httpError(413, `Expected a body of up to ${MAX_BODY_BYTES} bytes.`);
}

async function handle(request) {
  if (request.method === "OPTIONS") return;
  const user = authenticate(request);
  const [path, query] = request.url.split("?");
  switch (`${request.method} ${path}`) {
    case "GET /fog-credentials":
      return issueCredentials(user.fogUsername);
    case "GET /network":
      // A devnet's own description has today's date, and only a later one replaces it.
      return signDescription(await localNetwork({ url: DEVNET_URL }), formatDayIn(1), formatDayIn(30));
    case "POST /profile":
      return publishProfile(user, await readBody(request));
    case "POST /messages":
      return relay(user, await readBody(request));
    case "GET /inbox":
      return readInbox(user, new URLSearchParams(query).get("version"));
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
