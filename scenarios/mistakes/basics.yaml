# Requests that fail and waiting that achieves nothing. Put this list last.
- when: op == "create" && error == "NoNode"
  say: "{{client}} could not create {{path}}, because its parent {{parent}} does not exist."
- when: error == "NoChildrenForEphemerals"
  say: "{{client}} could not create {{path}}, because {{parent}} is ephemeral, and an ephemeral znode cannot have children."
- when: error == "NodeExists" && creator != ""
  say: "{{client}} could not create {{path}}, because {{creator}} has already created it, and create never overwrites a znode."
- when: error == "NoNode" && watch
  say: "{{path}} does not exist, so {{client}}'s watch fires only if someone creates it. ls {{parent}} shows what exists."
  advice: true
- when: error == "NoNode" && op == "set"
  say: "{{client}} could not write {{path}}, because it does not exist, and set never creates a znode."
- when: error == "NoNode" && path != ""
  say: "{{path}} does not exist, so {{client}}'s request had no effect. ls {{parent}} shows what exists."
  advice: true
- when: error == "NotEmpty"
  say: "{{client}} could not delete {{path}}, because it still has children."
- when: error == "BadVersion" && op in ["set", "delete"]
  say: "{{client}} named version {{expected}}, but {{path}} has version {{version}}, so the server refused the request."
- when: error != "" && path != ""
  say: "{{client}}'s request for {{path}} failed with {{error}}, so it changed nothing."
  advice: true
- when: op == "sleep" && len(silent) > 0
  say: >-
    {{silent[0]}}'s session is still open, because the server ends it only after 6s to 8s of silence. Sleep longer.
  advice: true
- when: op == "sleep"
  say: This wait ended no session, because a running client sends heartbeats, which keep its session and znodes alive.
  advice: true
- when: op in ["crash", "pause", "cut"] && client == "zk"
  say: zk is the server, not a client, and no request is answered while it is unavailable. Type undo.
- when: op in ["crash", "pause", "cut"] && client in silent
  say: Stopping {{client}} does not end its session at once. Let time pass with sleep.
  advice: true
