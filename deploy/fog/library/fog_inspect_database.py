"""Connects to every server of a PostgreSQL URL, checks TLS and replication, and returns what the database holds. It changes nothing.

url         The URL that the hosts will use.
ca          The PEM text that replaces the URL's sslrootcert, which a blank machine does not have yet.
is_durable  Whether the provider guarantees that a failover keeps every acknowledged commit.

A blank machine has no PostgreSQL client, and installing one would be a change. This module therefore implements the login and the
simple query of PostgreSQL's protocol. No message contains the URL's user information, because a typo can put the password anywhere in it.
"""

import base64
import hashlib
import hmac
import re
import secrets
import socket
import ssl
import struct
from contextlib import ExitStack, closing
from urllib.parse import unquote

from ansible.module_utils.basic import AnsibleModule

TIMEOUT_SECONDS = 10
SSL_REQUEST = 80877103
PROTOCOL_VERSION = 3 << 16
SERVER = r"(?:[\w.-]+|\[[0-9a-fA-F:.]+\])(?::\d{1,5})?"
URL = re.compile(rf"postgres(?:ql)?://([^:@/?]+):([^:@/?\[\]]+)@({SERVER}(?:,{SERVER})*)/([^:@/?&=]+)\?([^@?]*)", re.ASCII)
# Any other parameter could lead the hosts to another server, or through another login, than this check.
PARAMETERS = [
    "application_name",
    "channel_binding",
    "connect_timeout",
    "keepalives",
    "keepalives_idle",
    "load_balance_hosts",
    "options",
    "sslmode",
    "sslrootcert",
    "target_session_attrs",
]
# The SQLSTATEs of a server that is starting, stopping or full. Fog skips such a server.
UNAVAILABLE = ("57P", "53300", "08")
REPLICATION_ADVICE = (
    'Follow "Replication" in docs/operators/postgresql.md. If your provider replicates in another way, and guarantees that a failover '
    "keeps every acknowledged commit, set fog_provider_guarantees_commits to true."
)


class Rejection(Exception):
    """The database is unfit for Fog."""


class Connection:
    """A session over verified TLS. Methods raise OSError if the server is unavailable, and Rejection for any other failure."""

    def __init__(self, host, port, context):
        self.name = f"{host}:{port}"
        with socket.create_connection((host, port), TIMEOUT_SECONDS) as plain:
            plain.sendall(struct.pack("!II", 8, SSL_REQUEST))
            response = plain.recv(1)
            if response == b"":
                raise ConnectionError("the server closed the connection")
            if response != b"S":
                raise Rejection(f"{self.name} does not accept TLS. Turn on ssl in PostgreSQL's settings.")
            try:
                self._socket = context.wrap_socket(plain, server_hostname=host)
            except ssl.SSLCertVerificationError as error:
                raise Rejection(
                    f"The certificate of {self.name} is not trusted: {error.verify_message.rstrip('.')}. "
                    "Set fog_database_ca to the CA that issued it, and use a host name that it lists."
                ) from None
        self._stream = self._socket.makefile("rb")

    def close(self):
        self._stream.close()
        self._socket.close()

    def log_in(self, settings, password):
        fields = "".join(f"{name}\0{value}\0" for name, value in settings.items())
        self._send(b"", struct.pack("!I", PROTOCOL_VERSION) + fields.encode() + b"\0")
        method, data = self._receive_authentication()
        if method == 3:
            self._send(b"p", password.encode() + b"\0")
        elif method == 5:
            secret = hashlib.md5((password + settings["user"]).encode()).hexdigest()
            self._send(b"p", b"md5" + hashlib.md5(secret.encode() + data).hexdigest().encode() + b"\0")
        elif method == 10:
            self._prove_password(password)
        elif method != 0:
            raise Rejection(f"{self.name} requires a login method other than a password. Use scram-sha-256 in its pg_hba.conf.")
        self._receive_rows()

    def query(self, sql):
        """Returns the first column of each row, which must not be NULL."""
        self._send(b"Q", sql.encode() + b"\0")
        return self._receive_rows()

    def show(self, setting):
        return self.query(f"SHOW {setting}")[0]

    def _prove_password(self, password):
        """Sends the client's half of SCRAM-SHA-256 (RFC 7677). TLS has already identified the server."""
        first = b"n=,r=" + secrets.token_hex(18).encode()
        self._send(b"p", b"SCRAM-SHA-256\0" + struct.pack("!I", len(first) + 3) + b"n,," + first)
        _, challenge = self._receive_authentication()
        fields = dict(field.split(b"=", 1) for field in challenge.split(b","))
        salted = hashlib.pbkdf2_hmac("sha256", password.encode(), base64.b64decode(fields[b"s"]), int(fields[b"i"]))
        key = hmac.digest(salted, b"Client Key", "sha256")
        final = b"c=biws,r=" + fields[b"r"]
        signature = hmac.digest(hashlib.sha256(key).digest(), b",".join([first, challenge, final]), "sha256")
        self._send(b"p", final + b",p=" + base64.b64encode(bytes(a ^ b for a, b in zip(key, signature))))

    def _send(self, kind, body):
        self._socket.sendall(kind + struct.pack("!I", len(body) + 4) + body)

    def _read(self, length):
        data = self._stream.read(length)
        if len(data) < length:
            raise ConnectionError("the server closed the connection")
        return data

    def _receive(self):
        kind, length = struct.unpack("!cI", self._read(5))
        body = self._read(length - 4)
        if kind != b"E":
            return kind, body
        fields = {field[:1]: field[1:] for field in body.decode(errors="replace").split("\0")}
        if fields["C"].startswith(UNAVAILABLE):
            raise ConnectionError(fields["M"])
        raise Rejection(f"{self.name} reports: {fields['M']}. Correct fog_database_url, or the server's roles and access rules.")

    def _receive_authentication(self):
        _, body = self._receive()
        return int.from_bytes(body[:4], "big"), body[4:]

    def _receive_rows(self):
        rows = []
        while True:
            kind, body = self._receive()
            if kind == b"Z":
                return rows
            if kind == b"D":
                rows.append(body[6 : 6 + int.from_bytes(body[2:6], "big")].decode())


