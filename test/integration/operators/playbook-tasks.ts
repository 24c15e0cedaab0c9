import { execFile, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

export const FOG_DEPLOY = join(import.meta.dirname, "../../../deploy/fog");
export const hasAnsible = spawnSync("sh", ["-c", "command -v ansible-playbook"]).status === 0;

/** Saves CPU time: the tasks need no collections or other inventory formats, and Ansible would poll its workers every millisecond. */
export const ANSIBLE_SETTINGS = {
  ANSIBLE_COLLECTIONS_SCAN_SYS_PATH: "false",
  ANSIBLE_INVENTORY_ENABLED: "yaml",
  ANSIBLE_INTERNAL_POLL_INTERVAL: "0.02",
};

interface RunOptions {
  /** The inventory's variables for all hosts. */
  readonly vars?: object;
  /** The variables of each host. */
  readonly hosts?: object;
  /** The hosts on which the tasks run. Defaults to `first`. */
  readonly pattern?: string;
  /** The variables for `-e`, which also replace those of vars.yaml. */
  readonly overrides?: object;
  readonly flags?: readonly string[];
}

/** Runs the playbook's task files on this computer, in a temporary directory. Scripts in its `bin` replace programs. */
export class PlaybookTasks implements Disposable {
  readonly root: string = mkdtempSync(join(tmpdir(), "fog-tasks-"));

  locate(path: string): string {
    return join(this.root, path);
  }

  read(path: string): string {
    return readFileSync(this.locate(path), "utf8");
  }

  write(path: string, text: string, mode = 0o644): string {
    mkdirSync(dirname(this.locate(path)), { recursive: true });
    writeFileSync(this.locate(path), text, { mode });
    return this.locate(path);
  }

  /** Runs files of `deploy/fog/playbook`, and returns whether they succeeded, with Ansible's output on one line. */
  run(files: readonly string[], options: RunOptions = {}): Promise<{ ok: boolean; output: string }> {
    const { vars = {}, hosts = { first: {}, second: {} }, overrides = {}, flags = [] } = options;
    const play = {
      hosts: options.pattern ?? "first",
      gather_facts: false,
      vars_files: [join(FOG_DEPLOY, "playbook/vars.yaml")],
      tasks: files.map((file) => ({ import_tasks: join(FOG_DEPLOY, "playbook", file) })),
    };
    const local = {
      ansible_connection: "local",
      ansible_python_interpreter: "{{ ansible_playbook_python }}",
    };
    this.write("inventory.json", JSON.stringify({ all: { hosts, vars: { ...local, ...vars } } }));
    this.write("play.json", JSON.stringify([play]));
    const env = {
      ...ANSIBLE_SETTINGS,
      PATH: `${this.locate("bin")}:${process.env.PATH}`,
      HOME: this.root,
      LC_ALL: "C.UTF-8",
      ANSIBLE_ACTION_PLUGINS: join(FOG_DEPLOY, "action_plugins"),
      ANSIBLE_LIBRARY: join(FOG_DEPLOY, "library"),
      ANSIBLE_REMOTE_TMP: this.locate("remote"),
      PYTHONDONTWRITEBYTECODE: "1",
    };
    const words = ["-i", "inventory.json", "play.json", "-e", JSON.stringify(overrides), ...flags];
    return new Promise((resolve) => {
      execFile("ansible-playbook", words, { cwd: this.root, env }, (error, stdout, stderr) =>
        resolve({ ok: error === null, output: `${stdout}${stderr}`.replaceAll(/\s+/g, " ") }),
      );
    });
  }

  [Symbol.dispose](): void {
    rmSync(this.root, { recursive: true });
  }
}
