import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { dirname, join } from "node:path";
import { reasonOf } from "@mobilecoin-ts/runtime";
import type { Site } from "./site.ts";

const CONTROL_PORT = 9000;

/** Prints how to use the site by hand, and serves those commands until the sandbox is stopped. */
export function keepSite(site: Site, pidFile: string): Promise<never> {
  const actions = new Map<string | undefined, () => Promise<void>>();
  for (const machine of [site.first, site.second, site.spare]) {
    actions.set(`/blank/${machine.name}`, () => machine.replace());
    actions.set(`/reboot/${machine.name}`, () => machine.boot());
    actions.set(`/off/${machine.name}`, () => machine.powerOff());
    actions.set(`/freeze/${machine.name}`, async () => machine.setFrozen(true));
    actions.set(`/thaw/${machine.name}`, async () => machine.setFrozen(false));
    actions.set(`/domain/${machine.name}`, async () => site.pointDomainAt(machine));
  }
  createServer((request, response) => {
    const action = actions.get(request.url);
    if (action === undefined)
      return void response.writeHead(404).end(`Use ${[...actions.keys()].join(" ")}\n`);
    action().then(
      () => response.end("done\n"),
      (error: unknown) => response.writeHead(500).end(`${reasonOf(error)}\n`),
    );
  }).listen(CONTROL_PORT, "127.0.0.1");

  const variables = Object.entries(site.environment).map(([name, value]) => `${name}='${value}'`);
  const enter = join(dirname(site.directory), "enter");
  writeFileSync(
    enter,
    `#!/bin/sh
exec nsenter --target "$(cat '${pidFile}')" --net --mount env --chdir='${site.directory}' ${variables.join(" ")} "\${@:-bash}"\n`,
    { mode: 0o755 },
  );
  process.stdout.write(`
The machines are running. Press Ctrl-C to remove them.
  Run the playbook:       ${enter} ansible-playbook -i inventory.yaml package/deploy/fog/playbook.yaml -e fog_create=true
  Log in to a machine:    ${enter} ssh first
  Replace a machine:      ${enter} curl -s 127.0.0.1:${CONTROL_PORT}/blank/second
  Cut a machine's power:  ${enter} curl -s 127.0.0.1:${CONTROL_PORT}/off/second
  Boot a machine again:   ${enter} curl -s 127.0.0.1:${CONTROL_PORT}/reboot/second
  Move the domain:        ${enter} curl -s 127.0.0.1:${CONTROL_PORT}/domain/second
  Boot a third machine:   ${enter} curl -s 127.0.0.1:${CONTROL_PORT}/blank/spare (at ${site.spare.address})
  List all commands:      ${enter} curl -s 127.0.0.1:${CONTROL_PORT}
  Inventory and alerts:   ${site.directory}
  Backup storage:         ${site.storage}
`);
  return new Promise(() => {});
}
