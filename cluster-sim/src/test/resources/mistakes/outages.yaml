- mistake: a host's log does not shorten an outage
  in: engine.history.VmTimeline
  replace: reported.all()
  with: List.<GuestRun>of()
  history: scenarios/partition-two-against-three-1.yaml
  breaks: outages are true and final
  profile: partitions

- mistake: a returning host's last poll moves an outage
  in: engine.history.VmTimeline
  replace: .withUntil(until)
  with: ''
  history: mistakes/histories/returning-host-tells-its-last-poll.yaml
  breaks: outages are true and final
  profile: crashes

- mistake: a silent host's roles count as down
  in: engine.history.RoleWork
  replace: case ONLINE, PARTLY_ONLINE, PENDING, UNKNOWN -> OutageCause.UNSEEN;
  with: case ONLINE, PARTLY_ONLINE, PENDING, UNKNOWN -> OutageCause.HOST_LOST;
  history: scenarios/outages/agent-is-absent-while-roles-run.yaml
  breaks: outages are true and final
  profile: windows

- mistake: a survivor without quorum forgets the roles that it saw go down
  in: engine.history.SurvivorEvents
  replace: losses.accept(new LostGuest(role, host.value(), now, aliveUntil));
  with: ''
  history: scenarios/outages/survivor-tells-the-outage.yaml
  breaks: outages are true and final
  profile: windows

- mistake: a role that stops with its Windows cluster counts as stopped by a person
  in: engine.history.RoleWork
  replace: return OutageCause.WINDOWS_STOPPED;
  with: return OutageCause.STOPPED;
  history: scenarios/outages/windows-loses-its-quorum-under-a-coordinator.yaml
  breaks: outages are true and final
  profile: windows
