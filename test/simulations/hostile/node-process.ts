// Runs the node under test in its own process, so that it can be measured. Arguments: DATA_DIR CLIENT_PORT PEER_PORT
// ADMIN_PORT [SECRET]
import { hexToBytes } from "@mobilecoin-ts/crypto";
import { readNetworkPlan, runNode } from "@mobilecoin-ts/devnet";
import { tokenAuthenticator } from "@mobilecoin-ts/service";
import { fatal, serveParent } from "./serve-parent.ts";

const [dataDir = "", clientPort, peerPort, adminPort, secret] = process.argv.slice(2);
const plan = readNetworkPlan(dataDir);
const [first] = plan.nodes;
if (first === undefined) throw new Error("the network has no node");
const node = {
  ...first,
  clientPort: Number(clientPort),
  peerPort: Number(peerPort),
  adminPort: Number(adminPort),
};
const access =
  secret === undefined ? {} : { authenticator: tokenAuthenticator({ secret: hexToBytes(secret) }) };
const host = await runNode(plan, node, fatal, access);
serveParent(() => host.stop());
