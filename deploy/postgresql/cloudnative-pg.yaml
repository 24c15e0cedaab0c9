# Settings to merge into a CloudNativePG Cluster for a Fog recovery database. See docs/operators/postgresql.md.
# They follow CloudNativePG's documentation, and are untested. By default, replication is asynchronous, and every standby has a
# slot whose name starts with _cnpg_. No expiry is documented for those, so Fog would wait for as long as any standby is down.
# Do not disable the slots, which show Fog the standbys' positions.
spec:
  instances: 3
  postgresql:
    synchronous:
      method: any
      number: 1
      # Do not use the value preferred, which can lose writes.
      dataDurability: required
      # Prevents the promotion of a standby that may lack a confirmed write.
      failoverQuorum: true
