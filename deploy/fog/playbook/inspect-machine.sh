#!/bin/sh
# Prints, in YAML, what a machine and its backup storage hold. It changes nothing.
set -eu
address=$1 storage=$2 domain=$3 other=$4
host=/var/lib/mobilecoin-fog
state=/etc/mobilecoin/playbook
backup=$storage/host-$address.tar

report() {
  name=$1
  shift
  if "$@" >/dev/null 2>&1; then echo "$name: true"; else echo "$name: false"; fi
}
report_text() { echo "$1: \"$(base64 --wrap 0)\""; }
finds() { [ -n "$(find "$@" -print -quit)" ]; }
has_address() { hostname --all-ip-addresses | tr ' ' '\n' | grep -qxF "$address"; }
has_database() { finds /var/lib/postgresql -maxdepth 3 -name PG_VERSION -not -path '*.restoring/*' || pgrep --exact postgres; }
# The other machine's fog-primary responds on this port. A machine without it has no other machine to query.
is_other_running() {
  # shellcheck disable=SC2016 # Bash expands the address.
  [ -d /etc/mobilecoin/primary ] && timeout 3 bash -c 'head -n 1 <"/dev/tcp/$0/8432"' "$other" | grep -q ^running
}
has_node() {
  node --version | grep -q '^v26\.' && npm prefix --global | grep -qxE '/usr(/local)?'
}
# A blank machine has the settings and the enclaves of its backup.
read_backup() { [ ! -f "$backup" ] || tar --extract --to-stdout --file "$backup" "./$1" 2>/dev/null || true; }
read_config() { if [ -f $host/fog.toml ]; then cat $host/fog.toml; else read_backup fog.toml; fi; }
read_setting() { read_config | sed -n "s/^ *$1 *= *[\"']\([^\"']*\).*/\1/p" | tr -d '\n'; }
# The built-in database's URL has the form that use-database.sh expects.
uses_external_database() {
  read_setting database |
    grep -vxE 'postgres://fog:[[:alnum:]_]+@[0-9.]+:[0-9]+/fog[?]sslmode=verify-(full|ca)&sslrootcert=/etc/mobilecoin/database[.]pem'
}
read_installed_enclaves() {
  launcher=$(command -v mobilecoin) || return 0
  cat "$(dirname "$(readlink -f "$launcher")")/../lib/cli/commands/enclave/enclaves.lock.json"
}

# Network storage usually fails by hanging. Any other failure shows in the reports below.
status=0
timeout -s KILL 30 sh -c 'stat --file-system "$0"; ls "$0/"' "$storage" >/dev/null 2>&1 </dev/null || status=$?
if [ $status = 137 ]; then
  echo "$storage did not respond within 30 seconds. Repair or remount the backup storage, and run the playbook again." >&2
  exit 1
fi

report is_debian_12 grep -qx VERSION_CODENAME=bookworm /etc/os-release
report is_root test "$(id -u)" = 0
report has_address has_address
report resolves_domain getent hosts "$domain"
report is_mounted mountpoint "$storage"
report has_node has_node
{ ! has_node 2>/dev/null || node --version | tr -d 'v\n'; } | report_text node_version
report has_unfinished_packages test -n "$(dpkg --audit 2>/dev/null)$(ls /var/lib/dpkg/updates 2>/dev/null)"
echo "memory_bytes: $(($(awk '/^MemTotal:/ { print $2 }' /proc/meminfo) * 1024))"
echo "enclave_memory_bytes: $(cat /sys/devices/system/node/node*/x86/sgx_total_bytes 2>/dev/null | awk '{ sum += $1 } END { printf "%.0f", sum }')"

report is_managed test -d $state
unfinished=$(cat $state/unfinished 2>/dev/null || true)
# A failover that has restored nothing has not replaced the other machine's database.
[ "$unfinished" != failover ] || has_database >/dev/null 2>&1 || unfinished=
echo "unfinished: \"$unfinished\""
report has_settings finds /etc/mobilecoin -type f
report has_host test -f $host/fog.toml
report has_host_files finds $host -type f
report has_database has_database
report is_host_running systemctl is-active mobilecoin-fog
report is_other_running is_other_running
report has_record test -s "$storage/primary"
report has_backup test -f "$backup"
report has_any_backup finds "$storage/" -maxdepth 1 -name 'host-*.tar'
report has_archive test -e "$storage/repository/backup/fog"

read_setting url | report_text url
read_setting peer_address | report_text peer_address
read_setting pccs_url | report_text pccs_url
report uses_external_database uses_external_database
echo "database_checksum: \"$(read_setting database | sha256sum | cut -d ' ' -f 1)\""
read_config | grep -E '^ *(archives|")' | report_text archives
report requires_tokens test -n "$(read_setting client_secret_file)"
read_installed_enclaves | report_text installed_enclaves
read_backup enclaves.lock.json | report_text backed_up_enclaves
{ cat $state/prepared-enclaves.json 2>/dev/null || true; } | report_text prepared_enclaves
report is_switching test -f $state/switching
