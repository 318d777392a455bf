processes:
  c1: [run: follow]
  admin: [run: change]
script:
  - delay: {node: c1, by: 300ms}
  - start: c1
  - until: c1 connected
  - wait: 2s
  - say: c1 has read the setting, “slow”, and watches it over a high-latency connection.
    when: c1.waits and requests.get == 1
  - predict:
      ask: An admin changes the value to “fast”, then immediately to “faster”. Which values will c1 read?
      choices:
        both: both values
        last: only the second value
      answer: "= requests.get == 2 ? 'last' : requests.get > 2 ? 'both' : 'nothing yet'"
      because: c1 reads the znode after the notification arrives. By then, the value has changed again.
    when: c1.waits
    finally: requests.set == 2 and watch_events == 1
  - start: admin
  - until: ended
  - conclude: A standard watch is a one-time trigger. c1 was notified of the first change but read the result of the second.
    when: requests.set == 2 and requests.get == 2 and watch_events == 1