def parse_url(url):
    """Returns the servers, the startup settings, the password and the parameters."""
    match = URL.fullmatch(url)
    if match is None or re.search(r"""[^!-~]|["'\\#]""", url):
        raise Rejection(
            "Expected fog_database_url in the form postgres://USER:PASSWORD@HOST:PORT,HOST:PORT/DATABASE?sslmode=verify-full. "
            "Percent-encode special characters, such as @ and / in the password."
        )
    user, password, hosts, database, query = match.groups()
    pairs = [pair.partition("=") for pair in query.split("&") if pair]
    parameters = {name: unquote(value) for name, _, value in pairs}
    if len(parameters) < len(pairs) or not set(parameters) <= set(PARAMETERS):
        raise Rejection(f"fog_database_url has a repeated or unsupported parameter. The playbook supports {', '.join(PARAMETERS)}.")
    if parameters.get("sslmode") != "verify-full":
        raise Rejection("fog_database_url must have sslmode=verify-full, because no other mode confirms the server's identity.")
    if parameters.get("target_session_attrs") not in ("read-write", "primary"):
        raise Rejection("Remove target_session_attrs from fog_database_url, because Fog must use the primary.")

    addresses = [re.fullmatch(r"\[?(.+?)\]?(?::(\d+))?", server).groups("5432") for server in hosts.split(",")]
    if any(not 0 < int(port) < 65536 for _, port in addresses):
        raise Rejection("Each port in fog_database_url must be from 1 to 65535.")
    settings = {"user": unquote(user), "database": unquote(database)}
    if "options" in parameters:
        settings["options"] = parameters["options"]
    return [(host, int(port)) for host, port in addresses], settings, unquote(password), parameters


def create_context(ca, root_file):
    if not ca and root_file != "system" and not root_file.startswith("/"):
        raise Rejection("Remove sslrootcert from fog_database_url, and set fog_database_ca instead.")
    try:
        if ca:
            # Python accepts only ASCII here, but a bundle can have comments in any language.
            return ssl.create_default_context(cadata=ca.encode("ascii", "ignore").decode())
        return ssl.create_default_context(cafile=None if root_file == "system" else root_file)
    except OSError as error:
        raise Rejection(f"Cannot read the database's CA ({error}). Set fog_database_ca to a PEM file on this computer.") from None


