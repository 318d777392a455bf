# Watches the predecessor with getData, and lists with a sort key.
def number(name):
  return int(name[-10:])

def acquire(self):
  self.id = unique()
  self.path = None
  while not self.path:
    self.path = attempt(create, self.id + "__lock__", "", ephemeral=True, sequence=True) or lookup(self)
  while True:
    earlier = [n for n in retry(get_children) if number(n) < number(self.path)]
    if len(earlier) == 0:
      return True
    data, stat, event = retry(watch_data, max(earlier, key=number))
    if stat != None:
      wait(event)

def lookup(self):
  for n in retry(get_children):
    if n.startswith(self.id + "__"):
      return n
  return None

def release(self):
  retry(delete, self.path)

def give_up(self):
  release(self)

# On an ensemble: lag.read
