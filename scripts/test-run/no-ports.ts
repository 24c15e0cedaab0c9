// Runs before every unit or slow test file, so that a test which starts a server cannot stay in those tiers unnoticed.
import { Server } from "node:net";

Server.prototype.listen = () => {
  throw new Error("a unit or slow test must not listen on a port: end the file's name in .network.test.ts");
};
