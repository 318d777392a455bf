def position(node):
  names = sorted([n for n in children() if n.startswith('w_')], key = lambda n: int(n[-10:]))
  return names, names.index(node)
