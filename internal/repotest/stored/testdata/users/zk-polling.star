"""Poll an ephemeral znode until a deadline"""
PATIENCE = 7 * 1000

def acquire(my):
   until = deadline(PATIENCE)
   while not until.passed:
      if create("owner", EPHEMERAL) != None:
         return "created"
      pause(333)
   fail("timed out after %d ms" % PATIENCE)

def release(my):
   surely(delete, "owner")
