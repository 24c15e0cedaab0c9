// Runs before every unit test file, so that a test which starts a server cannot stay in that tier unnoticed.
import { Server } from "node:net";

Server.prototype.listen = () => {
  throw new Error("a unit test must not listen on a port: end the file's name in .network.test.ts");
};
