# Patroni's dynamic settings for a Fog recovery database with two members. See docs/operators/postgresql.md.
# These settings are untested. If the standby dies, new payments are withheld until its ttl expires.
# Patroni does not promote a standby that has left the cluster until it has caught up, so Fog then waits for the old primary.
synchronous_mode: true
synchronous_mode_strict: false
# Drops a dead member's slot as soon as the member expires. This is safe only together with synchronous_mode.
# Patroni 3, which Debian 12 has, ignores this setting, and always drops the slot at that time.
member_slots_ttl: 0
