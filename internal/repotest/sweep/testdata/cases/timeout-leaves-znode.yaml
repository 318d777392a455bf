title: Timeout leaves znode
chapter: Mine
goal: See what happens.
lock: queue-staying
processes:
  c1: [acquire,{hold: 5s},release]
  c2: [{try: [{acquire: {within: 2s}},{hold: 1s},release], else: [{wait: 10s}]}]
  c3: [acquire,{hold: 1s},release]
script: [{start: c1},{until: settled},{start: c2},{until: settled},{start: c3},{until: ended}]
