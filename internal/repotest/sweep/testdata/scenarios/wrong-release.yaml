title: Releasing a mode that is not held
chapter: Mine
goal: Reach kinds of facts that no lesson has.
lock: readwrite
processes:
  a: [acquire: {mode: read}, release: write, release: read]
script: [start: all, until: ended]
