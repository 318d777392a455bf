title: Null data and an exhausted counter
chapter: Mine
goal: Reach kinds of facts that no lesson has.
world:
  tree: {/lock/blank: , /lock/full: {next: 2147483647}}
lock: |
  def work(my):
      get("blank")
      create("full/item-", PERSISTENT_SEQUENTIAL)
      catch("NodeExists", create, "full/item-", PERSISTENT_SEQUENTIAL)
processes:
  a: [run: work]
script: [start: all, until: ended]
