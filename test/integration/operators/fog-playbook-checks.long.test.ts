/** Runs the playbook's checks of the settings and the archives, on this computer. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { archiveBlockPath } from "@mobilecoin-ts/ledger";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { FOG_DEPLOY, hasAnsible, PlaybookTasks } from "./playbook-tasks.ts";

const read = (file: string) => readFileSync(join(FOG_DEPLOY, file), "utf8");

test("the known settings are those that the example inventory and the playbook's header show", () => {
  const shown = `${read("inventory.example.yaml")}${read("playbook.yaml").split("\n- ")[0]}`.match(
    /\bfog_\w+(?=[:=])/g,
  );
  expect(new Set(parse(read("playbook/vars.yaml")).fog_known_settings)).toEqual(new Set(shown));
});

describe.runIf(hasAnsible && process.platform === "linux")("the playbook", () => {
  test("names every unknown setting, wherever it is set", async () => {
    using tasks = new PlaybookTasks();
    tasks.write("group_vars/all.yaml", "fog_host_directory: /data\n");
    tasks.write("host_vars/first.yaml", "FOG_DOMAIN: fog.test\n");
    const { ok, output } = await tasks.run(["check-preconditions.yaml"], {
      vars: { fog_archive: [], fog_domain: "fog.test", other_setting: 1 },
      hosts: { first: { fog_private_adress: "10.0.0.1" } },
      overrides: { fog_creat: true },
    });
    expect(ok).toBe(false);
    expect(output).toContain(
      "setting: fog_archive, fog_creat, FOG_DOMAIN, fog_host_directory, fog_private_adress.",
    );
  });

  test("reads its inspection although the login shell prints messages", async () => {
    using tasks = new PlaybookTasks();
    const ssh =
      '#!/bin/sh\nfor command; do :; done\necho "bash: warning: setlocale: LC_ALL: cannot change locale" | tee /dev/stderr\nexec sh -c "$command"\n';
    tasks.write("bin/tar", "#!/bin/sh\n", 0o755);
    const describeHost = (address: string) => ({ ansible_connection: "ssh", fog_private_address: address });
    const { output } = await tasks.run(["check-preconditions.yaml"], {
      hosts: { first: describeHost("127.0.0.11"), second: describeHost("127.0.0.12") },
      pattern: "all",
      vars: {
        ansible_ssh_executable: tasks.write("bin/ssh", ssh, 0o755),
        fog_domain: "127.0.0.1",
        fog_package: tasks.write("package.tgz", ""),
        fog_network: tasks.write("network.json", "{}"),
        fog_development_root: tasks.root,
        fog_backup_storage: tasks.root,
        fog_alert_webhook: "http://127.0.0.1/hook",
        fog_require_tokens: false,
      },
    });
    expect(output).toContain(`Nothing is mounted at ${tasks.root}`);
  });

  test.for<[string, string, string[], "inventory" | "description", boolean, string]>([
    ["accepts archives with blocks", "create", ["good/", "good", "directory"], "inventory", true, "failed=0"],
    [
      "rejects one typo at a creation",
      "create",
      ["good/", "typo/"],
      "inventory",
      false,
      "/typo/ (Status code was 404",
    ],
    ["rejects a web page", "create", ["page/"], "inventory", false, "it returns a web page"],
    ["rejects an empty directory", "create", ["empty"], "inventory", false, "empty (no such file)"],
    [
      "warns of one outage at a rebuild",
      "rebuild",
      ["good/", "typo/"],
      "inventory",
      true,
      "Warning: this machine",
    ],
    [
      "rejects a change that leaves no archive",
      "update",
      ["typo/"],
      "inventory",
      false,
      "cannot read block 0",
    ],
    ["checks the description's archives", "create", ["typo/"], "description", false, "cannot read block 0"],
    ["rejects a network without archives", "create", [], "description", false, "Set fog_archives"],
  ])("%s", async ([, procedure, names, source, ok, text]) => {
    using tasks = new PlaybookTasks();
    tasks.write(`directory/${archiveBlockPath(0n)}`, "block");
    await using server = createServer(({ url = "" }, response) => {
      if (url === `/good/${archiveBlockPath(0n)}`) response.end("block");
      else response.writeHead(url.startsWith("/page/") ? 200 : 404, { "content-type": "text/html" }).end();
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    const address = server.address();
    const port = typeof address === "object" ? address?.port : undefined;
    const archives = names.map((name) =>
      ["directory", "empty"].includes(name) ? tasks.locate(name) : `http://127.0.0.1:${port}/${name}`,
    );
    const vars = {
      fog_procedure: procedure,
      fog_machine: { archives: "" },
      fog_network: tasks.write("network.json", JSON.stringify(source === "description" ? { archives } : {})),
      fog_archives: source === "inventory" ? archives : undefined,
    };
    const result = await tasks.run(["check-archives.yaml"], { vars, flags: ["--check"] });
    expect(result).toEqual({ ok, output: expect.stringContaining(text) });
  });
});
