// Starts a Vitest worker and relays messages between it and the parent process. The first message contains the
// instrumented sources. Tests never run on this thread, so it notices the parent's exit even if a mutant loops forever.
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { BroadcastChannel } from "node:worker_threads";
import { CHANNEL } from "./messages.ts";
import { openTestProject } from "./test-project.ts";

process.once("disconnect", () => process.kill(process.pid, "SIGKILL"));
const [sources] = await once(process, "message");
const channel = new BroadcastChannel(CHANNEL);
channel.onmessage = ({ data }) => process.send?.(data);
process.on("message", (request) => channel.postMessage(request));

const project = await openTestProject();
const runner = fileURLToPath(new URL("./vitest-runner.ts", import.meta.url));
project.config.runner = runner;
project.provide("instrumentedSources", sources);
// Any path starts a worker. The run finishes only if that worker crashes.
const { unhandledErrors } = await project.vitest.runTestSpecifications([project.createSpecification(runner)]);
console.error(unhandledErrors.at(-1));
process.exit(1);
