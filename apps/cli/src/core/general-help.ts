/** The rules that end `mobilecoin --help`. Each titled paragraph is also a section of the CLI reference. */
export const GENERAL_HELP = `
Data directory:
  Wallet and devnet commands use --data-dir, $MOBILECOIN_DATA_DIR or ./devnet-data. Without --network,
  a wallet command uses that directory's devnet, and starts it temporarily if it is not running.
  The directory also holds your keys for public networks, so check accounts/ before you delete it.

Options and files:
  - A flag overrides its environment variable. To turn a boolean variable off, set it to false, no,
    off, 0 or an empty string. Lists are comma-separated.
  - Paths are relative to the current directory, even through npm. They may start with ~ or file:.
  - An archive is a directory, a file:, http: or https: URL, or s3://bucket/prefix?region=REGION.
  - Text files must be UTF-8, or UTF-16 with a byte order mark.
  - Compiled code is cached in mobilecoin-ts under your cache directory, such as ~/.cache, and is safe
    to delete. To turn the cache off, set NODE_DISABLE_COMPILE_CACHE=1.

Output:
  Results go to standard output, and everything else goes to standard error. Before a command submits
  a transaction, it prints how to resume. Control characters are printed as escapes, such as \\u001b.

Exit status:
  0    the command succeeded
  1    the command failed; standard error has the reason and a suggested fix
  2    the command line is invalid
  130  the command was stopped with Ctrl-C
  3+   see the command's help; mint-client exits with a node's MintValidationResultCode`;

/** The rules for all servers. Only the CLI reference shows them, because most readers of the help run no server. */
export const SERVER_RULES = `
Server data:
  - Never run two nodes with one message-signing key or one set of votes: that splits the network.
  - Only one running server may own a ledger, an archive, a watcher's database, an explorer's index,
    an ingest state file or a wallet service's data. Other processes on the same machine may read a
    ledger. Network file systems are not supported.
  - Ledgers, archives and indexes can be rebuilt. Back up keys, recovery phrases, wallet services,
    Fog's database and a watcher's database, but never a node's votes.
  - A sealed file opens only in the same enclave on the same machine, so run a second server instead
    of relying on a copy.

Signals:
  SIGHUP reloads a server's certificates. It stops only a devnet, or a command whose terminal has closed.
  SIGUSR1 is ignored, so debug with Node.js's --inspect.

Server ports:
  - Open to the public: the client ports of consensus nodes and of Fog report, view and ledger servers,
    a Fog host's listen address, archives, the explorer and the gateway. Clients can use gRPC, gRPC-web,
    Connect, or HTTP with protobuf or JSON, with or without the /gw prefix.
  - Open only to peers: --peer-listen-uri, and a Fog host's peer_address.
  - Keep everything else private, including the databases.

Admin token:
  The operator ports are --admin-listen-uri, admin-http-gateway, a Fog host's admin address, the overseer
  and both ports of an ingest server. Anyone who can connect can read their status and metrics.
  $MC_ADMIN_TOKEN controls the calls that change state:
  - If it is unset, only loopback ports accept them. Set it if a proxy forwards to such a port.
  - If it is a secret of 12 or more characters, every such call needs it. Give the same secret to an
    ingest cluster, its overseer and your shell. Other clients send it as a bearer token or a Basic
    password. Without TLS, it is readable on the network.
  - If it is "off", any caller may make them. Use this only for the reference's tools.`;
