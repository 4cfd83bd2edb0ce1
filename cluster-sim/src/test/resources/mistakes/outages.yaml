- mistake: a host's log does not shorten an outage
  in: api.history.VmTimeline
  replace: runs.add(run, entry.since(), entry.until());
  with: ''
  history: scenarios/partition-two-against-three-1.yaml
  breaks: outages are true and final
  profile: partitions

- mistake: a returning host's last poll moves an outage
  in: api.history.VmTimeline
  replace: .setUntil(Times.toProto(until))
  with: ''
  history: scenarios/two-hosts-die-in-turn.yaml
  breaks: outages are true and final
  profile: crashes
