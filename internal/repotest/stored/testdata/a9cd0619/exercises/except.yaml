title: Two lost messages
chapter: Mine
goal: Survive a lost request and a lost reply.
lock: one-loss.star
processes: 2
job: {hold: 1s}
script:
  - start: c1
  - start: c2
  - until: ended
mend:
  ask: Make the lock survive a lost message.
  hints: [Look for your znode.]
  combined: {except: [drop request]}
  properties:
    - recovery: {breaks: {drop reply: 1}}
    - recovery: {breaks: {drop request: 1}}
