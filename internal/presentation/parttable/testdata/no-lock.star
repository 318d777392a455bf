# Excludes nobody.
def acquire(my):
    pass

def release(my):
    pass
