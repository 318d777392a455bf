lock: zookeeper
clients:
  - name: alice
script:
  - alice: acquire
