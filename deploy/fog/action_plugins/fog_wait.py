"""Polls `mobilecoin fog status` until a host reaches one of the task's `goals`, and returns those that it has `reached`.

working   The host has loaded its maps, reaches the database and follows the chain.
started   The host works, and has nothing left to load or catch up on.
ingest    The host's ingest part responds.
sync      A new account can sync through the public URL.
failover  Either host could take over from the other, apart from a previous release's key that one of them can never copy.
rescan    The status advises `mobilecoin fog restore`.

With `max_seconds`, the task stops waiting after that time, and succeeds with no goal.

Unlike Ansible's `until`, it prints the status while it waits, and has no deadline while the host progresses. Progress means that a
counter beats its best value so far, so neither a growing chain nor a host that keeps restarting counts. vars.yaml has the intervals.
"""

import json
import re
import time

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

PRINT_INTERVAL_SECONDS = 60
PROBLEMS_FOUND = 3
ANSWERS = {"payments": "Users can be paid", "sync": "Users can sync", "failover": "Failover would work"}

# The counters of a host that is starting, and the lag of one that is catching up.
STARTUP = re.compile(r"([\d,]+) of [\d,]+ blocks \(|map: read (?:all )?([\d,]+)|indexes: (\d+)%")
LAG = re.compile(r"is ([\d,]+) blocks behind")


class ActionModule(ActionBase):
    _VALID_ARGS = frozenset(["goals", "max_seconds"])

    def run(self, tmp=None, task_vars=None):
        super().run(tmp, task_vars)
        self._variables = task_vars
        host = self._task.delegate_to or task_vars["inventory_hostname"]
        stall_seconds = float(self._read_variable("fog_stall_seconds"))
        best = {}
        progressed_at = time.monotonic()
        deadline = progressed_at + float(self._task.args.get("max_seconds", "inf"))
        printed_at = printed_outline = None

        while True:
            status = self._read_status()
            counters = {**read_counters(status, STARTUP, 1), **read_counters(status, LAG, -1)}
            records = {name: value for name, value in counters.items() if name not in best or value > best[name]}
            best.update(records)
            reached = [goal for goal in list_reached_goals(status, bool(records)) if goal in self._task.args["goals"]]
            now = time.monotonic()
            if reached or now >= deadline:
                return {"changed": False, "reached": reached}

            text = format_status(status)
            if remove_numbers(text) != printed_outline or now - printed_at >= PRINT_INTERVAL_SECONDS:
                Display().display(f"waiting: [{host}]\n{text}")
                printed_at = now
                printed_outline = remove_numbers(text)

            if records:
                progressed_at = now
            elif now - progressed_at >= stall_seconds:
                log = self._run_shell("journalctl --unit mobilecoin-fog --lines 20 --no-pager --output cat")
                Display().display(f"The log on {host} ends with:\n{log['stdout']}")
                raise AnsibleActionFail(
                    f"Fog on {host} has made no progress for {stall_seconds / 60:g} minutes. Its status and its log are above. "
                    'Fix the cause, and run the playbook again. See "If the playbook stops" in docs/operators/fog-go-live.md.'
                )
            time.sleep(float(self._read_variable("fog_poll_seconds")))

    def _read_status(self):
        result = self._run_shell(f"timeout --verbose 300 {self._read_variable('fog_command')} status --json")
        if result["rc"] not in (0, PROBLEMS_FOUND):
            raise AnsibleActionFail(f"mobilecoin fog status exited with status {result['rc']}: {result['stdout']} {result['stderr']}")
        return json.loads(result["stdout"])

    def _run_shell(self, command):
        result = self._execute_module("ansible.legacy.command", {"argv": ["sh", "-c", command]}, task_vars=self._variables)
        if "stdout" not in result:
            raise AnsibleActionFail(f"Could not run a command on the machine: {result.get('msg')}")
        return result

    def _read_variable(self, name):
        return self._templar.template(self._variables[name])


def list_reached_goals(status, has_progressed):
    goals = {
        "working": status["working"],
        "started": status["working"] and not has_progressed and not read_counters(status, STARTUP, 1),
        "ingest": status["failover"]["ok"] is not None,
        "sync": status["sync"]["ok"],
        "failover": status["failover"]["ok"] or "once that key is finished" in status["failover"]["detail"],
        "rescan": "mobilecoin fog restore" in format_status(status),
    }
    return [goal for goal, is_reached in goals.items() if is_reached]


def read_counters(status, pattern, sign):
    """Returns each number that `pattern` finds, times `sign`, by the words that precede it."""
    return {
        (finding["about"], remove_numbers(finding["what"][: match.start(match.lastindex)])): sign * int(match[match.lastindex].replace(",", ""))
        for finding in status["findings"]
        for match in pattern.finditer(finding["what"])
    }


def remove_numbers(text):
    return re.sub(r"\d[\d,.]*", "", text)


def format_status(status):
    words = {True: "yes", False: "no", None: "unknown"}
    answers = [f"  {title}: {words[status[name]['ok']]}: {status[name]['detail']}" for name, title in ANSWERS.items()]
    findings = ["  {kind}: {about}: {what}\n    {advice}".format(**finding) for finding in status["findings"]]
    return "\n".join(answers + findings)
