# Patroni's dynamic settings for a Fog recovery database with three or more members, any one of which may be down.
# If a second member dies, writes wait until one returns. See docs/operators/postgresql.md.
# Do not use the value quorum. Patroni 3, which Debian 12 has, reads it as false.
synchronous_mode: true
synchronous_node_count: 1
# Without this, Patroni clears synchronous_standby_names when no standby is streaming, and Fog then waits for every slot.
synchronous_mode_strict: true
# Writes stop until a dead leader or synchronous standby expires. 20 seconds is the lowest ttl that Patroni 4 accepts,
# and loop_wait + 2 * retry_timeout must not exceed it.
ttl: 20
loop_wait: 2
retry_timeout: 6