def check_commits(server, is_durable):
    """Checks the settings that every server needs, because any of them can become the primary."""
    accepted = ["on", "remote_apply"] + (["local", "remote_write"] if is_durable else [])
    level = server.show("synchronous_commit")
    if level not in accepted:
        raise Rejection(
            f"{server.name} could lose an acknowledged commit: expected synchronous_commit = on, got {level}. "
            "Change it for the server, and for Fog's role and database."
        )
    if not is_durable and server.show("fsync") != "on":
        raise Rejection(f"{server.name} could lose an acknowledged commit, because fsync is off. Turn it on.")


def check_standbys(primary):
    setting = primary.show("synchronous_standby_names")
    counted = re.fullmatch(r"\s*(?:first|any)?\s*(\d+)\s*\((.*)\)\s*", setting, re.IGNORECASE | re.DOTALL)
    required, listing = counted.groups() if counted else ("1", setting)
    names = {(quoted.replace('""', '"') or plain).lower() for quoted, plain in re.findall(r'"((?:[^"]|"")*)"|([^\s,]+)', listing)}
    if not names:
        raise Rejection(
            f"A failover from {primary.name} could lose an acknowledged commit, because synchronous_standby_names is empty. {REPLICATION_ADVICE}"
        )
    if "*" in names:
        raise Rejection(
            f"synchronous_standby_names on {primary.name} has *, which also matches clients that cannot be promoted, such as a backup. "
            f"Patroni uses it while no standby is ready. {REPLICATION_ADVICE}"
        )
    # Any role can read these columns. A logical subscriber cannot be promoted.
    connected = primary.query(
        """SELECT lower(application_name) FROM pg_stat_replication
           WHERE pid NOT IN (SELECT active_pid FROM pg_replication_slots WHERE slot_type = 'logical' AND active)"""
    )
    count = len(names.intersection(connected))
    if count < int(required):
        raise Rejection(
            f"Expected {required} of the synchronous standbys ({', '.join(sorted(names))}) to be connected to {primary.name}, "
            f"got {count}. Start the standbys."
        )


def read_contents(primary):
    tables = primary.query("SELECT tablename FROM pg_tables WHERE schemaname = ANY (current_schemas(false))")
    if not tables and primary.query("SELECT coalesce(has_schema_privilege(current_schema(), 'CREATE'), false)") != ["t"]:
        raise Rejection(f"Fog's role cannot create tables on {primary.name}. Make it the owner of the database.")

    def list_hosts(condition):
        return primary.query(f"SELECT DISTINCT split_part(address, '/', 1) FROM fog_hosts WHERE {condition}") if "fog_hosts" in tables else []

    return {
        "is_empty": not tables,
        "has_keys": "ingress_keys" in tables and primary.query("SELECT 1 FROM ingress_keys LIMIT 1") != [],
        "hosts": list_hosts("true"),
        "running_hosts": list_hosts("seen_at > now() - interval '15 seconds'"),
    }


def inspect(url, ca, is_durable):
    addresses, settings, password, parameters = parse_url(url)
    context = create_context(ca, parameters.get("sslrootcert", "system"))
    primaries = {}
    outages = []
    with ExitStack() as connections:
        for host, port in addresses:
            try:
                server = connections.enter_context(closing(Connection(host, port, context)))
                server.log_in(settings, password)
                check_commits(server, is_durable)
                if server.show("transaction_read_only") == "off":
                    # Two names can lead to one server.
                    primaries[server.query("SELECT pg_postmaster_start_time()")[0]] = server
            except OSError as error:
                outages.append(f"{host}:{port} is unavailable ({error}).")

        if len(primaries) != 1:
            problem = f"Expected one server in fog_database_url that accepts writes, got {len(primaries)}."
            raise Rejection(" ".join([problem, *outages, "List the members of one cluster, and let both machines reach them."]))
        (primary,) = primaries.values()
        if not is_durable:
            check_standbys(primary)
        return {**read_contents(primary), "outages": outages}


def main():
    module = AnsibleModule(
        argument_spec={
            "url": {"type": "str", "required": True, "no_log": True},
            "ca": {"type": "str", "default": ""},
            "is_durable": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    try:
        module.exit_json(changed=False, **inspect(**module.params))
    except Rejection as error:
        module.fail_json(msg=f"{error} Nothing was changed.")
    except OSError as error:
        module.fail_json(msg=f"The connection to the database failed ({error}). Repeat this command. Nothing was changed.")


if __name__ == "__main__":
    main()
