# Patroni's dynamic settings for a Fog recovery database with three or more members, any one of which may be down.
# See docs/operators/postgresql.md.
synchronous_mode: quorum
synchronous_node_count: 1
# Without this, Patroni clears synchronous_standby_names when no standby is streaming, and Fog then waits for every slot.
synchronous_mode_strict: true
