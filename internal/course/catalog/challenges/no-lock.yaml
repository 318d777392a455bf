title: Lose a deposit
goal: The balance is 100. c1 deposits 50, and c2 deposits 20. Make one deposit vanish.
tags: [challenge, lost update, race]
clients: 2
job: [read, write]
conclude: Both clients read the balance before either wrote it. A lock makes them take turns.
