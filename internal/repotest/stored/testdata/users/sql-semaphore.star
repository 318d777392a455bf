"""Two permits, counted in a subquery."""
service = "database"
table = "permits (id INTEGER PRIMARY KEY AUTOINCREMENT, pool TEXT NOT NULL, who TEXT NOT NULL)"
places = 2
LIMIT = 2

def share(my): return 1

def acquire(my):
   my.id = unique()
   q = "insert into permits (pool, who) select :pool, :who " + "where (select count(*) from permits where pool = :pool) < %d returning id" % LIMIT
   while True:
      got = sql(q, my.lock, my.id)
      if got:
         my.fence = got[0][0]
         return "permit %d" % my.fence
      pause(130)

def release(my):
   sql("delete from permits where id = ?", my.fence)
